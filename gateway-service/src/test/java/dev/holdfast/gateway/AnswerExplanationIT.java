package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.topology.CacheSettings;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;

class AnswerExplanationIT {

    private static final String SECRET = "a-secret-of-operators";

    @Test
    void tellsOnlyWhoKnowsTheSecretWhereAnAnswerComesFrom(@TempDir Path folder) {
        try (TestNode first = new TestNode("node-1");
                TestNode second = new TestNode("node-2");
                TestGateway gateway = TestGateway.start(folder, "--holdfast.gateway.explain.secret=" + SECRET)) {
            gateway.declare(Settings.patient(false), List.of(first, second));
            second.behave((request, response) -> response.sendString(
                    Mono.just("told: " + request.requestHeaders().get("X-Holdfast-Explain"))));
            first.behave(TestNode.status(503));
            for (String guess : List.of("", "a-secret-of-nobody")) {
                assertThat(ask(gateway, guess).headers().map().keySet())
                        .noneMatch(name -> name.startsWith("x-holdfast"));
            }
            boolean retried = false;
            for (int i = 0; i < 4; i++) {
                HttpResponse<String> answer = ask(gateway, SECRET);
                assertThat(answer.body()).isEqualTo("told: null");
                assertThat(header(answer, "node")).isEqualTo("node-2");
                assertThat(header(answer, "zone")).isEqualTo("b");
                String why = header(answer, "why");
                assertThat(header(answer, "tries")).isEqualTo(why.equals("retried") ? "2" : "1");
                retried |= why.equals("retried");
            }
            assertThat(retried).isTrue();
        }
    }

    @Test
    void aCacheTellsNobodyElse(@TempDir Path folder) {
        try (TestNode node = new TestNode("node-1");
                TestGateway gateway = TestGateway.start(folder, "--holdfast.gateway.explain.secret=" + SECRET)) {
            gateway.declare(Settings.cached(Settings.patient(false), CacheSettings.DEFAULT), List.of(node));
            node.behave((request, response) ->
                    response.header("Cache-Control", "max-age=60").sendString(Mono.just("the page")));
            assertThat(header(ask(gateway, SECRET), "node")).isEqualTo("node-1");
            HttpResponse<String> kept = ask(gateway, "");
            assertThat(kept.headers().firstValue("Cache-Status").orElseThrow()).contains("hit");
            assertThat(kept.headers().map().keySet()).noneMatch(name -> name.startsWith("x-holdfast"));
        }
    }

    private static HttpResponse<String> ask(TestGateway gateway, String secret) {
        return gateway.send(HttpRequest.newBuilder(gateway.url("/")).header("X-Holdfast-Explain", secret));
    }

    private static String header(HttpResponse<String> answer, String name) {
        return answer.headers().firstValue("x-holdfast-" + name).orElseThrow();
    }
}
