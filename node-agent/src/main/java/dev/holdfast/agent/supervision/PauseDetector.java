package dev.holdfast.agent.supervision;

import dev.holdfast.agent.supervision.ClockGap.Gap;
import dev.holdfast.agent.supervision.ClockGap.Reading;
import dev.holdfast.api.agent.AgentReport.ProcessPause;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects pauses of the agent, after which its view of the node's role may be stale. Every thread checks here before it
 * acts, so that the first one to run after a pause detects it. Thread-safe.
 */
public final class PauseDetector {

    private static final Logger log = LoggerFactory.getLogger(PauseDetector.class);

    private final LongSupplier nanoClock;
    private final InstantSource clock;
    private final Duration tolerance;
    private Reading last;
    private Optional<ProcessPause> lastPause = Optional.empty();
    private OptionalLong unverifiedSince;
    private long pauseCount;

    public PauseDetector(LongSupplier nanoClock, InstantSource clock, Duration tolerance) {
        this.nanoClock = nanoClock;
        this.clock = clock;
        this.tolerance = tolerance;
        this.last = readClocks();
        this.unverifiedSince = OptionalLong.of(last.nanos()); // Events before this process started are unknown.
    }

    /** Reads the clocks. After a gap, the node's role is unverified until {@link #confirmRole}. */
    public synchronized void check() {
        Reading now = readClocks();
        Optional<Gap> detected = ClockGap.detectBetween(last, now, tolerance);
        last = now;
        if (detected.isPresent()) {
            Gap gap = detected.get();
            pauseCount++;
            lastPause = Optional.of(new ProcessPause(now.wall(), gap.duration(), gap.clockMovedBy()));
            unverifiedSince = OptionalLong.of(now.nanos());
            log.warn("Detected a pause of {} (wall clock skew {})", gap.duration(), gap.clockMovedBy());
        }
    }

    /** Checks the clocks, and returns whether the role is unverified. */
    public synchronized boolean isRoleUnverified() {
        check();
        return unverifiedSince.isPresent();
    }

    /** Checks the clocks, and returns the monotonic time since which the role has been unverified. */
    public synchronized OptionalLong unverifiedSince() {
        check();
        return unverifiedSince;
    }

    /** Marks the role as verified, unless another pause has occurred after {@code since}. */
    public synchronized void confirmRole(long since) {
        if (unverifiedSince.isPresent() && unverifiedSince.getAsLong() == since) {
            unverifiedSince = OptionalLong.empty();
        }
    }

    /** Returns the number of gaps since the agent started. */
    public synchronized long pauseCount() {
        return pauseCount;
    }

    public synchronized Optional<ProcessPause> lastPause() {
        return lastPause;
    }

    private Reading readClocks() {
        return new Reading(nanoClock.getAsLong(), clock.instant());
    }
}
