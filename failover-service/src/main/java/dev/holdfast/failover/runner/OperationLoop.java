package dev.holdfast.failover.runner;

import dev.holdfast.model.journal.Revision;
import dev.holdfast.platform.store.ClusterStateStore;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the {@link OperationReconciler} on one thread, on every store change and every tick. */
public final class OperationLoop implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(OperationLoop.class);

    /** When no operation is active, polling only has to cover a lost notification. */
    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(1);

    private final ClusterStateStore store;
    private final OperationReconciler reconciler;
    private final OperationTimings timings;
    private final Thread thread;
    private final CountDownLatch closed = new CountDownLatch(1);

    public OperationLoop(
            ClusterStateStore store, OperationReconciler reconciler, OperationTimings timings, ThreadFactory threads) {
        this.store = store;
        this.reconciler = reconciler;
        this.timings = timings;
        this.thread = threads.newThread(this::run);
    }

    public void start() {
        thread.start();
    }

    /** Stops the loop and releases its operations to the other replicas. */
    @Override
    public void close() {
        closed.countDown();
        LoopShutdown.interruptAndJoin(thread);
    }

    private void run() {
        Revision lastRevision = Revision.NONE;
        boolean storeReachable = true;
        while (closed.getCount() > 0) {
            try {
                boolean active = reconciler.reconcile();
                storeReachable = true;
                lastRevision = store.awaitChangeAfter(lastRevision, active ? timings.tickInterval() : IDLE_INTERVAL);
            } catch (InterruptedException e) {
                break;
            } catch (RuntimeException e) {
                if (storeReachable && closed.getCount() > 0) {
                    log.warn("operations are suspended until they can be read from the store again", e);
                }
                storeReachable = false;
                backOff();
            }
        }
        LoopShutdown.releaseLeases(reconciler::releaseLeases);
    }

    private void backOff() {
        try {
            closed.await(timings.retryDelay().toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
