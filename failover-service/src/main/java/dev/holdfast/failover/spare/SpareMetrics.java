package dev.holdfast.failover.spare;

import dev.holdfast.model.replication.ClusterSpares;
import dev.holdfast.model.topology.ClusterId;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/** Metrics for this replica's spare decisions and for node shortfalls. Not thread-safe. */
public final class SpareMetrics {

    private final MeterRegistry registry;
    private final Map<ClusterId, ShortfallGauge> shortfalls = new HashMap<>();

    private record ShortfallGauge(AtomicInteger nodes, Gauge gauge) {}

    public SpareMetrics(MeterRegistry registry) {
        this.registry = registry;
    }

    /** Removes the gauges of all clusters except the given N+1 clusters. */
    void retainClusters(Set<ClusterId> clusters) {
        shortfalls.entrySet().removeIf(entry -> {
            boolean removed = !clusters.contains(entry.getKey());
            if (removed) {
                registry.remove(entry.getValue().gauge());
            }
            return removed;
        });
    }

    void updateShortfall(ClusterId cluster, Optional<ClusterSpares> spares) {
        shortfalls
                .computeIfAbsent(cluster, this::registerGauge)
                .nodes()
                .set(spares.map(ClusterSpares::shortfall).orElse(0));
    }

    private ShortfallGauge registerGauge(ClusterId cluster) {
        AtomicInteger nodes = new AtomicInteger();
        return new ShortfallGauge(
                nodes,
                Gauge.builder("holdfast.spares.shortfall", nodes, AtomicInteger::get)
                        .description("Missing nodes of an N+1 cluster for which no spare is available; the same on"
                                + " all replicas")
                        .tag("cluster", cluster.value())
                        .register(registry));
    }

    void recordDecision(ClusterId cluster, SpareDecision.Event event) {
        Counter.builder("holdfast.spares.decisions")
                .description("Decisions about the spares of an N+1 cluster")
                .tag("cluster", cluster.value())
                .tag("event", event.type().name().toLowerCase(Locale.ROOT))
                .register(registry)
                .increment();
    }
}
