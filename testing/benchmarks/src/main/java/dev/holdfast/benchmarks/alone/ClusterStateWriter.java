package dev.holdfast.benchmarks.alone;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Region;
import dev.holdfast.platform.store.ClusterStateStore;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes the cluster state in place of the services that are not running. */
public record ClusterStateWriter(ClusterStateStore store) {

    public static final RegionId REGION = new RegionId("local");

    public static final ZoneId ZONE = new ZoneId("a");

    private static final String ACTOR = "benchmark";

    /** Verdicts are written one by one, and a transaction must not take seconds. */
    private static final int VERDICT_BATCH_SIZE = 50;

    void declareRegion() {
        store.change(change -> {
            change.record(event(EventType.REGION_DECLARED).about(REGION));
            return change.put(new Region(REGION, "Local", List.of(ZONE), Map.of(), Revision.NONE));
        });
    }

    /** Declares a new cluster whose nodes start with the health given in the snapshot. */
    public void declare(ClusterState.ClusterSnapshot snapshot) {
        ClusterId cluster = snapshot.cluster().id();
        store.change(change -> {
            change.record(event(EventType.CLUSTER_DECLARED).about(cluster));
            change.put(snapshot.cluster());
            snapshot.primary().ifPresent(change::put);
            return change.putNodes(snapshot.nodes());
        });
        List<NodeHealth> verdicts = List.copyOf(snapshot.health().values());
        for (int from = 0; from < verdicts.size(); from += VERDICT_BATCH_SIZE) {
            List<NodeHealth> batch = verdicts.subList(from, Math.min(verdicts.size(), from + VERDICT_BATCH_SIZE));
            store.change(change -> {
                change.record(event(EventType.NODE_BECAME_HEALTHY).about(cluster));
                return batch.stream().map(change::put).toList();
            });
        }
    }

    /** Stores a health verdict for the node. */
    public void setHealth(ClusterId cluster, NodeId node, boolean healthy) {
        store.change(change -> {
            change.record(event(healthy ? EventType.NODE_BECAME_HEALTHY : EventType.NODE_BECAME_UNHEALTHY)
                    .about(cluster, node));
            return change.put(verdict(node, healthy, change.health(node)));
        });
    }

    /** Returns the initial, healthy verdict for a node. */
    public static NodeHealth healthy(NodeId node) {
        return verdict(node, true, Optional.empty());
    }

    private static NodeHealth verdict(NodeId node, boolean healthy, Optional<NodeHealth> before) {
        HealthStatus status = healthy ? HealthStatus.HEALTHY : HealthStatus.UNHEALTHY;
        return new NodeHealth(
                node,
                status,
                Optional.of(status),
                before.map(NodeHealth::incarnation).orElse(0L) + (healthy ? 0 : 1),
                Instant.now(),
                "Set by the benchmark",
                before.map(NodeHealth::version).orElse(Revision.NONE),
                false);
    }

    private static JournalEntry event(EventType type) {
        return JournalEntry.of(type, ACTOR, "Set by the benchmark");
    }
}
