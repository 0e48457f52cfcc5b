package dev.holdfast.agent.backup.storage;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.model.recovery.Backup;
import dev.holdfast.model.recovery.BackupDefect;
import dev.holdfast.model.recovery.BackupIntegrity;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds missing and truncated files of pgBackRest backups, which {@code info} does not notice. The sizes of a backup's
 * files add up to the {@code repository.delta} that {@code info} reports, so no manifest has to be parsed.
 */
final class PgBackRestInventory {

    private static final Pattern FILE =
            Pattern.compile("\"(\\d{8}-[^/\"]+)/(.+)\":\\{\"type\":\"file\",\"size\":(\\d+)(,\"time\":\\d+)?");

    private final Map<String, Long> bytes = new HashMap<>();
    private final Set<String> withManifest = new HashSet<>();
    private final Map<String, BackupDefect> manifestDefects = new HashMap<>();
    private final Map<String, String> manifestEntries = new HashMap<>();

    /** Adds an entry of the recursive JSON listing of the stanza's backup directory. */
    void add(String entry) {
        Matcher file = FILE.matcher(entry);
        if (!file.find()) {
            return;
        }
        if (file.group(2).equals("backup.manifest")) {
            withManifest.add(file.group(1));
        }
        if (file.group(2).equals("backup.manifest") || file.group(2).equals("backup.manifest.copy")) {
            manifestEntries.merge(file.group(1), file.group(), String::concat);
        } else {
            bytes.merge(file.group(1), Long.parseLong(file.group(3)), Long::sum);
        }
    }

    /** Returns a text that changes with the size or time of the manifest or its copy; empty without a manifest. */
    Optional<String> manifestVersion(Backup backup) {
        if (!withManifest.contains(backup.label())) {
            return Optional.empty();
        }
        return Optional.ofNullable(manifestEntries.get(backup.label()));
    }

    /** Records why pgBackRest can load neither the manifest nor its copy. */
    void addManifestFailure(Backup backup, PostgresException failure) {
        manifestDefects.put(
                backup.label(),
                failure instanceof DamagedBackupException
                        ? damaged("Its backup.manifest is damaged.")
                        : new BackupDefect(
                                BackupDefect.Kind.UNREADABLE_METADATA,
                                "Its backup.manifest cannot be read: " + failure.getMessage()));
    }

    /** Returns the backups, which must be oldest first, with the defects of their files and of their dependencies. */
    List<Backup> assess(List<Backup> backups) {
        Map<String, Backup> assessed = new LinkedHashMap<>();
        for (Backup backup : backups) {
            Optional<BackupDefect> damage = findMissingFiles(backup)
                    .or(() -> findDamagedDependency(backup, assessed))
                    .or(() -> Optional.ofNullable(manifestDefects.get(backup.label())))
                    .or(() -> findUnreadableDependency(backup, assessed));
            Backup result = backup.withDefect(damage.or(backup::defect));
            boolean inheritsUncheckedFiles = backup.dependsOn().stream()
                    .flatMap(label -> Optional.ofNullable(assessed.get(label)).stream())
                    .anyMatch(base -> base.integrity() == BackupIntegrity.NOT_CHECKED);
            assessed.put(
                    backup.label(),
                    inheritsUncheckedFiles ? result.withIntegrity(BackupIntegrity.NOT_CHECKED) : result);
        }
        return List.copyOf(assessed.values());
    }

    /** With hard links, a backup's directory also holds the files of its dependencies, so a larger sum is no defect. */
    private Optional<BackupDefect> findMissingFiles(Backup backup) {
        if (!withManifest.contains(backup.label())) {
            return Optional.of(damaged("Its backup.manifest is missing."));
        }
        return Optional.of(backup.repositoryBytes() - bytes.getOrDefault(backup.label(), 0L))
                .filter(missing -> missing > 0)
                .map(missing -> damaged(missing + " bytes of its files are missing."));
    }

    /** Invalid pages need no such rule: pgBackRest flags exactly the backups that refer to a file with such pages. */
    private static Optional<BackupDefect> findDamagedDependency(Backup backup, Map<String, Backup> earlier) {
        return backup.dependsOn().stream()
                .filter(label -> Optional.ofNullable(earlier.get(label))
                        .filter(base -> !base.hasDefect(BackupDefect.Kind.DAMAGED_FILES))
                        .isEmpty())
                .findFirst()
                .map(label -> damaged("It depends on backup " + label + ", which is missing or damaged."));
    }

    private static Optional<BackupDefect> findUnreadableDependency(Backup backup, Map<String, Backup> earlier) {
        return earlier.values().stream()
                .filter(base -> backup.dependsOn().contains(base.label())
                        && base.hasDefect(BackupDefect.Kind.UNREADABLE_METADATA))
                .findFirst()
                .map(base -> new BackupDefect(
                        BackupDefect.Kind.UNREADABLE_METADATA,
                        "It depends on backup " + base.label() + ", which cannot be read."));
    }

    private static BackupDefect damaged(String detail) {
        return new BackupDefect(BackupDefect.Kind.DAMAGED_FILES, detail);
    }
}
