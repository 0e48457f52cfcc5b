package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.traffic.CacheSettings;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;

class ExplainHeadersIT {

    private static final String SECRET = "a-secret-of-operators";

    @Test
    void addsExplainHeadersOnlyWithCorrectSecret(@TempDir Path directory) {
        try (TestNode first = new TestNode("node-1");
                TestNode second = new TestNode("node-2");
                TestGateway gateway = TestGateway.start(directory, "--holdfast.gateway.explain.secret=" + SECRET)) {
            gateway.declare(TestSettings.withLongTimeouts(false), List.of(first, second));
            second.setBehavior((request, response) -> response.sendString(
                    Mono.just("received: " + request.requestHeaders().get("X-Holdfast-Explain"))));
            first.setBehavior(TestNode.status(503));
            for (String guess : List.of("", "an-incorrect-secret")) {
                assertThat(getWithSecret(gateway, guess).headers().map().keySet())
                        .noneMatch(name -> name.startsWith("x-holdfast"));
            }
            boolean retried = false;
            for (int i = 0; i < 4; i++) {
                HttpResponse<String> received = getWithSecret(gateway, SECRET);
                assertThat(received.body()).isEqualTo("received: null");
                assertThat(header(received, "node")).isEqualTo("node-2");
                assertThat(header(received, "zone")).isEqualTo("b");
                String reason = header(received, "reason");
                assertThat(header(received, "attempts")).isEqualTo(reason.equals("retried") ? "2" : "1");
                retried |= reason.equals("retried");
            }
            assertThat(retried).isTrue();
        }
    }

    @Test
    void doesNotCacheExplainHeaders(@TempDir Path directory) {
        try (TestNode node = new TestNode("node-1");
                TestGateway gateway = TestGateway.start(directory, "--holdfast.gateway.explain.secret=" + SECRET)) {
            gateway.declare(
                    TestSettings.withCache(TestSettings.withLongTimeouts(false), CacheSettings.DEFAULT), List.of(node));
            node.setBehavior((request, response) ->
                    response.header("Cache-Control", "max-age=60").sendString(Mono.just("the page")));
            assertThat(header(getWithSecret(gateway, SECRET), "node")).isEqualTo("node-1");
            HttpResponse<String> cached = getWithSecret(gateway, "");
            assertThat(cached.headers().firstValue("Cache-Status").orElseThrow())
                    .contains("hit");
            assertThat(cached.headers().map().keySet()).noneMatch(name -> name.startsWith("x-holdfast"));
        }
    }

    private static HttpResponse<String> getWithSecret(TestGateway gateway, String secret) {
        return gateway.send(HttpRequest.newBuilder(gateway.url("/")).header("X-Holdfast-Explain", secret));
    }

    private static String header(HttpResponse<String> received, String name) {
        return received.headers().firstValue("x-holdfast-" + name).orElseThrow();
    }
}
