package dev.holdfast.platform.reconciler;

import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.ClusterStateReplica;
import java.util.Objects;
import java.util.function.BiFunction;

/** Creates controllers as {@link Controllers} does. */
public final class TestControllers {

    private TestControllers() {}

    /** Returns the controller of a reconciler that needs the same runtime and replica. */
    public static <K> Controller<K> of(
            ReconcilerRuntime runtime,
            ClusterStateReplica replica,
            BiFunction<ReconcilerRuntime, ClusterStateReplica, Reconciler<K>> reconciler) {
        return runtime.newController(reconciler.apply(runtime, replica), replica);
    }

    /** Returns a controller that no change of the store wakes. */
    public static <K> Controller<K> of(ReconcilerRuntime runtime, Reconciler<K> reconciler) {
        return runtime.newController(
                reconciler,
                new ClusterStateReplica(
                        runtime.store(), ClusterState.EMPTY, Thread.ofVirtual().factory()));
    }

    /** Returns the controller of a running service that has this name. */
    public static Controller<?> named(Controllers controllers, String name) {
        return Objects.requireNonNull(controllers.byName().get(name), name);
    }
}
