package dev.holdfast.failover.report;

import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.MaintenanceTasks;
import dev.holdfast.model.topology.ClusterId;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.ToDoubleFunction;

/** Exports the pending node maintenance of the clusters that this replica owns. Not thread-safe. */
final class MaintenanceMetrics {

    private final MeterRegistry registry;
    private final Map<ClusterId, TrackedCluster> tracked = new HashMap<>();

    private record TrackedCluster(AtomicReference<ClusterPrimary> latest, List<Gauge> gauges) {}

    MaintenanceMetrics(MeterRegistry registry) {
        this.registry = registry;
    }

    void update(ClusterPrimary requirePrimary) {
        tracked.computeIfAbsent(requirePrimary.cluster(), cluster -> register(requirePrimary))
                .latest()
                .set(requirePrimary);
    }

    void remove(ClusterId cluster) {
        Optional.ofNullable(tracked.remove(cluster))
                .ifPresent(known -> known.gauges().forEach(registry::remove));
    }

    private TrackedCluster register(ClusterPrimary requirePrimary) {
        AtomicReference<ClusterPrimary> latest = new AtomicReference<>(requirePrimary);
        return new TrackedCluster(
                latest,
                List.of(
                        gauge(
                                latest,
                                "holdfast.failover.nodes.pending.reinit",
                                "Nodes that are excluded from the quorum until they are reinitialized",
                                known -> known.record().pendingReinit().size()),
                        gauge(
                                latest,
                                "holdfast.failover.nodes.restarting",
                                "Nodes with a pending server restart",
                                known -> known.record().maintenanceTasks().restarts().values().stream()
                                        .filter(MaintenanceTasks.Restart::pending)
                                        .count()),
                        gauge(
                                latest,
                                "holdfast.failover.parameters.stopped",
                                "1 if the parameter rollout has stopped because of an error, otherwise 0",
                                known -> known
                                        .record()
                                        .maintenanceTasks()
                                        .rollout()
                                        .filter(rollout -> rollout.stage() == MaintenanceTasks.Rollout.Stage.STOPPED)
                                        .stream()
                                        .count())));
    }

    private Gauge gauge(
            AtomicReference<ClusterPrimary> latest,
            String name,
            String description,
            ToDoubleFunction<ClusterPrimary> value) {
        return Gauge.builder(name, latest, reference -> value.applyAsDouble(reference.get()))
                .description(description)
                .tag("cluster", latest.get().cluster().value())
                .register(registry);
    }
}
