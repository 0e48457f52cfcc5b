package dev.holdfast.model.postgres;

import java.time.Duration;

/**
 * The difference between the clock of a database host and that of the store.
 *
 * @param offset how far the host's clock is ahead. Negative if it is behind.
 * @param uncertainty maximum error of the measurement in either direction
 */
public record ClockSkew(Duration offset, Duration uncertainty) {

    /** Clocks that differ by no more than this agree. Concurrent commits can be out of order by as much. */
    public static final Duration TOLERANCE = Duration.ofSeconds(1);

    /** A backup whose date is wrong by more than this would mislead retention and the choice of a backup. */
    public static final Duration BACKUP_LIMIT = Duration.ofMinutes(5);

    /** Returns whether the clocks certainly differ by more than the limit. */
    public boolean exceeds(Duration limit) {
        return offset.abs().minus(uncertainty).compareTo(limit) > 0;
    }

    /** Returns whether the clocks certainly differ by no more than the limit. */
    public boolean isWithin(Duration limit) {
        return offset.abs().plus(uncertainty).compareTo(limit) <= 0;
    }

    /** Returns a phrase such as {@code "5 s ahead of the store's"}, rounded to seconds. */
    public static String describe(Duration offset) {
        return offset.abs().plusMillis(500).toSeconds() + " s" + (offset.isNegative() ? " behind" : " ahead of")
                + " the store's";
    }
}
