package dev.holdfast.region.synchronization;

import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.Lease;
import dev.holdfast.platform.store.LeaseLostException;
import dev.holdfast.platform.store.RenewingLease;
import dev.holdfast.platform.store.StoreException;
import dev.holdfast.region.lease.LeasedReconciler;
import dev.holdfast.region.synchronization.SynchronizationDecider.Attempt;
import dev.holdfast.region.synchronization.SynchronizationDecider.Decision;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.function.LongSupplier;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the decisions of {@link SynchronizationDecider} as the cluster state changes, on one replica at a time. Its
 * in-memory state is disposable: after a lease change, the new holder calls every hook again.
 */
final class SynchronizationReconciler extends LeasedReconciler {

    /** Many nodes can join at once, and each hook call uses a connection. */
    static final int MAX_CONCURRENT_HOOK_CALLS = 64;

    /** Nodes per transaction. A full batch takes tens of milliseconds. */
    static final int MARK_BATCH_SIZE = 50;

    private static final Logger log = LoggerFactory.getLogger(SynchronizationReconciler.class);

    /** Gives the state replica time to reflect the outcome of a mark. Also the retry delay after a store failure. */
    private static final Duration MARK_RETRY_DELAY = Duration.ofMillis(500);

    private final ClusterStateReplica replica;
    private final SynchronizationHookClient hooks;
    private final SynchronizationRecorder recorder;
    private final ThreadFactory threads;
    private final LongSupplier nanoClock;

    private final Map<JoiningNode, Attempt> attempts = new ConcurrentHashMap<>();
    private final Map<JoiningNode, String> reasons = new ConcurrentHashMap<>();
    private final Semaphore permits = new Semaphore(MAX_CONCURRENT_HOOK_CALLS);

    SynchronizationReconciler(
            ClusterStateReplica replica,
            RenewingLease lease,
            SynchronizationHookClient hooks,
            SynchronizationRecorder recorder,
            ThreadFactory threads,
            LongSupplier nanoClock) {
        super(lease, threads);
        this.replica = replica;
        this.hooks = hooks;
        this.recorder = recorder;
        this.threads = threads;
        this.nanoClock = nanoClock;
        replica.onChange(state -> wakeUp());
    }

    @Override
    protected Duration reconcile() {
        try {
            return reconcileAll();
        } catch (RuntimeException e) {
            log.error("node synchronization failed unexpectedly and will be retried", e);
            return SynchronizationDecider.MAX_REQUEUE_DELAY;
        }
    }

    /** Reconciles all joining nodes once, and returns the delay until the next reconciliation. */
    Duration reconcileAll() {
        List<JoiningNode> joining = SynchronizationDecider.joiningNodes(replica.state());
        Set<JoiningNode> present = Set.copyOf(joining);
        attempts.keySet().removeIf(node -> !present.contains(node));
        reasons.keySet().retainAll(present);
        if (joining.isEmpty()) {
            return SynchronizationDecider.MAX_REQUEUE_DELAY;
        }
        try {
            Optional<Lease> held = lease().current();
            if (held.isEmpty()) {
                attempts.clear();
                return SynchronizationDecider.MAX_REQUEUE_DELAY;
            }
            Decision decision = SynchronizationDecider.decide(new SynchronizationDecider.Snapshot(
                    joining, attempts, nanoClock.getAsLong(), permits.availablePermits()));
            markAll(decision.toMark());
            decision.toCall().forEach(node -> callHook(node, held.get()));
            return decision.requeueAfter();
        } catch (StoreException e) {
            log.warn("node synchronization is delayed by a cluster-state store error", e);
            return SynchronizationDecider.MAX_REQUEUE_DELAY;
        }
    }

    private void callHook(JoiningNode node, Lease held) {
        if (!permits.tryAcquire()) {
            return;
        }
        attempts.put(node, new Attempt.InFlight());
        JoiningNode.HookRequest hookRequest = node.hookRequest().orElseThrow();
        threads.newThread(() -> {
                    try {
                        SynchronizationHookClient.Result result = hooks.call(hookRequest);
                        if (result.isSynchronized()) {
                            tryMark(List.of(node), held, result.detail(), hookRequest.interval());
                        } else {
                            logPendingReason(node, result.detail());
                        }
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    } finally {
                        permits.release();
                        scheduleRetry(node, hookRequest.interval());
                        wakeUp();
                    }
                })
                .start();
    }

    /**
     * Marks the nodes in batches, checking the lease before each batch. The next reconciliation handles any remainder.
     */
    private void markAll(List<JoiningNode> nodes) {
        for (List<JoiningNode> batch :
                nodes.stream().gather(Gatherers.windowFixed(MARK_BATCH_SIZE)).toList()) {
            Optional<Lease> held = lease().current();
            if (held.isEmpty() || !tryMark(batch, held.get(), "it passes its health checks", MARK_RETRY_DELAY)) {
                return;
            }
        }
    }

    /** Returns whether the transaction succeeded. If it did not, further batches would fail too. */
    private boolean tryMark(List<JoiningNode> nodes, Lease held, String detail, Duration retryDelay) {
        try {
            recorder.markSynchronized(nodes, held, detail)
                    .forEach(node ->
                            log.info("node {} of cluster {} is synchronized: {}", node.id(), node.cluster(), detail));
            return true;
        } catch (LeaseLostException e) {
            lease().invalidate();
            log.info("node synchronization stopped because another replica holds the lease");
            return false;
        } catch (StoreException e) {
            log.warn("failed to mark {} nodes as synchronized; will retry", nodes.size(), e);
            return false;
        } finally {
            nodes.forEach(node -> scheduleRetry(node, retryDelay));
        }
    }

    private void scheduleRetry(JoiningNode node, Duration delay) {
        attempts.put(node, new Attempt.NotBefore(nanoClock.getAsLong() + delay.toNanos()));
    }

    /** Logs why a node is not yet synchronized, whenever the reason changes. */
    private void logPendingReason(JoiningNode node, String reason) {
        if (!reason.equals(reasons.put(node, reason))) {
            log.info("node {} of cluster {} is not synchronized yet: {}", node.id(), node.cluster(), reason);
        }
    }
}
