package dev.holdfast.platform.store;

import dev.holdfast.model.id.Revision;
import java.time.Duration;
import java.util.function.Function;

/**
 * The single source of truth for the cluster state. Thread-safe.
 *
 * <p>Every method throws {@link StoreUnavailableException} if the store cannot be reached in time. A change may or may
 * not have been committed in that case, so the caller must read again before it decides. Nested calls, and changes that
 * would violate referential integrity, throw {@link IllegalStateException}.
 */
public interface ClusterStateStore {

    /** Runs {@code query} on a consistent snapshot. The view is valid only during the call. */
    <T> T read(Function<? super StateView, ? extends T> query);

    /**
     * Runs {@code work} in a transaction and commits it. Changes are serialized, so each sees all earlier commits. If
     * {@code work} throws, the transaction is rolled back.
     *
     * <p>{@code work} must not block or make remote calls: all other changes wait for it, and it is aborted after a few
     * seconds. It must have no side effects, because it may be retried.
     */
    <T> T change(Function<? super StateChange, ? extends T> work);

    /** Runs {@code work} as {@link #change} does, but ahead of waiting changes. For steps that end an outage. */
    default <T> T changeUrgently(Function<? super StateChange, ? extends T> work) {
        return change(work);
    }

    /** Runs {@code work} exactly as {@link #change} does, then rolls back. */
    <T> T dryRun(Function<? super StateChange, ? extends T> work);

    /**
     * Waits until the store has a revision after {@code known}, or until the timeout expires.
     *
     * @return the latest revision, which may be {@code known}
     * @throws InterruptedException if interrupted before there is such a revision
     * @throws StoreUnavailableException if the wait ends without a new revision while the store is unreachable
     */
    Revision awaitChangeAfter(Revision known, Duration timeout) throws InterruptedException;

    /**
     * Returns how many times the change feed behind {@link #awaitChangeAfter} has connected. After an increase, the
     * store may be a different server that lacks revisions already seen, so cached state must be fully reloaded. Does
     * not query the store.
     */
    long connectionCount();
}
