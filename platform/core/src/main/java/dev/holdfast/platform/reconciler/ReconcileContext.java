package dev.holdfast.platform.reconciler;

import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.Lease;
import dev.holdfast.platform.store.LeaseLostException;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Gives one call of {@link Reconciler#reconcile} its lease, the store's clock and fenced access to the store. */
public final class ReconcileContext {
    private final ClusterStateStore store;
    private final Optional<Lease> lease;
    private final Supplier<Instant> clock;
    private final int failures;
    private final Duration backoff;
    private final Runnable waker;
    private boolean failed;
    private int failuresAfterCall;

    ReconcileContext(
            ClusterStateStore store,
            Optional<Lease> lease,
            Supplier<Instant> clock,
            int failures,
            Duration backoff,
            Runnable waker) {
        this.store = store;
        this.lease = lease;
        this.clock = clock;
        this.failures = failures;
        this.backoff = backoff;
        this.waker = waker;
    }

    /**
     * Returns the lease of the key.
     *
     * @throws IllegalStateException if the key has no lease
     */
    public Lease lease() {
        return lease.orElseThrow(() -> new IllegalStateException("the key is reconciled without a lease"));
    }

    /**
     * Returns the store's time. For a leased key it is extrapolated from the last renewal and lags by up to one round
     * trip; otherwise it is read from the store. Deadlines that affect safety must use {@link StateView#now()}.
     */
    public Instant now() {
        return clock.get();
    }

    /** Returns how many consecutive earlier calls for this key threw an unexpected exception or backed off. */
    public int failureCount() {
        return failures;
    }

    /**
     * Counts this call as failed for an expected reason, such as an unreachable remote service. Unlike after an
     * exception, the key keeps its lease and can be woken early.
     *
     * @return the delay to return from {@link Reconciler#reconcile}, which doubles with each consecutive failure
     */
    public Duration backOff() {
        failed = true;
        failuresAfterCall = failures + 1;
        return backoff;
    }

    /**
     * Counts this call as neither a success nor a failure, because it returns before it attempts the work that may have
     * failed earlier. The backoff then continues to grow if that work fails again.
     */
    public void keepFailureCount() {
        failuresAfterCall = Math.max(failuresAfterCall, failures);
    }

    int failuresAfterCall() {
        return failuresAfterCall;
    }

    boolean hasFailed() {
        return failed;
    }

    /** Returns a callback that queues the key again. It is thread-safe and remains valid until the key is released. */
    public Runnable waker() {
        return waker;
    }

    /**
     * Runs a store transaction that commits only if the key's lease, if any, has not been granted to another replica.
     *
     * @throws LeaseLostException if another replica has been granted the lease
     */
    public <T> T changeStore(Function<? super StateChange, ? extends T> work) {
        return store.change(requiringLease(work));
    }

    /** Like {@link #changeStore}, but see {@link ClusterStateStore#changeUrgently}. */
    public <T> T changeStoreUrgently(Function<? super StateChange, ? extends T> work) {
        return store.changeUrgently(requiringLease(work));
    }

    private <T> Function<StateChange, T> requiringLease(Function<? super StateChange, ? extends T> work) {
        return change -> {
            lease.ifPresent(change::requireLease);
            return work.apply(change);
        };
    }

    /**
     * Commits a decision. If {@code tentative} changes nothing, no transaction starts. Otherwise the decision is made
     * again inside the transaction, so that nothing can change between the decision and its record.
     *
     * @param tentative the decision made from cached state
     * @param hasChanges whether a decision has anything to write
     * @param decide makes the decision from the transaction's state; pure
     * @param write writes a decision that has changes, with its journal events
     * @return the decision whose actions may now run
     * @throws LeaseLostException if another replica has been granted the lease
     */
    public <D> D commit(
            D tentative, Predicate<D> hasChanges, Function<StateView, D> decide, BiConsumer<StateChange, D> write) {
        if (!hasChanges.test(tentative)) {
            return tentative;
        }
        return changeStore(change -> {
            D decision = decide.apply(change);
            if (hasChanges.test(decision)) {
                write.accept(change, decision);
            }
            return decision;
        });
    }
}
