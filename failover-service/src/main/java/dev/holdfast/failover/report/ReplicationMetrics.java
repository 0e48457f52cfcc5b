package dev.holdfast.failover.report;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Exports the replication lag of the clusters that this replica owns. Calls for one cluster must not overlap. */
final class ReplicationMetrics {

    private final MeterRegistry registry;
    private final Map<ClusterId, MultiGauge> lags = new ConcurrentHashMap<>();
    private final Map<ClusterId, Map<NodeId, Long>> latest = new ConcurrentHashMap<>();

    ReplicationMetrics(MeterRegistry registry) {
        this.registry = registry;
    }

    /** Replaces the cluster's lag series. A node that is missing from {@code bytes} gets no series. */
    void updateLag(ClusterSnapshot snapshot, Map<NodeId, Long> bytes) {
        ClusterId id = snapshot.cluster().id();
        latest.put(id, bytes);
        // Existing series are kept, because removing a meter takes time proportional to the size of the registry.
        lags.computeIfAbsent(
                        id,
                        cluster -> MultiGauge.builder("holdfast.replication.lag")
                                .description("Bytes of WAL that a standby has not yet flushed")
                                .baseUnit("bytes")
                                .tag("cluster", cluster.value())
                                .register(registry))
                .register(
                        snapshot.nodes().stream()
                                .filter(node -> bytes.containsKey(node.id()))
                                .<MultiGauge.Row<?>>map(node -> MultiGauge.Row.of(
                                        Tags.of(
                                                "node", node.id().value(),
                                                "region", node.region().value()),
                                        () -> latest.getOrDefault(id, Map.of()).getOrDefault(node.id(), 0L)))
                                .toList(),
                        false);
    }

    void remove(ClusterId cluster) {
        latest.remove(cluster);
        Optional.ofNullable(lags.remove(cluster)).ifPresent(lag -> lag.register(List.of(), true));
    }
}
