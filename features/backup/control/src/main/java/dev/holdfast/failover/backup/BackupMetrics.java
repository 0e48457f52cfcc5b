package dev.holdfast.failover.backup;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.recovery.Backup;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Publishes the state of the backups of the clusters that this replica owns. Thread-safe. */
@Component
final class BackupMetrics {

    private final MeterRegistry registry;
    private final Map<ClusterId, BackupStatus> statuses = new ConcurrentHashMap<>();
    private final Map<ClusterId, Instant> lastCompletions = new ConcurrentHashMap<>();
    private final Map<ClusterId, List<Gauge>> gauges = new ConcurrentHashMap<>();

    BackupMetrics(MeterRegistry registry) {
        this.registry = registry;
    }

    void update(BackupStatus status, Instant now) {
        lastCompletions.put(
                status.cluster(), Backup.lastCompletion(status.backups(), now).orElse(Instant.EPOCH));
        statuses.put(status.cluster(), status);
        gauges.computeIfAbsent(status.cluster(), this::register);
    }

    void remove(ClusterId cluster) {
        Optional.ofNullable(gauges.remove(cluster)).ifPresent(removed -> removed.forEach(registry::remove));
        statuses.remove(cluster);
        lastCompletions.remove(cluster);
    }

    private List<Gauge> register(ClusterId cluster) {
        return List.of(
                Gauge.builder(
                                "holdfast.backups.last.completed",
                                time(cluster, _ -> Stream.ofNullable(lastCompletions.get(cluster))))
                        .description(
                                "Unix time at which the newest backup that is not corrupt ended; 0 if none is known")
                        .baseUnit("seconds")
                        .tag("cluster", cluster.value())
                        .register(registry),
                Gauge.builder(
                                "holdfast.backups.last.verified",
                                time(
                                        cluster,
                                        status -> status.backups().stream()
                                                .filter(backup -> !backup.corrupt())
                                                .flatMap(backup -> backup.verifiedAt().stream())))
                        .description("Unix time of the last successful restore verification; 0 if none is known")
                        .baseUnit("seconds")
                        .tag("cluster", cluster.value())
                        .register(registry),
                Gauge.builder(
                                "holdfast.backups.recoverable.until",
                                time(cluster, status -> status.archivedUntil().stream()))
                        .description("Unix time up to which a restore can recover every commit; 0 if there is none")
                        .baseUnit("seconds")
                        .tag("cluster", cluster.value())
                        .register(registry),
                Gauge.builder(
                                "holdfast.backups.size",
                                value(
                                        cluster,
                                        status -> status.backups().stream()
                                                .mapToLong(Backup::repositoryBytes)
                                                .sum()))
                        .description("Space that backups use in the repository, excluding WAL")
                        .baseUnit("bytes")
                        .tag("cluster", cluster.value())
                        .register(registry),
                Gauge.builder(
                                "holdfast.backups.pending.segments",
                                value(
                                        cluster,
                                        status -> status.pendingSegments()
                                                .map(Double::valueOf)
                                                .orElse(Double.NaN)))
                        .description("Completed WAL files that the primary has not archived yet")
                        .tag("cluster", cluster.value())
                        .register(registry),
                Gauge.builder(
                                "holdfast.backups.problems",
                                value(cluster, status -> status.problems().size()))
                        .description("Problems with archiving, backups or verification; the backup status lists them")
                        .tag("cluster", cluster.value())
                        .register(registry));
    }

    private Supplier<Number> time(ClusterId cluster, Function<BackupStatus, Stream<Instant>> times) {
        return value(
                cluster,
                status -> times.apply(status)
                        .mapToLong(Instant::getEpochSecond)
                        .max()
                        .orElse(0));
    }

    private Supplier<Number> value(ClusterId cluster, Function<BackupStatus, Number> value) {
        return () -> Optional.ofNullable(statuses.get(cluster)).map(value).orElse(Double.NaN);
    }
}
