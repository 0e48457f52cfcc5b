package dev.holdfast.failover.report;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.MaintenanceTasks;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/** Exports the pending node maintenance of owned clusters. Calls for one cluster must not overlap. */
final class MaintenanceMetrics {

    private final MeterRegistry registry;
    private final Map<ClusterId, TrackedCluster> tracked = new ConcurrentHashMap<>();

    private record TrackedCluster(AtomicReference<ClusterPrimary> latest, List<Gauge> gauges) {}

    MaintenanceMetrics(MeterRegistry registry) {
        this.registry = registry;
    }

    void update(ClusterPrimary stored) {
        tracked.computeIfAbsent(stored.cluster(), cluster -> register(stored))
                .latest()
                .set(stored);
    }

    void remove(ClusterId cluster) {
        Optional.ofNullable(tracked.remove(cluster))
                .ifPresent(known -> known.gauges().forEach(registry::remove));
    }

    private TrackedCluster register(ClusterPrimary stored) {
        AtomicReference<ClusterPrimary> latest = new AtomicReference<>(stored);
        Tags tags = Tags.of("cluster", latest.get().cluster().value());
        Gauge pendingReinit = Gauge.builder(
                        "holdfast.failover.nodes.pending.reinit",
                        () -> latest.get().record().pendingReinit().size())
                .description("Nodes that are excluded from the quorum until they are reinitialized")
                .tags(tags)
                .register(registry);
        Gauge restarting = Gauge.builder(
                        "holdfast.failover.nodes.restarting",
                        () -> latest.get().record().maintenanceTasks().restarts().values().stream()
                                .filter(MaintenanceTasks.Restart::pending)
                                .count())
                .description("Nodes with a pending server restart")
                .tags(tags)
                .register(registry);
        Gauge stopped = Gauge.builder(
                        "holdfast.failover.parameters.stopped",
                        () -> latest
                                .get()
                                .record()
                                .maintenanceTasks()
                                .rollout()
                                .filter(rollout -> rollout.stage() == MaintenanceTasks.Rollout.Stage.STOPPED)
                                .stream()
                                .count())
                .description("1 if the parameter rollout has stopped because of an error, otherwise 0")
                .tags(tags)
                .register(registry);
        return new TrackedCluster(latest, List.of(pendingReinit, restarting, stopped));
    }
}
