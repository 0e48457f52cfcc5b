package dev.holdfast.model.backup;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What retention deletes from a repository.
 *
 * @param expired the backups to delete, each before those that it depends on
 * @param continuousFrom the oldest backup after which all WAL is kept; older backups keep only their own WAL
 */
public record RetentionPlan(List<Backup> expired, Backup continuousFrom) {

    public RetentionPlan {
        expired = List.copyOf(expired);
    }

    /**
     * Keeps the declared number of full backups with everything after them, all snapshots, and the last verified backup.
     * While verification is scheduled, the WAL after that backup is kept too, because the newer backups are not known to
     * be restorable. After a restore, the newer backups may all be of abandoned data, so the last backup in the history
     * of the newest timeline is also kept with its WAL.
     *
     * @param catalog has at least one backup
     */
    public static RetentionPlan of(BackupCatalog catalog, BackupSettings settings) {
        List<Backup> backups = catalog.backups();
        Timeline newest = catalog.timeline(catalog.timelineIds().last());
        Optional<Backup> current =
                backups.reversed().stream().filter(newest::descendsFrom).findFirst();
        List<Backup> fullBackups = backups.stream()
                .filter(backup ->
                        backup.type() == BackupType.FULL && backup.snapshot().isEmpty())
                .toList();
        int surplus = fullBackups.size() - settings.retention().fullBackups();
        int firstKept = surplus < 0 || fullBackups.isEmpty() ? 0 : backups.indexOf(fullBackups.get(surplus));
        Optional<Backup> verified = backups.stream()
                .filter(backup -> backup.verifiedAt().isPresent())
                .max(Comparator.comparing(backup -> backup.verifiedAt().orElseThrow()));
        Set<String> kept = new HashSet<>();
        Stream.of(
                        backups.subList(firstKept, backups.size()).stream(),
                        backups.stream().filter(backup -> backup.snapshot().isPresent()),
                        verified.stream(),
                        current.stream())
                .flatMap(Function.identity())
                .forEach(backup -> {
                    kept.add(backup.label());
                    kept.addAll(backup.dependsOn());
                });
        int firstWithWal = Stream.concat(
                        current.stream(),
                        verified.filter(_ -> settings.schedule().verification().isPresent()).stream())
                .mapToInt(backups::indexOf)
                .reduce(firstKept, Math::min);
        return new RetentionPlan(
                backups.reversed().stream()
                        .filter(backup -> !kept.contains(backup.label()))
                        .toList(),
                backups.get(firstWithWal));
    }
}
