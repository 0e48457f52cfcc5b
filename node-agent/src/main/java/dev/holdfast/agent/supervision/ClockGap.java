package dev.holdfast.agent.supervision;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Detects from two clock readings that the process or machine was paused, or that the wall clock jumped. */
final class ClockGap {

    private ClockGap() {}

    /** A reading of the monotonic clock and the wall clock. */
    record Reading(long nanos, Instant wall) {}

    /**
     * A gap between two readings.
     *
     * @param duration the length of the pause, by whichever clock kept running
     * @param clockMovedBy how far the wall clock moved relative to the monotonic clock
     */
    record Gap(Duration duration, Duration clockMovedBy) {}

    /**
     * Returns the gap between two readings, or empty if it is within the tolerance. The monotonic clock may stop while
     * a machine is suspended, in which case only the wall clock shows the gap.
     */
    static Optional<Gap> detectBetween(Reading before, Reading now, Duration tolerance) {
        Duration monotonic = Duration.ofNanos(now.nanos() - before.nanos());
        Duration skew = Duration.between(before.wall(), now.wall()).minus(monotonic);
        Duration suspended = skew.isNegative() ? Duration.ZERO : skew;
        Duration duration = monotonic.plus(suspended);
        boolean clockJumped = skew.abs().compareTo(tolerance) > 0;
        return duration.compareTo(tolerance) > 0 || clockJumped
                ? Optional.of(new Gap(duration, skew))
                : Optional.empty();
    }
}
