package dev.holdfast.region.lease;

import dev.holdfast.platform.store.HeldLease;
import dev.holdfast.platform.store.LeaseLostException;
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
 * Looks again and again, on a thread of its own, for work that one replica does at a time. When it stops it gives its lease back, so
 * that another replica goes on at once.
 */
public abstract class LeasedLoop implements SmartLifecycle {

    private static final Duration STOP_PATIENCE = Duration.ofSeconds(5);

    private final Logger log = LoggerFactory.getLogger(getClass());
    private final HeldLease lease;
    private final ThreadFactory threads;
    private final Semaphore wake = new Semaphore(0);
    private volatile boolean running;
    private @Nullable Thread loop;

    /** @param lease taken and renewed by the looks that need it */
    protected LeasedLoop(HeldLease lease, ThreadFactory threads) {
        this.lease = lease;
        this.threads = threads;
    }

    /** One look, which throws nothing: whatever goes wrong, the next one may go right. Returns how long to rest if nobody wakes it. */
    protected abstract Duration look();

    /**
     * Takes a step that may throw as the store does, and tells what has kept it from its end.
     *
     * @param work what the step does, such as {@code "carrying out deployments"}
     */
    protected final void attempt(String work, Runnable step) {
        try {
            step.run();
        } catch (LeaseLostException e) {
            lease.lost();
            log.info("{} is up to another replica now", work);
        } catch (StoreException e) {
            log.warn("{} has to wait for the cluster-state store", work, e);
        } catch (RuntimeException e) {
            log.error("{} failed unexpectedly; it goes on", work, e);
        }
    }

    protected final HeldLease lease() {
        return lease;
    }

    /** Has the next look come at once. Callable on any thread. */
    protected final void wake() {
        wake.release();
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
        wake();
        Thread stopping = loop;
        if (stopping == null) {
            return;
        }
        try {
            stopping.join(STOP_PATIENCE);
            lease.release();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (StoreException e) {
            log.warn("the lease is left to run out", e);
        }
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    private void run() {
        try {
            while (running) {
                Duration rest = look();
                if (wake.tryAcquire(rest.toNanos(), TimeUnit.NANOSECONDS)) {
                    wake.drainPermits();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
