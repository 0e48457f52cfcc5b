package dev.holdfast.region.synchronization;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.traffic.NodeTls;
import dev.holdfast.region.synchronization.SynchronizationDecider.Attempt;
import dev.holdfast.region.synchronization.SynchronizationDecider.Decision;
import dev.holdfast.region.synchronization.SynchronizationDecider.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SynchronizationDeciderTest {

    private static final ClusterSpec PLAIN = settings("{}");

    private static final ClusterSpec HOOKED = settings("{\"synchronization\": {\"path\": \"/ready\"}}");

    private static final Node JOINING = new Node(
            new NodeId("n1"),
            new ClusterId("shop"),
            new RegionId("eu"),
            new ZoneId("a"),
            Endpoint.parse("10.0.0.1:8080"),
            1,
            FailoverTraits.DEFAULT,
            Map.of(),
            AdminState.ENABLED,
            Optional.empty(),
            Revision.NONE);

    @Test
    void onlyHealthyNodeOutsideMaintenanceJoins() {
        assertThat(JoiningNode.of(JOINING, PLAIN, Optional.empty())).isEmpty();
        assertThat(JoiningNode.of(JOINING, PLAIN, health(HealthStatus.UNHEALTHY, 1)))
                .isEmpty();
        assertThat(JoiningNode.of(JOINING, PLAIN, health(HealthStatus.UNKNOWN, 1)))
                .isEmpty();
        assertThat(JoiningNode.of(JOINING, PLAIN, health(HealthStatus.HEALTHY, 1)))
                .isPresent();
        assertThat(JoiningNode.of(
                        JOINING.withAdminState(AdminState.MAINTENANCE), PLAIN, health(HealthStatus.HEALTHY, 1)))
                .isEmpty();
    }

    @Test
    void healthyPostgresNodeJoinsWithoutHook() {
        assertThat(JoiningNode.of(JOINING, settings("{\"type\": \"POSTGRESQL\"}"), health(HealthStatus.HEALTHY, 1)))
                .hasValueSatisfying(joining -> assertThat(joining.hookRequest()).isEmpty());
    }

    @Test
    void newIncarnationRejoinsOnlyWithHook() {
        Node joinedBefore = JOINING.withSynchronizedIn(Optional.of(1L));
        assertThat(JoiningNode.of(joinedBefore, PLAIN, health(HealthStatus.HEALTHY, 2)))
                .isEmpty();
        assertThat(JoiningNode.of(joinedBefore, HOOKED, health(HealthStatus.HEALTHY, 1)))
                .isEmpty();
        assertThat(JoiningNode.of(joinedBefore, HOOKED, health(HealthStatus.HEALTHY, 2)))
                .map(JoiningNode::incarnation)
                .contains(2L);
    }

    @Test
    void hookUsesTlsWhenGatewaysOrChecksDo() {
        assertThat(uri("{\"synchronization\": {\"path\": \"/ready\"}}")).isEqualTo("http://10.0.0.1:8080/ready");
        assertThat(uri("{\"check\": {\"type\": \"HTTPS\"}, \"synchronization\": {\"path\": \"/ready\"}}"))
                .isEqualTo("https://10.0.0.1:8080/ready");
        assertThat(
                        uri(
                                "{\"check\": {\"type\": \"HTTPS\", \"port\": 9000}, \"synchronization\": {\"path\": \"/ready\"}}"))
                .isEqualTo("http://10.0.0.1:8080/ready");
        String secure = """
                {"protocol": "HTTPS", "tls": {"serverName": "shop.internal"}, "check": {"type": "TCP"}, "synchronization": {"path": "/ready"}}""";
        assertThat(uri(secure)).isEqualTo("https://10.0.0.1:8080/ready");
        assertThat(hookRequest(secure).tls().flatMap(NodeTls::serverName)).contains("shop.internal");
    }

    @Test
    void marksNodesWithoutHookAndCallsHookOfOthers() {
        JoiningNode plain = joining(PLAIN, 1);
        JoiningNode hooked = joining(HOOKED, 2);
        Decision decision = SynchronizationDecider.decide(new Snapshot(List.of(plain, hooked), Map.of(), 0, 10));
        assertThat(decision.toMark()).containsExactly(plain);
        assertThat(decision.toCall()).containsExactly(hooked);
    }

    @Test
    void skipsInFlightAttemptsAndHonorsInterval() {
        JoiningNode inFlight = joining(HOOKED, 1);
        JoiningNode waiting = joining(HOOKED, 2);
        JoiningNode due = joining(HOOKED, 3);
        long now = 1_000_000;
        Decision decision = SynchronizationDecider.decide(new Snapshot(
                List.of(inFlight, waiting, due),
                Map.of(
                        inFlight, new Attempt.InFlight(),
                        waiting, new Attempt.NotBefore(now + 700),
                        due, new Attempt.NotBefore(now)),
                now,
                10));
        assertThat(decision.toCall()).containsExactly(due);
        assertThat(decision.requeueAfter()).isEqualTo(Duration.ofNanos(700));
    }

    @Test
    void limitsConcurrentHookCalls() {
        List<JoiningNode> nodes = List.of(joining(HOOKED, 1), joining(HOOKED, 2), joining(HOOKED, 3));
        assertThat(SynchronizationDecider.decide(new Snapshot(nodes, Map.of(), 0, 2))
                        .toCall())
                .hasSize(2);
    }

    private static String uri(String declaration) {
        return hookRequest(declaration).uri().toString();
    }

    private static JoiningNode.HookRequest hookRequest(String declaration) {
        return joining(settings(declaration), 1).hookRequest().orElseThrow();
    }

    private static JoiningNode joining(ClusterSpec settings, long incarnation) {
        return JoiningNode.of(JOINING, settings, health(HealthStatus.HEALTHY, incarnation))
                .orElseThrow();
    }

    private static ClusterSpec settings(String declaration) {
        return HoldfastJson.jsonMapper().readValue(declaration, ClusterSpec.class);
    }

    private static Optional<NodeHealth> health(HealthStatus status, long incarnation) {
        Optional<HealthStatus> decided = Optional.of(status == HealthStatus.UNKNOWN ? HealthStatus.HEALTHY : status);
        return Optional.of(new NodeHealth(
                JOINING.id(), status, decided, incarnation, Instant.EPOCH, "2 of 3 agree", Revision.NONE, false));
    }
}
