package dev.holdfast.failover.runner;

import dev.holdfast.failover.operation.Action;
import dev.holdfast.failover.operation.OperationAbort;
import dev.holdfast.failover.operation.OperationDecider;
import dev.holdfast.failover.operation.OperationDecision;
import dev.holdfast.failover.operation.OperationJournal;
import dev.holdfast.failover.operation.OperationSnapshot;
import dev.holdfast.failover.operation.OperationTimeouts;
import dev.holdfast.failover.operation.Trigger;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.operation.Operation;
import dev.holdfast.model.operation.OperationId;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.Lease;
import dev.holdfast.platform.store.LeaseLostException;
import dev.holdfast.platform.store.Leases;
import dev.holdfast.platform.store.StaleVersionException;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.StoreUnavailableException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Advances every active operation as far as possible. Each operation is owned by one replica through a lease, and
 * another replica can resume from the stored state. Not thread-safe.
 */
public final class OperationReconciler {

    private static final Logger log = LoggerFactory.getLogger(OperationReconciler.class);

    /** A lease is renewed after a third of its TTL, so two renewals may fail. */
    private static final int RENEWALS_PER_LEASE = 3;

    /** With a backoff that starts at one second and doubles, the last attempt is about two minutes after the first. */
    private static final int MAX_FAILURES = 8;

    private final ClusterStateStore store;
    private final Leases leases;
    private final ActionExecutor actions;
    private final OperationTimeouts timeouts;
    private final OperationTimings timings;
    private final String holder;
    private final LongSupplier nanoClock;
    private final Map<OperationId, OperationTracker> trackers = new HashMap<>();
    private final Map<OperationId, Long> nextAcquireAt = new HashMap<>();
    private final Map<OperationId, Integer> failures = new HashMap<>();
    private final OperationMetrics metrics;

    /**
     * Creates the reconciler.
     *
     * @param holder the lease holder name of this replica
     */
    public OperationReconciler(
            SharedState shared,
            ActionExecutor actions,
            OperationTimeouts timeouts,
            OperationTimings timings,
            String holder,
            LongSupplier nanoClock,
            OperationMetrics metrics) {
        this.store = shared.store();
        this.leases = shared.leases();
        this.actions = actions;
        this.timeouts = timeouts;
        this.timings = timings;
        this.holder = holder;
        this.nanoClock = nanoClock;
        this.metrics = metrics;
    }

    /** The state shared by all replicas. */
    public record SharedState(ClusterStateStore store, Leases leases) {}

    /**
     * Reconciles every active operation once.
     *
     * @return whether any operation is active
     * @throws StoreUnavailableException if the store is unavailable; the operations are then unchanged, and the outage
     *     does not time out their steps
     */
    public boolean reconcile() {
        try {
            List<Operation> active = store.read(StateView::activeOperations);
            releaseFinished(active);
            for (Operation operation : active) {
                Optional<OperationTracker> tracker = acquire(operation);
                if (tracker.isPresent()) {
                    tick(tracker.get());
                }
            }
            metrics.setRunning(trackers.size());
            return !active.isEmpty();
        } catch (StoreUnavailableException e) {
            trackers.values().forEach(OperationTracker::markGap);
            throw e;
        }
    }

    /** Releases all leases, so that another replica can take over immediately. */
    public void releaseLeases() {
        trackers.values().forEach(tracker -> leases.release(tracker.lease()));
        trackers.clear();
    }

    private void releaseFinished(List<Operation> active) {
        Set<OperationId> ids = new HashSet<>();
        active.forEach(operation -> ids.add(operation.id()));
        trackers.values().removeIf(tracker -> {
            boolean ended = !ids.contains(tracker.operation());
            if (ended) {
                leases.release(tracker.lease());
            }
            return ended;
        });
        nextAcquireAt.keySet().retainAll(ids);
        failures.keySet().retainAll(ids);
    }

    /** Acquires or renews the lease on the operation. Empty while another replica owns it. */
    private Optional<OperationTracker> acquire(Operation operation) {
        long now = nanoClock.getAsLong();
        OperationTracker held = trackers.get(operation.id());
        if (held != null && !held.isRenewalDue(now)) {
            return Optional.of(held);
        }
        if (held == null && now - nextAcquireAt.getOrDefault(operation.id(), now) < 0) {
            return Optional.empty();
        }
        Optional<Lease> granted = leases.acquire("operation-" + operation.cluster(), holder, timings.leaseTimeToLive());
        if (granted.isEmpty()) {
            trackers.remove(operation.id());
            nextAcquireAt.put(operation.id(), now + timings.retryDelay().toNanos());
            return Optional.empty();
        }
        long renewAt =
                now + timings.leaseTimeToLive().dividedBy(RENEWALS_PER_LEASE).toNanos();
        if (held != null && held.lease().fencingToken() == granted.get().fencingToken()) {
            held.updateLease(granted.get(), renewAt);
            return Optional.of(held);
        }
        log.info("acquired operation {} ({} of {})", operation.id(), operation.type(), operation.cluster());
        OperationTracker acquired = new OperationTracker(operation, granted.get(), renewAt);
        trackers.put(operation.id(), acquired);
        return Optional.of(acquired);
    }

    private void tick(OperationTracker tracker) {
        try {
            TimedDecision result = store.read(view -> decide(view, tracker));
            if (result.decision().hasChanges()) {
                result = persist(tracker);
            }
            for (Action action : result.decision().actions()) {
                actions.start(action, tracker, result.now());
            }
            failures.remove(tracker.operation());
        } catch (StaleVersionException | LeaseLostException e) {
            log.info("operation {} is now owned by another replica: {}", tracker.operation(), e.getMessage());
            trackers.remove(tracker.operation());
        } catch (StoreUnavailableException e) {
            throw e;
        } catch (RuntimeException e) {
            // A violated invariant stops only this operation; the others continue.
            handleFailure(tracker, e);
        }
    }

    /**
     * Releases the operation to another replica, which may be able to run it, and retries later. Aborts it after too
     * many failures.
     */
    private void handleFailure(OperationTracker tracker, RuntimeException failure) {
        OperationId id = tracker.operation();
        int count = failures.merge(id, 1, Integer::sum);
        log.error("failed to reconcile operation {} (attempt {} of {})", id, count, MAX_FAILURES, failure);
        if (count >= MAX_FAILURES) {
            abort(tracker, failure);
        }
        trackers.remove(id);
        leases.release(tracker.lease());
        Duration backoff = timings.retryDelay().multipliedBy(1L << (Math.min(count, MAX_FAILURES) - 1));
        nextAcquireAt.put(id, nanoClock.getAsLong() + backoff.toNanos());
    }

    private void abort(OperationTracker tracker, RuntimeException failure) {
        try {
            metrics.recordFinished(store.change(change -> {
                change.requireLease(tracker.lease());
                Operation operation = change.operation(tracker.operation()).orElseThrow();
                Operation ended = OperationAbort.abort(
                        operation, change.nodesOf(operation.cluster()), change.now(), String.valueOf(failure));
                change.record(OperationJournal.aborted(ended));
                return change.put(ended);
            }));
        } catch (StoreUnavailableException e) {
            throw e;
        } catch (RuntimeException e) {
            log.error("failed to abort operation {}; will retry", tracker.operation(), e);
        }
    }

    private record TimedDecision(OperationDecision decision, Instant now) {}

    /** Decides again within the transaction, so that the state cannot change before the decision is stored. */
    private TimedDecision persist(OperationTracker tracker) {
        TimedDecision stored = store.change(change -> {
            TimedDecision result = decide(change, tracker);
            if (result.decision().hasChanges()) {
                change.requireLease(tracker.lease());
                for (JournalEntry entry : result.decision().journal()) {
                    change.record(entry);
                    log.info("operation {}: {}", tracker.operation(), entry.message());
                }
                change.put(result.decision().operation());
            }
            return result;
        });
        metrics.recordDecision(stored.decision());
        return stored;
    }

    private TimedDecision decide(StateView view, OperationTracker tracker) {
        Instant now = view.now();
        Operation operation = view.operation(tracker.operation())
                .orElseThrow(() -> new IllegalStateException("the operation no longer exists in the store"));
        OperationSnapshot snapshot = new OperationSnapshot(
                now,
                tracker.observedSince(now),
                new Trigger.Tick(),
                operation,
                view.clusterSnapshot(operation.cluster()),
                actions.gatewayAddresses(),
                tracker.observations(),
                timeouts);
        return new TimedDecision(OperationDecider.decide(snapshot), now);
    }
}
