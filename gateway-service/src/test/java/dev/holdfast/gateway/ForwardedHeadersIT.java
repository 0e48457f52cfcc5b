package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.topology.Endpoint;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two gateways, one behind the other: the inner one trusts the outer one, and nobody else. */
class ForwardedHeadersIT {

    private static final String CLIENT = "127.0.0.7";

    private static final String CLAIMS = RawClient.lines(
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
    static void start(@TempDir Path innerFolder, @TempDir Path outerFolder) {
        inner = TestGateway.start(innerFolder, "--holdfast.gateway.trusted-proxies=10.0.0.0/8,127.0.0.1");
        inner.declare(Settings.patient(false), List.of());
        inner.addNode("raw", node.address());
        outer = TestGateway.start(outerFolder);
        outer.declare(Settings.patient(false), List.of());
        outer.addNode("inner", new Endpoint("127.0.0.1", inner.process().dataPort()));
    }

    @AfterAll
    static void stop() {
        outer.close();
        inner.close();
        node.close();
    }

    @AfterEach
    void forget() {
        node.forget();
    }

    private static RawNode.Request asked(TestGateway gateway, String from, String headers) {
        try (RawClient client = new RawClient(gateway, from)) {
            client.send("GET / HTTP/1.1\r\nHost: shop.example:81\r\nConnection: close\r\n" + headers + "\r\n");
            assertThat(client.received()).startsWith("HTTP/1.1 200 ");
        }
        return node.requests().getFirst();
    }

    private static void expectOrigin(RawNode.Request request, String way, String forwarded) {
        assertThat(request.header("X-Forwarded-For")).containsExactly(way);
        assertThat(request.header("Forwarded")).containsExactly(forwarded);
        assertThat(request.header("X-Forwarded-Host")).containsExactly("shop.example:81");
        assertThat(request.header("X-Forwarded-Proto")).containsExactly("http");
        assertThat(request.header("X-Forwarded-Port")).containsExactly("81");
        assertThat(request.header("Host")).containsExactly("shop.example:81");
        assertThat(request.head()).doesNotContain("evil", "6.6.6.6");
    }

    @Test
    void tellsNodesBehindTwoGatewaysWhoAsksAndForWhat() {
        expectOrigin(
                asked(outer, CLIENT, CLAIMS),
                CLIENT + ", 127.0.0.1",
                "for=127.0.0.7;host=\"shop.example:81\";proto=http, for=127.0.0.1");
    }

    @Test
    void believesNobodyElse() {
        expectOrigin(asked(inner, CLIENT, CLAIMS), CLIENT, "for=127.0.0.7;host=\"shop.example:81\";proto=http");
    }

    @Test
    void extendsWhatATrustedProxySays() {
        RawNode.Request request = asked(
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
