package dev.holdfast.region.deployment;

import dev.holdfast.api.gateway.NodeTrafficView;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.traffic.LatencyHistogram;
import dev.holdfast.region.deployment.decision.ReleaseEvidence;
import dev.holdfast.region.deployment.decision.ReleaseEvidence.Observed;
import dev.holdfast.region.deployment.decision.ReleaseStats;
import dev.holdfast.region.model.deployment.AnalysisReport;
import dev.holdfast.region.model.deployment.AnalysisReport.Signals;
import dev.holdfast.region.model.deployment.Deployment;
import dev.holdfast.region.model.deployment.Rollout;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Accumulates the evidence for the analysis of an application's latest deployment, from the cumulative counters of
 * gateways and instances. The totals survive the removal of a node and the restart of a gateway.
 *
 * <p>The state is in memory. A replica that takes over reads the counters of the new release again, because they started
 * with the deployment, and takes the previous release from the stored analysis. Not thread-safe.
 */
public final class ReleaseMetrics {

    /** A defect that appears late is diluted in the totals, but not in this window. */
    private static final Duration RECENT = Duration.ofMinutes(1);

    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private final Map<RegionId, RegionTotals> regions = new HashMap<>();
    private Optional<Instant> deploymentStart = Optional.empty();

    /**
     * Adds the changes since the last call, and returns the evidence by region; none if the deployment has ended.
     *
     * @param nodes the nodes of the application's cluster
     * @param traffic the current counters by gateway, omitting gateways that did not respond
     * @param silentGateways the gateways that did not respond
     * @param restarts the current restart counts, omitting nodes whose count is unknown
     */
    public Map<RegionId, ReleaseEvidence> observe(
            Instant now,
            Deployment deployment,
            List<Node> nodes,
            Map<String, Map<NodeId, NodeTrafficView>> traffic,
            Set<String> silentGateways,
            Map<NodeId, Integer> restarts) {
        if (deployment.state().isFinal() || !deploymentStart.equals(Optional.of(deployment.startedAt()))) {
            regions.clear();
            deploymentStart = Optional.of(deployment.startedAt());
        }
        if (deployment.state().isFinal()) {
            return Map.of();
        }
        Map<RegionId, ReleaseEvidence> evidence = new HashMap<>();
        deployment.regions().forEach((region, rollout) -> {
            RegionTotals totals = regions.computeIfAbsent(region, _ -> new RegionTotals(deployment, rollout));
            for (Node node : nodes) {
                if (node.region().equals(region)) {
                    totals.add(now, node, traffic);
                }
            }
            restarts.forEach(totals::addRestarts);
            if (rollout.catchingUp()) {
                // The errors and restarts of a lost region are not caused by the release.
                totals.current.clear();
                totals.previous.clear();
                totals.servingGateways.clear();
            }
            evidence.put(
                    region,
                    new ReleaseEvidence(
                            totals.current.observedAt(now),
                            totals.previous.observedAt(now),
                            totals.history,
                            !traffic.isEmpty() && Collections.disjoint(totals.servingGateways, silentGateways),
                            restarts.keySet()));
        });
        return Collections.unmodifiableMap(evidence);
    }

    private record CounterKey(String gateway, NodeId node) {}

    /** The totals of one release. */
    private static final class ReleaseTotals {

        private final NavigableMap<Instant, ReleaseStats> intervalsByStart = new TreeMap<>();
        private ReleaseStats total = ReleaseStats.EMPTY;
        private int restarts;

        void add(Instant now, ReleaseStats added) {
            Instant start = Optional.ofNullable(intervalsByStart.higherKey(now.minus(INTERVAL)))
                    .orElse(now);
            intervalsByStart.merge(start, added, ReleaseStats::plus);
            total = total.plus(added);
        }

        Observed observedAt(Instant now) {
            intervalsByStart.headMap(now.minus(RECENT), true).clear();
            return new Observed(total, List.copyOf(intervalsByStart.values()), restarts);
        }

        void clear() {
            intervalsByStart.clear();
            total = ReleaseStats.EMPTY;
            restarts = 0;
        }
    }

    /** The totals of both releases in one region, and the counters from which they were last updated. */
    private static final class RegionTotals {

        private final long release;
        private final Optional<Long> previousRelease;
        private final Duration warmUp;
        private final ReleaseTotals current = new ReleaseTotals();
        private final ReleaseTotals previous = new ReleaseTotals();
        private final Map<CounterKey, NodeTrafficView> lastCounters = new HashMap<>();
        private final Map<NodeId, ReleaseTotals> totalsByNode = new HashMap<>();
        private final Map<NodeId, Integer> lastRestarts = new HashMap<>();
        private final Map<NodeId, Instant> firstResponses = new HashMap<>();
        private final Set<String> servingGateways = new HashSet<>();
        private final boolean takenOver;
        private ReleaseStats history = ReleaseStats.EMPTY;

        RegionTotals(Deployment deployment, Rollout rollout) {
            this.release = deployment.number();
            this.previousRelease = rollout.previousRelease();
            this.takenOver = rollout.analysis().isPresent();
            this.warmUp = deployment.plan().strategy().analysis().warmUp();
            rollout.analysis().flatMap(AnalysisReport::previous).ifPresent(this::restorePrevious);
        }

        /** The instances of the previous release may no longer exist, so their counters cannot be read again. */
        private void restorePrevious(Signals stored) {
            long half = Math.max(1, (stored.requests() - stored.errors()) / 2);
            LatencyHistogram latency = Stream.of(stored.medianLatency(), stored.p95Latency())
                    .flatMap(Optional::stream)
                    .map(quantile -> LatencyHistogram.bucketOf(quantile.toNanos()))
                    .map(occupied -> LatencyHistogram.of(bucket -> bucket == occupied ? half : 0))
                    .reduce(LatencyHistogram.EMPTY, LatencyHistogram::plus);
            previous.total = new ReleaseStats(
                    stored.requests(), stored.errors(), stored.clientErrors().orElse(0L), latency, latency);
            previous.restarts = stored.restarts();
        }

        void add(Instant now, Node node, Map<String, Map<NodeId, NodeTrafficView>> traffic) {
            Optional<Long> number = node.releaseNumber();
            boolean isNew = number.equals(Optional.of(release));
            if (!isNew && (number.isEmpty() || !number.equals(previousRelease))) {
                return;
            }
            traffic.forEach((gateway, byNode) -> Optional.ofNullable(byNode.get(node.id()))
                    .ifPresent(counters -> addRequests(now, gateway, counters, isNew)));
            totalsByNode.put(node.id(), isNew ? current : previous);
        }

        /** The eviction of a pod can be reported after its node has been deleted. */
        void addRestarts(NodeId node, int count) {
            ReleaseTotals totals = totalsByNode.get(node);
            if (totals != null) {
                int before = lastRestarts.getOrDefault(node, totals == current ? 0 : count);
                lastRestarts.put(node, Math.max(before, count));
                totals.restarts += Math.max(0, count - before);
            }
        }

        private void addRequests(Instant now, String gateway, NodeTrafficView counters, boolean isNew) {
            NodeTrafficView before = lastCounters.put(new CounterKey(gateway, counters.node()), counters);
            if (counters.responses() + counters.latency().total() == 0 || counters.equals(before)) {
                return;
            }
            // A counter that has decreased indicates a gateway restart.
            boolean continues = before != null
                    && before.responses() <= counters.responses()
                    && before.errors() <= counters.errors();
            boolean warm = !now.isBefore(
                    firstResponses.computeIfAbsent(counters.node(), _ -> now).plus(warmUp));
            ReleaseStats added = before != null && continues
                    ? statsOf(counters, warm).minus(statsOf(before, warm))
                    : statsOf(counters, warm);
            if (isNew) {
                servingGateways.add(gateway);
                if (takenOver && before == null) {
                    // These requests may be old, and the previous release has no intervals to compare them with.
                    current.total = current.total.plus(added);
                } else {
                    current.add(now, added);
                }
            } else if (before == null) {
                history = history.plus(added);
            } else {
                previous.add(now, added);
            }
        }

        private static ReleaseStats statsOf(NodeTrafficView counters, boolean warm) {
            return new ReleaseStats(
                    counters.responses(),
                    counters.errors(),
                    counters.clientErrors(),
                    counters.latency(),
                    warm ? counters.latency() : LatencyHistogram.EMPTY);
        }
    }
}
