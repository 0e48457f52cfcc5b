package dev.holdfast.failover.report;

import dev.holdfast.failover.promotion.model.FailoverReadiness;
import dev.holdfast.model.id.ClusterId;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/** Exports the failover readiness of the clusters that this replica owns. Calls for one cluster must not overlap. */
final class ReadinessMetrics {

    private final MeterRegistry registry;

    private final Map<ClusterId, Exported> clusters = new ConcurrentHashMap<>();

    private record Exported(AtomicReference<FailoverReadiness> latest, List<Meter> meters) {}

    ReadinessMetrics(MeterRegistry registry) {
        this.registry = registry;
    }

    void update(ClusterId cluster, FailoverReadiness readiness) {
        clusters.computeIfAbsent(cluster, id -> register(id, readiness))
                .latest()
                .set(readiness);
    }

    private Exported register(ClusterId cluster, FailoverReadiness first) {
        AtomicReference<FailoverReadiness> latest = new AtomicReference<>(first);
        List<Meter> meters = new ArrayList<>();
        meters.add(Gauge.builder(
                        "holdfast.failover.ready",
                        () -> latest.get().status() == FailoverReadiness.Status.NOT_READY ? 0 : 1)
                .description("1 if an automatic failover would restore writes, otherwise 0")
                .tag("cluster", cluster.value())
                .register(registry));
        for (FailoverReadiness.ConditionType type : FailoverReadiness.ConditionType.values()) {
            meters.add(Gauge.builder(
                            "holdfast.failover.readiness.conditions",
                            () -> latest.get().conditions().stream()
                                    .filter(condition -> condition.type() == type)
                                    .count())
                    .description("Number of failover readiness conditions of this type")
                    .tag("cluster", cluster.value())
                    .tag("type", type.name().toLowerCase(Locale.ROOT))
                    .register(registry));
        }
        return new Exported(latest, meters);
    }

    void remove(ClusterId cluster) {
        Exported removed = clusters.remove(cluster);
        if (removed != null) {
            removed.meters().forEach(registry::remove);
        }
    }
}
