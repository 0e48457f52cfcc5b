package dev.holdfast.model.backup;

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
     * Keeps the declared number of full backups with everything after them, all snapshots, and the newest verified
     * backup. While verification is scheduled, the WAL after that backup is kept too, because the newer backups are not
     * known to be restorable.
     *
     * @param backups oldest first; at least one
     */
    public static RetentionPlan of(List<Backup> backups, BackupSettings settings) {
        List<Backup> fullBackups = backups.stream()
                .filter(backup -> backup.type() == BackupType.FULL && backup.snapshot().isEmpty())
                .toList();
        int surplus = fullBackups.size() - settings.retention().fullBackups();
        int firstKept = surplus < 0 || fullBackups.isEmpty() ? 0 : backups.indexOf(fullBackups.get(surplus));
        Optional<Backup> verified = backups.reversed().stream()
                .filter(backup -> backup.verifiedAt().isPresent())
                .findFirst();
        Set<String> kept = new HashSet<>();
        Stream.of(
                        backups.subList(firstKept, backups.size()).stream(),
                        backups.stream().filter(backup -> backup.snapshot().isPresent()),
                        verified.stream())
                .flatMap(Function.identity())
                .forEach(backup -> {
                    kept.add(backup.label());
                    kept.addAll(backup.dependsOn());
                });
        int firstWithWal = verified.filter(_ -> settings.schedule().verification().isPresent())
                .map(backup -> Math.min(firstKept, backups.indexOf(backup)))
                .orElse(firstKept);
        return new RetentionPlan(
                backups.reversed().stream().filter(backup -> !kept.contains(backup.label())).toList(),
                backups.get(firstWithWal));
    }
}
