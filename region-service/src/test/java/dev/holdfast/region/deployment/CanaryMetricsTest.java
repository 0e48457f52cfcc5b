package dev.holdfast.region.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.gateway.LatencyHistogram;
import dev.holdfast.api.gateway.NodeTrafficView;
import dev.holdfast.model.deployment.Artifact;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.secret.SecretUrl;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.Node;
import dev.holdfast.region.deployment.decision.ReleaseStats;
import dev.holdfast.region.deployment.model.Deployment;
import dev.holdfast.region.deployment.model.DeploymentState;
import dev.holdfast.region.deployment.model.Release;
import dev.holdfast.region.deployment.model.Rollout;
import dev.holdfast.region.deployment.model.RolloutPlan;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class CanaryMetricsTest {

    private static final RegionId NORTH = new RegionId("north");
    private static final NodeId NODE = new NodeId("shop-2-a");
    private final CanaryMetrics metrics = new CanaryMetrics();

    private static Node serving(long release) {
        return new Node(
                NODE,
                new ClusterId("shop"),
                NORTH,
                new ZoneId("a"),
                new Endpoint("10.0.0.1", 20_000),
                100,
                FailoverTraits.DEFAULT,
                Map.of(Node.RELEASE_LABEL, Long.toString(release)),
                AdminState.ENABLED,
                Optional.empty(),
                Revision.NONE);
    }

    private static Deployment deploymentAtStep(int step) {
        return new Deployment(
                new ClusterId("shop"),
                2,
                new Release(
                        "2",
                        Optional.of(new Artifact(SecretUrl.parse("http://artifacts.example/shop.jar"), "0".repeat(64))),
                        List.of("run"),
                        Map.of(),
                        Optional.empty()),
                RolloutPlan.DEFAULT,
                DeploymentState.RUNNING,
                Map.of(
                        NORTH,
                        Rollout.waiting(Optional.of(1L), Instant.EPOCH)
                                .transitionTo(Rollout.Phase.DEPLOYING, Instant.EPOCH)
                                .atStep(step, Instant.EPOCH.plusSeconds(step))),
                "someone",
                Instant.EPOCH,
                Optional.empty(),
                Optional.empty(),
                Revision.NONE);
    }

    private Optional<ReleaseStats> newReleaseStats(int step, Map<String, Integer> responsesByGateway) {
        return Optional.ofNullable(
                statsByRelease(serving(2), step, responsesByGateway).get(2L));
    }

    private Map<Long, ReleaseStats> statsByRelease(Node node, int step, Map<String, Integer> responsesByGateway) {
        Map<String, Map<NodeId, NodeTrafficView>> traffic = responsesByGateway.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        gateway -> Map.of(
                                NODE,
                                new NodeTrafficView(
                                        NODE,
                                        true,
                                        0,
                                        gateway.getValue(),
                                        0,
                                        Duration.ofMillis(gateway.getValue()),
                                        LatencyHistogram.EMPTY))));
        return metrics.statsSinceStepStart(deploymentAtStep(step), List.of(node), traffic)
                .getOrDefault(NORTH, Map.of());
    }

    @Test
    void countsFromFirstReportOfEachGatewayInStep() {
        assertThat(newReleaseStats(0, Map.of())).isEmpty();
        assertThat(newReleaseStats(0, Map.of("a", 100))).hasValue(new ReleaseStats(0, 0, Duration.ZERO));
        assertThat(newReleaseStats(0, Map.of("a", 110, "b", 500)))
                .hasValue(new ReleaseStats(10, 0, Duration.ofMillis(1)));
        assertThat(newReleaseStats(0, Map.of("a", 110, "b", 505)))
                .hasValue(new ReleaseStats(15, 0, Duration.ofMillis(1)));
        assertThat(newReleaseStats(1, Map.of("a", 120, "b", 505))).hasValue(new ReleaseStats(0, 0, Duration.ZERO));
    }

    @Test
    void idlePreviousReleaseUsesStatsSinceDeploymentStart() {
        Node previous = serving(1);
        statsByRelease(previous, 0, Map.of("a", 100));
        assertThat(statsByRelease(previous, 0, Map.of("a", 150)))
                .containsEntry(1L, new ReleaseStats(50, 0, Duration.ofMillis(1)));
        assertThat(statsByRelease(previous, 1, Map.of("a", 150)))
                .containsEntry(1L, new ReleaseStats(50, 0, Duration.ofMillis(1)));
        assertThat(statsByRelease(previous, 1, Map.of("a", 160)))
                .containsEntry(1L, new ReleaseStats(10, 0, Duration.ofMillis(1)));
    }

    @Test
    void restartedGatewayCountsFromZero() {
        newReleaseStats(0, Map.of("a", 100));

        assertThat(newReleaseStats(0, Map.of("a", 7))).hasValue(new ReleaseStats(7, 0, Duration.ofMillis(1)));
    }
}
