package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.handler.codec.http2.Http2Error;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShutdownIT {

    private static final String GET = RawClient.lines("GET / HTTP/1.1", "Host: shop", "");

    private static final String WEBSOCKET_HANDSHAKE = RawClient.lines(
            "GET / HTTP/1.1",
            "Host: shop",
            "Connection: Upgrade",
            "Upgrade: websocket",
            "Sec-WebSocket-Version: 13",
            "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==",
            "");

    @Test
    void asksClientsToReconnectDuringTheShutdownDelay(@TempDir Path directory) throws Exception {
        try (TestNode node = new TestNode("one")) {
            TestGateway gateway = TestGateway.start(directory, "--holdfast.gateway.shutdown-delay=1h");
            // The test ends the delay by interrupting this thread.
            Thread shutdown = Thread.ofPlatform().unstarted(gateway::close);
            try (RawClient http1 = new RawClient(gateway);
                    RawHttp2Client http2 = new RawHttp2Client(gateway)) {
                gateway.declare(TestSettings.withLongTimeouts(false), List.of(node));
                assertThat(http1.send(GET).readUntil("one GET /")).doesNotContainIgnoringCase("close");
                assertThat(http2.send(RawHttp2Client.get("shop", "/"))).isEqualTo("200");
                assertThat(readiness(gateway).statusCode()).isEqualTo(200);
                assertThat(http2.goAway()).isNotDone();

                shutdown.start();
                await().until(() -> readiness(gateway).statusCode() == 503);

                assertThat(readiness(gateway).headers().firstValue("connection"))
                        .hasValue("close");
                assertThat(http1.send(GET).readAll())
                        .contains("HTTP/1.1 200", "one GET /")
                        .containsIgnoringCase("connection: close");
                assertThat(http2.send(RawHttp2Client.get("shop", "/"))).isEqualTo("200");
                assertThat(http2.goAway())
                        .succeedsWithin(Duration.ofSeconds(10))
                        .isEqualTo(new RawHttp2Client.GoAway(Http2Error.NO_ERROR.code(), Integer.MAX_VALUE));
                assertServesNewConnections(gateway, node);
            } finally {
                if (shutdown.getState() == Thread.State.NEW) {
                    shutdown.start();
                }
                shutdown.interrupt();
                shutdown.join();
            }
            assertThat(gateway.process().dataPlane().isActive()).isFalse();
        }
    }

    private static void assertServesNewConnections(TestGateway gateway, TestNode node) {
        assertThat(gateway.post("/", "body").statusCode()).isEqualTo(200);
        node.setBehavior((request, response) -> response.sendWebsocket((in, out) -> out.neverComplete()));
        try (RawClient client = new RawClient(gateway)) {
            assertThat(client.send(WEBSOCKET_HANDSHAKE).readHead())
                    .startsWith("HTTP/1.1 101")
                    .containsIgnoringCase("connection: upgrade");
        }
    }

    private static HttpResponse<String> readiness(TestGateway gateway) {
        return gateway.send(HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + gateway.process().controlPort() + "/actuator/health/readiness")));
    }
}
