package dev.holdfast.benchmarks.recovery;

import dev.holdfast.benchmarks.recovery.RepositoryFiles.StoredBackup;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A retention policy, as the guide to backups describes it. */
sealed interface Retention {

    /**
     * Returns the full backup from which on every backup must be kept.
     *
     * @param fullBackups oldest first
     * @return empty if there are too few to satisfy the policy, in which case all must be kept
     */
    Optional<StoredBackup> oldestRequired(List<StoredBackup> fullBackups, Instant now);

    /** Returns a JSON merge patch of {@code retention}. */
    String patch();

    record ByCount(int count) implements Retention {

        @Override
        public Optional<StoredBackup> oldestRequired(List<StoredBackup> fullBackups, Instant now) {
            return fullBackups.reversed().stream().skip(count - 1L).findFirst();
        }

        @Override
        public String patch() {
            return "{\"window\": null, \"fullBackups\": " + count + "}";
        }
    }

    record ByTime(Duration window) implements Retention {

        @Override
        public Optional<StoredBackup> oldestRequired(List<StoredBackup> fullBackups, Instant now) {
            return fullBackups.reversed().stream()
                    .filter(backup -> backup.completedAt().isBefore(now.minus(window)))
                    .findFirst();
        }

        @Override
        public String patch() {
            return "{\"window\": \"" + window.toSeconds() + "s\", \"fullBackups\": null}";
        }
    }
}
