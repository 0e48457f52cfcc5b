package dev.holdfast.region.deployment;

import dev.holdfast.api.gateway.LatencyHistogram;
import dev.holdfast.api.gateway.NodeTrafficView;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.topology.Node;
import dev.holdfast.region.deployment.decision.ReleaseStats;
import dev.holdfast.region.deployment.model.Deployment;
import dev.holdfast.region.deployment.model.DeploymentId;
import dev.holdfast.region.deployment.model.Rollout;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Computes the request statistics of one application per release since the current step started. Gateway counters are
 * cumulative, so the baseline is the first report that this replica receives during the step. Not thread-safe.
 */
final class CanaryMetrics {

    private final Map<Step, Map<String, Map<NodeId, NodeTrafficView>>> baselines = new HashMap<>();

    /** One step of a deployment in one region. */
    private record Step(DeploymentId deployment, RegionId region, Instant statsSinceStepStart) {}

    /** A sum over nodes and gateways. */
    private static final class Sum {

        private long responses;
        private long errors;
        private Duration totalLatency = Duration.ZERO;

        ReleaseStats toStats() {
            return new ReleaseStats(
                    responses, errors, responses == 0 ? Duration.ZERO : totalLatency.dividedBy(responses));
        }
    }

    /**
     * Returns the statistics for the current steps of a deployment.
     *
     * @param nodes the nodes of the cluster of the application
     * @param traffic the current counters by gateway, omitting gateways that did not respond
     * @return statistics by region and release, for regions that are rolling out or have rolled out the release, while
     *     the deployment is unfinished. A previous release that now receives no traffic uses its statistics since the
     *     deployment started
     */
    Map<RegionId, Map<Long, ReleaseStats>> statsSinceStepStart(
            Deployment deployment, List<Node> nodes, Map<String, Map<NodeId, NodeTrafficView>> traffic) {
        Map<RegionId, Map<Long, ReleaseStats>> stats = new HashMap<>();
        Set<Step> activeSteps = new HashSet<>();
        deployment.regions().forEach((region, rollout) -> {
            if (isUnderAnalysis(deployment, rollout)) {
                Step step = new Step(deployment.id(), region, rollout.since());
                Step whole = new Step(deployment.id(), region, deployment.startedAt());
                activeSteps.addAll(List.of(step, whole));
                Map<Long, ReleaseStats> inStep = aggregate(region, nodes, traffic, baselineFor(step, traffic));
                Map<String, Map<NodeId, NodeTrafficView>> deploymentBaseline = baselineFor(whole, traffic);
                rollout.previousRelease()
                        .ifPresent(before -> inStep.computeIfPresent(
                                before,
                                (_, own) -> own.requests() > 0
                                        ? own
                                        : aggregate(region, nodes, traffic, deploymentBaseline)
                                                .getOrDefault(before, own)));
                stats.put(region, inStep);
            }
        });
        baselines.keySet().removeIf(step -> !activeSteps.contains(step));
        return stats;
    }

    private static boolean isUnderAnalysis(Deployment deployment, Rollout rollout) {
        return !deployment.state().isFinal() && (rollout.phase() == Rollout.Phase.DEPLOYING || rollout.hasAllTraffic());
    }

    /** Returns the counters from the first report of each gateway during the step. */
    private Map<String, Map<NodeId, NodeTrafficView>> baselineFor(
            Step step, Map<String, Map<NodeId, NodeTrafficView>> traffic) {
        Map<String, Map<NodeId, NodeTrafficView>> baseline = baselines.computeIfAbsent(step, _ -> new HashMap<>());
        traffic.forEach(baseline::putIfAbsent);
        return baseline;
    }

    private static Map<Long, ReleaseStats> aggregate(
            RegionId region,
            List<Node> nodes,
            Map<String, Map<NodeId, NodeTrafficView>> now,
            Map<String, Map<NodeId, NodeTrafficView>> baseline) {
        Map<Long, Sum> sums = new HashMap<>();
        now.forEach((gateway, counters) -> nodes.stream()
                .filter(node -> node.region().equals(region))
                .forEach(node -> {
                    NodeTrafficView current = counters.get(node.id());
                    if (current != null && node.releaseNumber().isPresent()) {
                        NodeTrafficView before =
                                baseline.getOrDefault(gateway, Map.of()).get(node.id());
                        addDelta(sums.computeIfAbsent(node.releaseNumber().get(), _ -> new Sum()), current, before);
                    }
                }));
        Map<Long, ReleaseStats> stats = new HashMap<>();
        sums.forEach((release, sum) -> stats.put(release, sum.toStats()));
        return stats;
    }

    private static void addDelta(Sum sum, NodeTrafficView now, @Nullable NodeTrafficView before) {
        // A counter that has decreased indicates a gateway restart.
        NodeTrafficView base = before == null || before.responses() > now.responses()
                ? new NodeTrafficView(now.node(), false, 0, 0, 0, Duration.ZERO, LatencyHistogram.EMPTY)
                : before;
        sum.responses += now.responses() - base.responses();
        sum.errors += now.errors() - base.errors();
        sum.totalLatency = sum.totalLatency.plus(now.totalLatency()).minus(base.totalLatency());
    }
}
