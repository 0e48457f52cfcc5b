package dev.holdfast.failover.runner;

import dev.holdfast.failover.operation.OperationObservations;
import dev.holdfast.model.operation.Operation;
import dev.holdfast.model.operation.OperationId;
import dev.holdfast.platform.store.Lease;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;

/**
 * This replica's in-memory state for an operation that it owns. Any thread may update the observations; the rest is
 * confined to the reconciler.
 */
final class OperationTracker {

    private final OperationId operation;
    private final String startedBy;
    private final Map<Object, Long> notBefore = new HashMap<>();
    private final Map<Object, Boolean> inFlight = new HashMap<>();
    private final AtomicReference<OperationObservations> observations =
            new AtomicReference<>(OperationObservations.NONE);
    private Lease lease;
    private long renewAt;
    private Optional<Instant> observedSince = Optional.empty();

    OperationTracker(Operation operation, Lease lease, long renewAt) {
        this.operation = operation.id();
        this.startedBy = operation.startedBy();
        this.lease = lease;
        this.renewAt = renewAt;
    }

    OperationId operation() {
        return operation;
    }

    String startedBy() {
        return startedBy;
    }

    Lease lease() {
        return lease;
    }

    boolean isRenewalDue(long now) {
        return now - renewAt >= 0;
    }

    void updateLease(Lease newLease, long nextRenewAt) {
        lease = newLease;
        renewAt = nextRenewAt;
    }

    OperationObservations observations() {
        return observations.get();
    }

    void updateObservations(UnaryOperator<OperationObservations> update) {
        observations.updateAndGet(update);
    }

    /** Returns since when the operation has been observed continuously, which is {@code now} after a gap. */
    Instant observedSince(Instant now) {
        if (observedSince.isEmpty()) {
            observedSince = Optional.of(now);
        }
        return observedSince.get();
    }

    /** Records that the operation could not be observed for some time. */
    void markGap() {
        observedSince = Optional.empty();
    }

    /** Marks the action as started and returns true, unless it is in flight or its minimum interval has not elapsed. */
    synchronized boolean tryStart(Object action, long now, Duration minInterval) {
        if (inFlight.containsKey(action) || now - notBefore.getOrDefault(action, now) < 0) {
            return false;
        }
        inFlight.put(action, true);
        notBefore.put(action, now + minInterval.toNanos());
        return true;
    }

    synchronized void markFinished(Object action) {
        inFlight.remove(action);
    }
}
