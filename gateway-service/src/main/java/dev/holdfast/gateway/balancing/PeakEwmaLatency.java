package dev.holdfast.gateway.balancing;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Estimates the latency of a node with a peak EWMA, as in Finagle and Linkerd. A slower response raises the estimate
 * immediately. Faster responses lower it over several seconds, as does time without responses, so that a slow node is
 * tried again. Thread-safe, lock-free and allocation-free.
 */
public final class PeakEwmaLatency {

    /** A tick is about 1 ms, so that a timestamp fits in 32 bits. After 25 days, it wraps and appears recent. */
    private static final int NANOS_TO_TICKS_SHIFT = 20;

    /** The estimate decays to 1/e in 10 s, as in Finagle and Linkerd. */
    private static final double DECAY_TICKS = (double) TimeUnit.SECONDS.toNanos(10) / (1 << NANOS_TO_TICKS_SHIFT);

    /** The estimate in nanoseconds as a float (high 32 bits) and its timestamp (low 32 bits). 0 means unknown. */
    private final AtomicLong state = new AtomicLong();

    /** Records an attempt that completed or was aborted after {@code nanos}. */
    public void record(long nanos, long now) {
        long current;
        long next;
        do {
            current = state.get();
            next = nextState(current, Math.max(1, nanos), toTicks(now));
        } while (next != current && !state.compareAndSet(current, next));
    }

    /** Returns the estimate in nanoseconds, or 0 if it is unknown or has fully decayed. */
    public double estimateAt(long now) {
        long current = state.get();
        return current == 0 ? 0 : unpackEstimate(current) * decayFactor(current, toTicks(now));
    }

    private static long nextState(long current, long nanos, int tick) {
        float before = unpackEstimate(current);
        if (current == 0 || nanos >= before) {
            return pack((float) nanos, tick);
        }
        double decayFactor = decayFactor(current, tick);
        // Threads may arrive in a different order than they read the clock.
        int newest = tick - (int) current > 0 ? tick : (int) current;
        return pack((float) (before * decayFactor + nanos * (1 - decayFactor)), newest);
    }

    private static double decayFactor(long current, int tick) {
        int since = tick - (int) current;
        return since <= 0 ? 1 : Math.exp(-since / DECAY_TICKS);
    }

    private static int toTicks(long now) {
        return (int) (now >> NANOS_TO_TICKS_SHIFT);
    }

    private static float unpackEstimate(long state) {
        return Float.intBitsToFloat((int) (state >>> Integer.SIZE));
    }

    private static long pack(float estimate, int tick) {
        return ((long) Float.floatToRawIntBits(estimate) << Integer.SIZE) | Integer.toUnsignedLong(tick);
    }
}
