package dev.holdfast.failover.backup;

import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.model.backup.BackupSchedule;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.recovery.Backup;
import dev.holdfast.platform.operation.CronSchedules;
import dev.holdfast.platform.signal.SignalSource;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Derives the signals of the backup alerts for the clusters that this replica owns. Thread-safe. */
@Component
final class BackupSignals implements SignalSource {

    private final Map<ClusterId, List<Signal>> clusters = new ConcurrentHashMap<>();

    /** @param isNewProblem whether the status has had problems only briefly, so that a first backup may be about to start */
    void update(BackupStatus status, BackupSchedule schedule, Instant now, boolean isNewProblem) {
        Map<String, String> labels = Signal.labelsOf(status.cluster());
        boolean expectsFirstBackup = status.running().isPresent() || isNewProblem;
        Map<Boolean, List<String>> problems = status.problems().stream()
                .filter(problem -> !(expectsFirstBackup && problem.endsWith(BackupQueries.NO_BACKUP)))
                .collect(Collectors.partitioningBy(problem -> problem.contains(BackupQueries.VERIFICATION_FAILED)
                        || problem.contains(BackupQueries.EARLIER_VERIFICATION_FAILED)));
        List<Signal> signals = new ArrayList<>();
        signals.add(Signal.of(
                AlertType.BACKUP_FAILING, labels, summarize(status, problems.getOrDefault(false, List.of()))));
        signals.add(Signal.of(
                AlertType.VERIFICATION_FAILED, labels, summarize(status, problems.getOrDefault(true, List.of()))));
        status.repositories().values().stream()
                .flatMap(repository -> Backup.lastCompletion(repository.backups(), now).stream())
                .min(Comparator.naturalOrder())
                .ifPresent(newest -> signals.add(new Signal(
                        AlertType.BACKUP_STALE,
                        labels,
                        hoursOverdue(schedule, newest, now),
                        "The newest backup in a repository of cluster %s is from %s, although a later one was due."
                                .formatted(status.cluster(), newest))));
        clusters.put(status.cluster(), signals);
    }

    void remove(ClusterId cluster) {
        clusters.remove(cluster);
    }

    @Override
    public List<Signal> signals() {
        return clusters.values().stream().flatMap(List::stream).toList();
    }

    private static Optional<String> summarize(BackupStatus status, List<String> problems) {
        return problems.isEmpty()
                ? Optional.empty()
                : Optional.of("Backups of cluster " + status.cluster() + ": " + String.join(" ", problems));
    }

    /** Counts from the schedule, so that one threshold suits daily and weekly backups. */
    static long hoursOverdue(BackupSchedule schedule, Instant newestBackup, Instant now) {
        ZonedDateTime after = newestBackup.atZone(CronSchedules.parseZone(schedule.timeZone()));
        return Arrays.stream(BackupType.values())
                .flatMap(type -> schedule.expressionFor(type).stream())
                .flatMap(cron -> Stream.ofNullable(CronSchedules.parse(cron).next(after)))
                .mapToLong(due ->
                        Math.max(0, Duration.between(due.toInstant(), now).toHours()))
                .max()
                .orElse(0);
    }
}
