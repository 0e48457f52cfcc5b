package dev.holdfast.region.lease;

import dev.holdfast.platform.store.LeaseLostException;
import dev.holdfast.platform.store.RenewingLease;
import dev.holdfast.platform.store.StoreException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * A control loop on a dedicated thread, for work that only one replica performs at a time. Releases its lease on
 * shutdown, so that another replica takes over immediately.
 */
public abstract class LeasedReconciler implements SmartLifecycle {

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    private final Logger log = LoggerFactory.getLogger(getClass());
    private final RenewingLease lease;
    private final ThreadFactory threads;
    private final Semaphore wakeUps = new Semaphore(0);
    private volatile boolean running;
    private @Nullable Thread loop;

    /**
     * Creates the loop.
     *
     * @param lease acquired and renewed by the reconciliations that need it
     */
    protected LeasedReconciler(RenewingLease lease, ThreadFactory threads) {
        this.lease = lease;
        this.threads = threads;
    }

    /**
     * Runs one reconciliation. Must not throw, because the next one can succeed. Returns the delay until the next
     * reconciliation, unless the loop is woken earlier.
     */
    protected abstract Duration reconcile();

    /**
     * Runs a step and logs any failure instead of propagating it.
     *
     * @param description the name of the step for log messages, such as {@code "deployment reconciliation"}
     */
    protected final void runAndLogErrors(String description, Runnable step) {
        try {
            step.run();
        } catch (LeaseLostException e) {
            lease.invalidate();
            log.info("{} stopped because another replica holds the lease", description);
        } catch (StoreException e) {
            log.warn("{} is delayed by a cluster-state store error", description, e);
        } catch (RuntimeException e) {
            log.error("{} failed unexpectedly and will be retried", description, e);
        }
    }

    protected final RenewingLease lease() {
        return lease;
    }

    /** Triggers the next reconciliation immediately. Thread-safe. */
    protected final void wakeUp() {
        wakeUps.release();
    }

    @Override
    public synchronized void start() {
        if (running) {
            return;
        }
        running = true;
        loop = threads.newThread(this::run);
        loop.start();
    }

    @Override
    public synchronized void stop() {
        running = false;
        wakeUp();
        Thread stopping = loop;
        if (stopping == null) {
            return;
        }
        try {
            stopping.join(STOP_TIMEOUT);
            lease.release();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (StoreException e) {
            log.warn("failed to release the lease; it will expire instead", e);
        }
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    private void run() {
        try {
            while (running) {
                Duration delay = reconcile();
                if (wakeUps.tryAcquire(delay.toNanos(), TimeUnit.NANOSECONDS)) {
                    wakeUps.drainPermits();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
