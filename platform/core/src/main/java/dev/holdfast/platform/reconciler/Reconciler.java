package dev.holdfast.platform.reconciler;

import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.StoreException;
import dev.holdfast.platform.store.StoreUnavailableException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * Drives a set of keys toward their desired state. A {@link Controller} decides when and on which replica it runs.
 *
 * <p>One reconciliation observes the state, makes a pure decision, commits it with {@link ReconcileContext#commit}, and
 * only then starts idempotent actions. Calls for one key never overlap, but different keys run concurrently, so state
 * that keys share must be thread-safe. {@link Controllers} runs every reconciler that is a bean.
 *
 * @param <K> the key, an immutable value
 */
public interface Reconciler<K> {

    /** Returns the name, concurrency and timing of the controller that runs this reconciler. */
    ControllerOptions options();

    /**
     * Subscribes the controller to the changes that it must not wait for. Called once, before the controller starts, and
     * only in a service that has a {@link ClusterStateReplica} bean.
     */
    default void watch(Controller<K> controller, ClusterStateReplica replica) {}

    /**
     * Returns the keys that currently exist.
     *
     * @throws StoreUnavailableException if the keys cannot be read; the controller keeps the previous keys
     */
    Set<K> keys();

    /**
     * Returns the name of the lease that a replica must hold to reconcile the key, or empty if every replica reconciles
     * it. Keys with the same lease run on the same replica. The result for a key must never change. By default, all keys
     * share a lease that is named after the controller.
     */
    default Optional<String> leaseName(K key) {
        return Optional.of(options().name());
    }

    /**
     * Reconciles one key. An unexpected exception delays only this key, with exponential backoff.
     *
     * @return the maximum delay until the next call
     * @throws StoreException if the store is unavailable or rejects a stale write; the key is retried without backoff
     */
    Duration reconcile(K key, ReconcileContext context);

    /** Discards the in-memory state of a key that was deleted, lost its lease, or whose controller is stopping. */
    default void release(K key) {}

    /** Returns whether the key may move to another replica now to balance the load. Called from any thread. */
    default boolean canRebalance(K key) {
        return false;
    }

    /** Returns where this replica runs, such as its zone, if keys may {@linkplain #avoidsLocation avoid} that. */
    default Optional<String> location() {
        return Optional.empty();
    }

    /** Returns whether the key should be left to a replica in another location, if there is one. Called from any thread. */
    default boolean avoidsLocation(K key) {
        return false;
    }
}
