package dev.holdfast.failover.maintenance;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/** A clock that advances only when a test advances it. */
public final class VirtualTime implements InstantSource {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private Duration elapsed = Duration.ZERO;

    @Override
    public Instant instant() {
        return START.plus(elapsed);
    }

    public long nanos() {
        return elapsed.toNanos();
    }

    public void advance(Duration step) {
        elapsed = elapsed.plus(step);
    }
}
