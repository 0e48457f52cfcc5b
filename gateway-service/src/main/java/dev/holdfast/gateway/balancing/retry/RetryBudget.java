package dev.holdfast.gateway.balancing.retry;

import dev.holdfast.model.traffic.Retries;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Limits a cluster's retries over the last 10 s to a percentage of its requests plus a minimum, so that retries do not
 * overload a cluster that is failing as a whole. Thread-safe.
 */
public final class RetryBudget {

    private static final int SLOTS = 10;
    private static final long SLOT_NANOS = Duration.ofSeconds(1).toNanos();

    private final LongSupplier nanoClock;
    private final long origin;
    private final int[] requests = new int[SLOTS];
    private final int[] retries = new int[SLOTS];
    private long newestSlot;
    private int requestsInWindow;
    private int retriesInWindow;

    public RetryBudget(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.origin = nanoClock.getAsLong();
    }

    public synchronized void recordRequest() {
        advanceWindow();
        requests[(int) (newestSlot % SLOTS)]++;
        requestsInWindow++;
    }

    /** Takes one retry from the budget. Returns false if the budget is exhausted. */
    public synchronized boolean tryAcquire(Retries settings) {
        advanceWindow();
        long allowed = (long) requestsInWindow * settings.budgetPercent() / 100
                + (long) settings.budgetMinimumPerSecond() * SLOTS;
        if (retriesInWindow >= allowed) {
            return false;
        }
        retries[(int) (newestSlot % SLOTS)]++;
        retriesInWindow++;
        return true;
    }

    private void advanceWindow() {
        long slot = (nanoClock.getAsLong() - origin) / SLOT_NANOS;
        for (long passed = Math.max(newestSlot + 1, slot - SLOTS + 1); passed <= slot; passed++) {
            int index = (int) (passed % SLOTS);
            requestsInWindow -= requests[index];
            retriesInWindow -= retries[index];
            requests[index] = 0;
            retries[index] = 0;
        }
        newestSlot = Math.max(newestSlot, slot);
    }
}
