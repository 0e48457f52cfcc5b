package dev.holdfast.region.deployment.decision;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.gateway.NodeTrafficView;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.traffic.LatencyHistogram;
import dev.holdfast.region.deployment.ReleaseMetrics;
import dev.holdfast.region.model.deployment.Deployment;
import dev.holdfast.region.model.deployment.RolloutPlan;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReleaseMetricsTest {

    private static final RegionId NORTH = new RegionId("north");
    private static final Node OLD = nodeOf(1);
    private static final Node NEW = nodeOf(2);

    private final ReleaseMetrics metrics = new ReleaseMetrics();
    private final Deployment deployment = new RolloutSimulation(RolloutPlan.DEFAULT, List.of(NORTH)).deployment();

    private final Set<String> silent = new HashSet<>();

    private static Node nodeOf(long release) {
        return new Node(
                new NodeId("shop-" + release),
                new ClusterId("shop"),
                NORTH,
                new ZoneId("a"),
                new Endpoint("10.0.0.1", 8080),
                1,
                FailoverTraits.DEFAULT,
                Map.of(Node.RELEASE_LABEL, Long.toString(release)),
                AdminState.ENABLED,
                Optional.empty(),
                Revision.NONE);
    }

    /** Reports the same counters for both nodes. */
    private ReleaseEvidence observe(
            int second, Map<String, Integer> responsesByGateway, Map<NodeId, Integer> restarts) {
        Map<String, Map<NodeId, NodeTrafficView>> traffic = new HashMap<>();
        responsesByGateway.forEach((gateway, count) -> traffic.put(
                gateway,
                Stream.of(OLD.id(), NEW.id())
                        .collect(Collectors.toMap(
                                id -> id,
                                id -> new NodeTrafficView(
                                        id, true, 0, count, 0, new LatencyHistogram(List.of((long) count)))))));
        return requireNonNull(
                metrics.observe(Instant.ofEpochSecond(second), deployment, List.of(OLD, NEW), traffic, silent, restarts)
                        .get(NORTH));
    }

    @Test
    void separatesHistoryOfPreviousReleaseFromFirstReportOfEachGateway() {
        observe(0, Map.of("a", 100), Map.of());
        ReleaseEvidence evidence = observe(1, Map.of("a", 110, "b", 500), Map.of());

        assertThat(evidence.history().requests()).isEqualTo(600);
        assertThat(evidence.previous().total().requests()).isEqualTo(10);
        assertThat(evidence.current().total().requests()).isEqualTo(610);
    }

    @Test
    void keepsTotalsWhileGatewayIsUnreachableAndAfterItRestarts() {
        observe(0, Map.of("a", 100), Map.of());
        ReleaseEvidence unreachable = observe(1, Map.of(), Map.of());
        assertThat(unreachable.gatewaysReport()).isFalse();
        assertThat(unreachable.current().total().requests()).isEqualTo(100);

        assertThat(observe(2, Map.of("a", 120), Map.of()).current().total().requests())
                .isEqualTo(120);
        assertThat(observe(3, Map.of("a", 5), Map.of()).current().total().requests())
                .isEqualTo(125);
    }

    @Test
    void separatesWarmUpAndLastMinute() {
        observe(0, Map.of("a", 0), Map.of());
        observe(30, Map.of("a", 7), Map.of());
        observe(50, Map.of("a", 10), Map.of());
        ReleaseEvidence.Observed current =
                observe(110, Map.of("a", 11), Map.of()).current();

        assertThat(current.total().warmLatency().total()).isEqualTo(4);
        assertThat(current.recent().requests()).isEqualTo(1);
    }

    @Test
    void countsRestartsSinceDeploymentStartedAndKeepsThemWhenUnreported() {
        observe(0, Map.of(), Map.of(OLD.id(), 7, NEW.id(), 1));
        observe(1, Map.of(), Map.of(OLD.id(), 8, NEW.id(), 2));
        ReleaseEvidence evidence = observe(2, Map.of(), Map.of());

        assertThat(evidence.previous().restarts()).isEqualTo(1);
        assertThat(evidence.current().restarts()).isEqualTo(2);
        assertThat(evidence.reportedNodes()).isEmpty();
    }

    @Test
    void evidenceIsIncompleteOnlyWhileGatewayThatServedReleaseIsSilent() {
        observe(0, Map.of("serving", 100, "idle", 0), Map.of());
        silent.add("idle");
        assertThat(observe(1, Map.of("serving", 100), Map.of()).gatewaysReport())
                .isTrue();

        silent.clear();
        silent.add("serving");
        assertThat(observe(2, Map.of("idle", 0), Map.of()).gatewaysReport()).isFalse();
    }
}
