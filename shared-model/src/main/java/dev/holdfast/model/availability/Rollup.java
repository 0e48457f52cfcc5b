package dev.holdfast.model.availability;

import dev.holdfast.model.id.ClusterId;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * The availability of one cluster in an interval. Counts are requests for HTTP, and milliseconds for PostgreSQL.
 *
 * @param start inclusive; the start of the first measurement
 * @param until exclusive; the end of the latest measurement
 * @param observedMillis how much of the interval was measured completely
 */
public record Rollup(ClusterId cluster, Instant start, Instant until, long good, long bad, long observedMillis) {

    /** The lengths of the stored intervals. They start at whole minutes or days in UTC. */
    public enum Resolution {
        MINUTE(Duration.ofMinutes(1), Duration.ofHours(7)),
        DAY(Duration.ofDays(1), Duration.ofDays(400));

        private final Duration length;
        private final Duration retention;

        Resolution(Duration length, Duration retention) {
            this.length = length;
            this.retention = retention;
        }

        public Duration length() {
            return length;
        }

        public Duration retention() {
            return retention;
        }

        /** Returns the start of the interval that contains the time. */
        public Instant startOf(Instant time) {
            return time.truncatedTo(this == DAY ? ChronoUnit.DAYS : ChronoUnit.MINUTES);
        }
    }

    /** Returns the sum of this interval and a later one. */
    public Rollup plus(Rollup later) {
        return new Rollup(
                cluster, start, later.until, good + later.good, bad + later.bad, observedMillis + later.observedMillis);
    }
}
