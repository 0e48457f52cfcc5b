package dev.holdfast.failover.availability;

import dev.holdfast.api.gateway.RequestOutcomesView.FailingNodeView;
import dev.holdfast.api.gateway.RequestOutcomesView.OutcomesInSecond;
import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.signal.SignalSource;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Reports the faults of HTTP clusters that gateways see and health checks do not. Thread-safe. */
final class RequestSignals implements SignalSource {

    /** A few failed requests of a quiet service are no reason to page. */
    private static final int MIN_FAILED = 5;

    /** A fault that has ended is reported as such for this long, so that its alert resolves. Others have no signal. */
    private static final Duration RETENTION = Duration.ofMinutes(2);

    private record Key(ClusterId cluster, AlertType rule, Map<String, String> labels) {}

    private record Entry(Signal signal, Instant heldAt) {}

    private final Map<Key, Entry> entries = new ConcurrentHashMap<>();

    /** The failed requests since the last round with a good one, because a quiet service has few in each. */
    private final Map<ClusterId, Long> failedInARow = new ConcurrentHashMap<>();

    /**
     * Replaces the signals of the cluster's nodes. An unhealthy node has an alert of its own.
     *
     * @param complete whether all gateways have reported; otherwise no problem has ended
     */
    void updateNodes(ClusterSnapshot cluster, List<FailingNodeView> failing, boolean complete, Instant now) {
        for (Node node : cluster.nodes()) {
            Optional<String> problem = failing.stream()
                    .filter(each -> each.ejected() && each.node().equals(node.id()) && cluster.takesTraffic(node))
                    .findFirst()
                    .map(each ->
                            "Node %s of cluster %s passes its health check, but a gateway has ejected it because it %s."
                                    .formatted(node.id(), node.cluster(), each.describeFailure()));
            if (complete || problem.isPresent()) {
                put(new Key(node.cluster(), AlertType.NODE_PROBLEM, Signal.labelsOf(node)), problem, now);
            }
        }
    }

    /** @param sum the requests since the last call */
    void updateRequests(ClusterId cluster, OutcomesInSecond sum, String cause, Instant now) {
        if (sum.good() > 0) {
            failedInARow.remove(cluster);
        } else if (sum.bad() == 0) {
            return;
        }
        long bad = sum.good() > 0 ? sum.bad() : failedInARow.merge(cluster, sum.bad(), Long::sum);
        boolean isDown = bad >= Math.max(MIN_FAILED, sum.good());
        if (!isDown && sum.good() == 0) {
            return;
        }
        put(
                new Key(cluster, AlertType.CLUSTER_DOWN, Signal.labelsOfRequests(cluster)),
                isDown
                        ? Optional.of("%d of the last %d requests to cluster %s failed. %s"
                                .formatted(bad, sum.good() + bad, cluster, cause))
                        : Optional.empty(),
                now);
    }

    private void put(Key key, Optional<String> problem, Instant now) {
        Signal signal = Signal.of(key.rule(), key.labels(), problem);
        if (problem.isPresent()) {
            entries.put(key, new Entry(signal, now));
        } else {
            entries.computeIfPresent(key, (_, before) -> new Entry(signal, before.heldAt()));
        }
    }

    /** Withdraws the signals of other clusters, and the outdated ones. */
    void retain(Set<ClusterId> clusters, Instant now) {
        failedInARow.keySet().retainAll(clusters);
        entries.entrySet()
                .removeIf(entry -> !clusters.contains(entry.getKey().cluster())
                        || entry.getValue().heldAt().plus(RETENTION).isBefore(now));
    }

    @Override
    public List<Signal> signals() {
        return entries.values().stream().map(Entry::signal).toList();
    }
}
