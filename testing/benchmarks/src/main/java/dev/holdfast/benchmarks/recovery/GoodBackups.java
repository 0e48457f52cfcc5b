package dev.holdfast.benchmarks.recovery;

import dev.holdfast.benchmarks.recovery.RepositoryFiles.StoredBackup;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Tracks the backups that no injected fault has harmed, and finds those that were deleted against the retention. */
final class GoodBackups {

    /** Labels sort by time. */
    private final NavigableMap<String, StoredBackup> good = new TreeMap<>();

    private final Set<String> seen = new HashSet<>();
    private final Set<String> snapshots = new HashSet<>();

    /**
     * Enters the backups that are new in the repository.
     *
     * @param sound whether the database was undamaged when they were taken
     */
    void addNew(List<StoredBackup> stored, boolean sound) {
        for (StoredBackup backup : stored) {
            if (seen.add(backup.label())
                    && sound
                    && backup.prior().map(good::containsKey).orElse(true)) {
                good.put(backup.label(), backup);
            }
        }
    }

    /** Returns the good backups, oldest first. */
    List<StoredBackup> list() {
        return List.copyOf(good.values());
    }

    boolean contains(String label) {
        return good.containsKey(label);
    }

    void markSnapshot(String label, boolean isSnapshot) {
        if (isSnapshot) {
            snapshots.add(label);
        } else {
            snapshots.remove(label);
        }
    }

    /** Forgets the backups that a fault has harmed, and those that are based on them. */
    void harm(Predicate<StoredBackup> harmed) {
        for (StoredBackup backup : List.copyOf(good.values())) {
            if (harmed.test(backup) || !backup.prior().map(good::containsKey).orElse(true)) {
                good.remove(backup.label());
            }
        }
    }

    /**
     * Forgets the backups that are gone or have lost their own WAL, and returns those of them that had to be kept: the
     * snapshots, and the full backups within the retention with the backups that are based on them.
     *
     * @param segments the names of the archived segments
     */
    List<String> removeLost(List<StoredBackup> stored, Set<String> segments, Retention retention, Instant now) {
        List<StoredBackup> fullBackups = good.values().stream()
                .filter(backup -> backup.prior().isEmpty() && !snapshots.contains(backup.label()))
                .toList();
        String oldestRequired = retention
                .oldestRequired(fullBackups, now)
                .or(() -> fullBackups.stream().findFirst())
                .map(StoredBackup::label)
                .orElse("~");
        List<String> lost = new ArrayList<>();
        for (StoredBackup backup : List.copyOf(good.values())) {
            if (!stored.contains(backup) || !segments.containsAll(backup.wal())) {
                good.remove(backup.label());
                if (snapshots.contains(backup.label()) || backup.label().compareTo(oldestRequired) >= 0) {
                    lost.add(backup.label());
                }
            }
        }
        return lost;
    }
}
