package dev.holdfast.failover.spare;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.replication.ClusterSpares;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Metrics for this replica's spare decisions and for node shortfalls. Calls for one cluster must not overlap. */
final class SpareMetrics {

    private final MeterRegistry registry;
    private final Map<ClusterId, ShortfallGauge> shortfalls = new ConcurrentHashMap<>();

    private record ShortfallGauge(AtomicInteger nodes, Gauge gauge) {}

    SpareMetrics(MeterRegistry registry) {
        this.registry = registry;
    }

    /** Removes the gauge of a cluster that this replica no longer owns. */
    void remove(ClusterId cluster) {
        Optional.ofNullable(shortfalls.remove(cluster)).ifPresent(known -> registry.remove(known.gauge()));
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
