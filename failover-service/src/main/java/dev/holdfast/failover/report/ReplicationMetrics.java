package dev.holdfast.failover.report;

import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.NodeId;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Shows how far the standbys of clusters that are kept here are behind. Used by one thread. */
final class ReplicationMetrics {

    private final MeterRegistry registry;
    private final Map<ClusterId, MultiGauge> lags = new HashMap<>();

    ReplicationMetrics(MeterRegistry registry) {
        this.registry = registry;
    }

    /** @param bytes by node; there is no series of one that is missing */
    void lag(ClusterState.Members members, Map<NodeId, Long> bytes) {
        lags.computeIfAbsent(
                        members.cluster().id(),
                        cluster -> MultiGauge.builder("holdfast.replication.lag")
                                .description("Bytes of the log that a standby has not yet on disk")
                                .baseUnit("bytes")
                                .tag("cluster", cluster.value())
                                .register(registry))
                .register(
                        members.nodes().stream()
                                .filter(node -> bytes.containsKey(node.id()))
                                .<MultiGauge.Row<?>>map(node -> MultiGauge.Row.of(
                                        Tags.of(
                                                "node", node.id().value(),
                                                "region", node.region().value()),
                                        bytes.getOrDefault(node.id(), 0L)))
                                .toList(),
                        true);
    }

    void leaves(ClusterId cluster) {
        Optional.ofNullable(lags.remove(cluster)).ifPresent(lag -> lag.register(List.of(), true));
    }
}
