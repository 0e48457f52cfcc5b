package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.network.Endpoint;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests two chained gateways, of which the inner one trusts only the outer one. */
class ForwardedHeadersIT {

    private static final String CLIENT = "127.0.0.7";

    private static final String SPOOFED_HEADERS = RawClient.lines(
            "X-Forwarded-For: 6.6.6.6",
            "X_Forwarded_For: 6.6.6.6",
            "X-Forwarded-Proto: https",
            "X-Forwarded-Host: evil",
            "X-Forwarded-Port: 66",
            "X-Forwarded-Prefix: /evil",
            "X-Real-IP: 6.6.6.6",
            "Forwarded: for=6.6.6.6;host=evil");

    private static final RawNode node = new RawNode();

    @SuppressWarnings("NullAway.Init") // Started before all tests.
    private static TestGateway inner;

    @SuppressWarnings("NullAway.Init") // Started before all tests.
    private static TestGateway outer;

    @BeforeAll
    static void start(@TempDir Path innerDirectory, @TempDir Path outerDirectory) {
        inner = TestGateway.start(innerDirectory, "--holdfast.gateway.trusted-proxies=10.0.0.0/8,127.0.0.1");
        inner.declare(TestSettings.withLongTimeouts(false), List.of());
        inner.addNode("raw", node.address());
        outer = TestGateway.start(outerDirectory);
        outer.declare(TestSettings.withLongTimeouts(false), List.of());
        outer.addNode("inner", new Endpoint("127.0.0.1", inner.process().dataPort()));
    }

    @AfterAll
    static void stop() {
        outer.close();
        inner.close();
        node.close();
    }

    @AfterEach
    void resetNode() {
        node.reset();
    }

    private static RawNode.Request sendAndCapture(TestGateway gateway, String from, String headers) {
        try (RawClient client = new RawClient(gateway, from)) {
            client.send("GET / HTTP/1.1\r\nHost: shop.example:81\r\nConnection: close\r\n" + headers + "\r\n");
            assertThat(client.readAll()).startsWith("HTTP/1.1 200 ");
        }
        return node.requests().getFirst();
    }

    private static void expectOrigin(RawNode.Request request, String chain, String forwarded) {
        assertThat(request.header("X-Forwarded-For")).containsExactly(chain);
        assertThat(request.header("Forwarded")).containsExactly(forwarded);
        assertThat(request.header("X-Forwarded-Host")).containsExactly("shop.example:81");
        assertThat(request.header("X-Forwarded-Proto")).containsExactly("http");
        assertThat(request.header("X-Forwarded-Port")).containsExactly("81");
        assertThat(request.header("Host")).containsExactly("shop.example:81");
        assertThat(request.head()).doesNotContain("evil", "6.6.6.6");
    }

    @Test
    void forwardsClientAddressAndHostThroughTwoGateways() {
        expectOrigin(
                sendAndCapture(outer, CLIENT, SPOOFED_HEADERS),
                CLIENT + ", 127.0.0.1",
                "for=127.0.0.7;host=\"shop.example:81\";proto=http, for=127.0.0.1");
    }

    @Test
    void ignoresHeadersFromUntrustedPeer() {
        expectOrigin(
                sendAndCapture(inner, CLIENT, SPOOFED_HEADERS),
                CLIENT,
                "for=127.0.0.7;host=\"shop.example:81\";proto=http");
    }

    @Test
    void appendsToHeadersFromTrustedProxy() {
        RawNode.Request request = sendAndCapture(
                inner,
                "127.0.0.1",
                RawClient.lines(
                        "X-Forwarded-For: 6.6.6.6, 9.9.9.9, 10.1.1.1",
                        "X-Forwarded-Proto: https",
                        "X-Forwarded-Host: shop",
                        "X-Forwarded-Prefix: /a",
                        "Forwarded: for=6.6.6.6"));
        assertThat(request.header("X-Forwarded-For")).containsExactly("9.9.9.9, 10.1.1.1, 127.0.0.1");
        assertThat(request.header("Forwarded"))
                .containsExactly("for=9.9.9.9;host=\"shop\";proto=https, for=10.1.1.1, for=127.0.0.1");
        assertThat(request.header("X-Forwarded-Host")).containsExactly("shop");
        assertThat(request.header("X-Forwarded-Port")).containsExactly("443");
        assertThat(request.header("X-Forwarded-Prefix")).containsExactly("/a");
    }
}
