package dev.holdfast.gateway.control.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.gateway.control.ControlPlaneFixture;
import dev.holdfast.gateway.control.FakeNodeActivity;
import dev.holdfast.gateway.control.FakeUpstream;
import dev.holdfast.platform.authentication.TokenDirectory;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.test.web.reactive.server.WebTestClient.ResponseSpec;

/** Only the last replica of health-service works, and the other services have none. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DiagnosisApiTest {

    @AutoClose
    private final FakeUpstream withoutStore =
            FakeUpstream.withHandler(exchange -> FakeUpstream.json(exchange, 503, "{}"));

    @AutoClose
    private final FakeUpstream health = FakeUpstream.withHandler(exchange -> FakeUpstream.json(exchange, 200, """
            {"items": [{"severity": "WARNING", "labels": {"plan": "p"}, "summary": "Missed.",
              "nextCommand": "holdfast get drills", "runbookUrl": "/runbooks/drill-objective-missed.md"}]}"""));

    @AutoClose
    private ControlPlaneFixture plane;

    @BeforeAll
    void start() {
        InMemoryClusterStateStore store = new InMemoryClusterStateStore(InstantSource.system());
        StatusFixtures.declare(store);
        StatusFixtures.declareOrders(store);
        StatusFixtures.blockAndPause(store);
        plane = ControlPlaneFixture.start(
                store,
                new FakeNodeActivity(),
                "--holdfast.services.health=%s,%s,%s"
                        .formatted(FakeUpstream.unusedAddress(), withoutStore.address(), health.address()),
                "--holdfast.services.failover=" + FakeUpstream.unusedAddress(),
                "--holdfast.services.region=" + FakeUpstream.unusedAddress(),
                "--holdfast.access.tokens[5].name=team",
                "--holdfast.access.tokens[5].sha256=" + TokenDirectory.sha256("team-token"),
                "--holdfast.access.tokens[5].scopes=read",
                "--holdfast.access.tokens[5].cluster-labels.team=other");
        await().until(() -> body(get("read", "")).contains("orders"));
    }

    @Test
    void combinesTheStatusWithTheRisksAndNamesWhatItCannotCheck() {
        assertThat(body(get("read", "")))
                .containsSubsequence(
                        "CRITICAL",
                        "failover is blocked",
                        "UNKNOWN",
                        "Cannot check processes: No replica of region-service is",
                        "Cannot check store and 3 more",
                        "Run `holdfast get drills`.",
                        "drill-objective-missed.md")
                .contains("was paused by ann: new switch");
    }

    @Test
    void checksOneCluster() {
        assertThat(body(get("read", "?cluster=shop"))).doesNotContain("orders");
        assertThat(health.requests().getLast().uri()).hasToString("/api/v1/risks?cluster=shop");
        get("read", "?cluster=gone").expectStatus().isNotFound();
    }

    @Test
    void usesTheTokenOfATeamAndOmitsWhatItCannotRead() {
        assertThat(body(get("team", ""))).doesNotContain("orders", "UNKNOWN");
        assertThat(health.requests().getLast().header("Authorization")).isEqualTo(Optional.of("Bearer team-token"));
        get("team", "?cluster=orders").expectStatus().isNotFound();
    }

    private ResponseSpec get(String token, String query) {
        return plane.clientWithScope(token)
                .get()
                .uri("/api/v1/diagnosis" + query)
                .exchange();
    }

    private static String body(ResponseSpec response) {
        return String.valueOf(response.expectStatus()
                .isOk()
                .expectBody(String.class)
                .returnResult()
                .getResponseBody());
    }
}
