package dev.holdfast.failover.primary;

import dev.holdfast.failover.runner.LoopShutdown;
import dev.holdfast.model.topology.ClusterId;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the {@link ClusterOwnershipReconciler} on one thread, at every tick and whenever the store or an agent reports a change. */
public final class PrimaryControlLoop implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(PrimaryControlLoop.class);

    private final ClusterOwnershipReconciler reconciler;
    private final CompanionReconciler companion;
    private final PrimaryTimings timings;
    private final Thread thread;
    private final Semaphore wakeUps = new Semaphore(0);
    private volatile boolean closed;

    /** Runs before each reconciliation, on the same thread and with the same triggers. */
    @FunctionalInterface
    public interface CompanionReconciler extends AutoCloseable {

        /**
         * Reconciles once. Store exceptions propagate.
         *
         * @param wake triggers the next reconciliation immediately; thread-safe
         */
        void reconcile(Runnable wake);

        /** Called after the last reconciliation. Store exceptions propagate. */
        @Override
        default void close() {}
    }

    public PrimaryControlLoop(
            ClusterOwnershipReconciler.SharedState shared,
            ClusterOwnershipReconciler.Clients clients,
            PrimaryTimings timings,
            ClusterOwnershipReconciler.ReplicaContext context,
            ThreadFactory threads,
            CompanionReconciler companion) {
        this.reconciler = new ClusterOwnershipReconciler(shared, clients, timings, context, wakeUps::release);
        this.companion = companion;
        this.timings = timings;
        this.thread = threads.newThread(this::run);
        shared.replica().onChange(state -> wakeUps.release());
    }

    /** Creates a loop without a companion reconciler. */
    public PrimaryControlLoop(
            ClusterOwnershipReconciler.SharedState shared,
            ClusterOwnershipReconciler.Clients clients,
            PrimaryTimings timings,
            ClusterOwnershipReconciler.ReplicaContext context,
            ThreadFactory threads) {
        this(shared, clients, timings, context, threads, wake -> {});
    }

    public void start() {
        thread.start();
    }

    /** Returns whether this replica believes that it owns the cluster. The result may be stale. Thread-safe. */
    public boolean owns(ClusterId cluster) {
        return reconciler.owns(cluster);
    }

    /** Stops the loop and releases the clusters to other replicas. The databases are not affected. */
    @Override
    public void close() {
        closed = true;
        LoopShutdown.interruptAndJoin(thread);
    }

    private void run() {
        boolean storeReachable = true;
        while (!closed) {
            try {
                // One reconciliation handles all earlier wake-ups.
                wakeUps.drainPermits();
                companion.reconcile(wakeUps::release);
                reconciler.reconcile();
                storeReachable = true;
            } catch (RuntimeException e) {
                if (storeReachable && !closed) {
                    log.warn(
                            "Reconciliation failed; failover is suspended until the "
                                    + "store is reachable. Databases keep running.",
                            e);
                }
                storeReachable = false;
            }
            awaitWakeUp();
        }
        LoopShutdown.releaseLeases(reconciler::releaseAll);
        LoopShutdown.releaseLeases(companion::close);
    }

    private void awaitWakeUp() {
        try {
            boolean woken = wakeUps.tryAcquire(timings.tickInterval().toMillis(), TimeUnit.MILLISECONDS);
            log.trace("Reconciling after {}", woken ? "a wake-up" : "the tick interval");
        } catch (InterruptedException e) {
            closed = true;
        }
    }
}
