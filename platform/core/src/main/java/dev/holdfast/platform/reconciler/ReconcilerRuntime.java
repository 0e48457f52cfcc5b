package dev.holdfast.platform.reconciler;

import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.Leases;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.LongSupplier;

/**
 * Creates the controllers of one service replica.
 *
 * @param holder names the replica in leases; unique among all replicas and across restarts
 * @param nanoClock a monotonic clock, in nanoseconds
 */
public record ReconcilerRuntime(
        ClusterStateStore store, Leases leases, String holder, LongSupplier nanoClock, MeterRegistry meters) {

    /** Returns a controller that is not started yet, and that has other options than the reconciler's own. */
    public <K> Controller<K> newController(ControllerOptions options, Reconciler<K> reconciler) {
        return new Controller<>(this, options, reconciler);
    }

    /** Returns a controller that is not started yet, and that wakes for the changes that the reconciler watches. */
    public <K> Controller<K> newController(Reconciler<K> reconciler, ClusterStateReplica replica) {
        Controller<K> controller = newController(reconciler);
        reconciler.watch(controller, replica);
        return controller;
    }

    /** Returns a controller that is not started yet, and that only polls. */
    public <K> Controller<K> newController(Reconciler<K> reconciler) {
        return newController(reconciler.options(), reconciler);
    }
}
