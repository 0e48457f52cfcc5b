package dev.holdfast.model.backup;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Duration;
import java.util.Optional;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * Which backups are kept. At most one field is set. Without any, the window is {@link #DEFAULT_WINDOW}, and backups that
 * Holdfast did not take are never deleted.
 *
 * @param window how far back the cluster stays restorable to any point in time, such as {@code 30d}. Set at most one of
 *     this and {@code fullBackups}. Without either, the window is 14 days, and backups that Holdfast did not take are
 *     never deleted.
 * @param fullBackups number of restorable full backups that are kept with all later backups and WAL. Manual backups
 *     count too.
 */
public record BackupRetention(
        Optional<@DurationMin(seconds = 1) @DurationMax(days = 36_500) Duration> window,
        Optional<@Min(1) @Max(10_000) Integer> fullBackups) {

    public static final BackupRetention DEFAULT = new BackupRetention(Optional.empty(), Optional.empty());

    public static final Duration DEFAULT_WINDOW = Duration.ofDays(14);

    /** Returns whether the declaration chose a policy, which then also applies to backups that Holdfast did not take. */
    public boolean explicit() {
        return window.isPresent() || fullBackups.isPresent();
    }
}
