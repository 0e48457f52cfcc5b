package dev.holdfast.model.recovery;

import dev.holdfast.model.backup.BackupRetention;
import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.postgres.Timeline;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What retention deletes from a repository. It deletes only what precedes the <em>base</em>: a full backup that satisfies
 * the policy, has no known defect, is in the primary's history, and is followed by continuous WAL. Timeline history files
 * are never deleted, because PostgreSQL would reuse their IDs.
 *
 * @param base empty if no backup qualifies, in which case nothing is deleted
 * @param expired the backups to delete, each before those that it depends on
 * @param keptWal the WAL that must not be deleted
 */
public record RetentionPlan(Optional<Backup> base, List<Backup> expired, List<WalSpan> keptWal) {

    private static final RetentionPlan KEEP_ALL =
            new RetentionPlan(Optional.empty(), List.of(), List.of(new WalSpan(0, 0, Long.MAX_VALUE)));

    public RetentionPlan {
        expired = List.copyOf(expired);
        keptWal = List.copyOf(keptWal);
    }

    /** The segments with these numbers, inclusive, on a timeline and on all timelines with a higher ID. */
    public record WalSpan(int firstTimeline, long firstSegment, long lastSegment) {}

    /** Returns whether the segment must not be deleted. */
    public boolean keepsWal(long timeline, long segment) {
        return keptWal.stream()
                .anyMatch(span -> span.firstTimeline() <= timeline
                        && span.firstSegment() <= segment
                        && segment <= span.lastSegment());
    }

    /**
     * Plans retention. Besides the base and everything after it, the plan keeps:
     *
     * <ul>
     *   <li>snapshots, the last verified backup and the last clean one, each with the WAL that makes it consistent;
     *   <li>while verification is scheduled, all WAL since the last verified backup;
     *   <li>without an explicit policy, the backups that Holdfast did not take, with the WAL up to the next backup;
     *   <li>whatever restores a timeline above the primary's, because that primary may have been replaced.
     * </ul>
     *
     * @param history the timeline of the primary, according to the primary itself
     * @param now from another clock than the one that dated the backups, so that no single clock can shorten the window
     */
    public static RetentionPlan of(BackupCatalog catalog, Timeline history, BackupSettings settings, Instant now) {
        List<Backup> backups = catalog.backups();
        List<Backup> proven = fullBackups(catalog, history).stream()
                .filter(backup -> isProven(catalog, history, backup))
                .toList();
        Optional<Backup> base = selectBase(catalog, proven, settings.retention(), now);
        if (base.isEmpty()
                || backups.stream().anyMatch(backup -> backup.hasDefect(BackupDefect.Kind.UNREADABLE_METADATA))) {
            return KEEP_ALL;
        }
        List<Backup> kept = new ArrayList<>();
        List<WalSpan> wal = new ArrayList<>();
        List<Backup> current = backups.subList(backups.indexOf(base.get()), backups.size());
        for (Backup backup : Stream.concat(current.stream(), verifiedWithWal(catalog, history, settings).stream())
                .toList()) {
            kept.add(backup);
            wal.add(walFrom(catalog, backup, Long.MAX_VALUE));
        }
        backups.stream().filter(backup -> backup.snapshot().isPresent()).forEach(kept::add);
        lastVerified(catalog, history).ifPresent(kept::add);
        proven.reversed().stream()
                .filter(backup -> backup.integrity() == BackupIntegrity.CLEAN)
                .findFirst()
                .ifPresent(kept::add);
        if (!settings.retention().explicit()) {
            keepAdopted(catalog, kept, wal);
        }
        keepHigherTimelines(catalog, history, kept, wal);
        Set<String> labels = new HashSet<>();
        List<Backup> expired = new ArrayList<>();
        kept.forEach(backup -> labels.add(backup.label()));
        // Newest first, so that the dependencies of dependencies are found too.
        for (Backup backup : backups.reversed()) {
            if (labels.contains(backup.label())) {
                labels.addAll(backup.dependsOn());
                wal.add(walFrom(catalog, backup, catalog.segmentOf(backup.stopLsn())));
            } else {
                expired.add(backup);
            }
        }
        return new RetentionPlan(base, expired, wal);
    }

    /**
     * Returns the backup from which the policy requires continuous WAL, whether or not that WAL exists. An earlier gap may
     * be the work of retention.
     *
     * @param catalog has at least one backup
     */
    public static Backup continuousFrom(BackupCatalog catalog, Timeline history, BackupSettings settings) {
        List<Backup> backups = catalog.backups();
        List<Backup> candidates = fullBackups(catalog, history);
        Optional<Backup> base = selectBase(catalog, candidates, settings.retention(), Instant.MAX)
                .or(() -> candidates.stream().findFirst())
                .or(() -> usable(catalog, history).reversed().stream().findFirst());
        return Stream.concat(base.stream(), verifiedWithWal(catalog, history, settings).stream())
                .min(Comparator.comparingInt(backups::indexOf))
                .orElse(backups.getFirst());
    }

    private static List<Backup> usable(BackupCatalog catalog, Timeline history) {
        return catalog.backups().stream()
                .filter(backup -> !backup.corrupt() && backup.isAncestorOf(history))
                .toList();
    }

    private static List<Backup> fullBackups(BackupCatalog catalog, Timeline history) {
        return usable(catalog, history).stream()
                .filter(backup ->
                        backup.type() == BackupType.FULL && backup.snapshot().isEmpty())
                .toList();
    }

    /** A restore reads the repository's history file, so that file must agree with the primary's. */
    private static boolean isProven(BackupCatalog catalog, Timeline history, Backup full) {
        boolean failedVerification = catalog.backups().stream()
                .filter(backup -> backup.equals(full) || backup.dependsOn().contains(full.label()))
                .anyMatch(backup -> backup.hasDefect(BackupDefect.Kind.FAILED_VERIFICATION));
        return !failedVerification
                && (full.timeline() == history.id()
                        || catalog.timeline(history.id()).lineage().equals(history.lineage()))
                && new RecoveryPlanner(catalog)
                        .followWal(full, history)
                        .filter(plan -> plan.missingSegment().isEmpty())
                        .isPresent();
    }

    private static Optional<Backup> selectBase(
            BackupCatalog catalog, List<Backup> candidates, BackupRetention retention, Instant now) {
        if (retention.fullBackups().isPresent()) {
            return candidates.reversed().stream()
                    .skip(retention.fullBackups().get() - 1L)
                    .findFirst();
        }
        // A date in the future would otherwise suspend retention until then.
        List<Backup> dated = catalog.backups().stream()
                .filter(backup -> !backup.isDatedAfter(now))
                .toList();
        // The window stands still while backups fail.
        Instant lastBackup = dated.stream()
                .filter(backup -> !backup.corrupt())
                .map(Backup::recoverableFrom)
                .max(Comparator.naturalOrder())
                .orElse(now);
        Instant start = (lastBackup.isBefore(now) ? lastBackup : now)
                .minus(retention.window().orElse(BackupRetention.DEFAULT_WINDOW));
        // Stops at the first backup in the window: a later one with an earlier date was dated by a wrong clock.
        return dated.stream()
                .takeWhile(backup -> !backup.recoverableFrom().isAfter(start))
                .filter(candidates::contains)
                .reduce((_, later) -> later);
    }

    private static Optional<Backup> lastVerified(BackupCatalog catalog, Timeline history) {
        return usable(catalog, history).stream()
                .filter(backup -> backup.verifiedAt().isPresent())
                .max(Comparator.comparing(backup -> backup.verifiedAt().orElseThrow()));
    }

    private static Optional<Backup> verifiedWithWal(BackupCatalog catalog, Timeline history, BackupSettings settings) {
        if (settings.schedule().verification().isEmpty()) {
            return Optional.empty();
        }
        return lastVerified(catalog, history);
    }

    private static void keepAdopted(BackupCatalog catalog, List<Backup> kept, List<WalSpan> wal) {
        long until = Long.MAX_VALUE;
        for (Backup backup : catalog.backups().reversed()) {
            if (backup.job().isPresent()) {
                until = catalog.segmentOf(backup.startLsn());
            } else {
                kept.add(backup);
                // A restore may have continued from an earlier LSN than the adopted WAL reaches.
                long end = catalog.wal().stream()
                        .filter(range -> range.timeline() == backup.timeline() && precedesRestore(catalog, range))
                        .mapToLong(WalRange::lastSegment)
                        .reduce(until, Math::max);
                wal.add(walFrom(catalog, backup, end));
            }
        }
    }

    private static boolean precedesRestore(BackupCatalog catalog, WalRange range) {
        return catalog.histories().stream()
                .anyMatch(history ->
                        history.id() > range.timeline() && history.restoredAt().isPresent());
    }

    private static void keepHigherTimelines(
            BackupCatalog catalog, Timeline history, List<Backup> kept, List<WalSpan> wal) {
        wal.add(new WalSpan(history.id() + 1, 0, Long.MAX_VALUE));
        for (int id : catalog.timelineIds().tailSet(history.id(), false)) {
            Timeline other = catalog.timeline(id);
            long fork = catalog.segmentOf(other.lineage().getLast().at());
            usable(catalog, other).reversed().stream().findFirst().ifPresent(backup -> {
                kept.add(backup);
                wal.add(walFrom(catalog, backup, fork));
            });
        }
    }

    private static WalSpan walFrom(BackupCatalog catalog, Backup backup, long lastSegment) {
        return new WalSpan(backup.timeline(), catalog.segmentOf(backup.startLsn()), lastSegment);
    }
}
