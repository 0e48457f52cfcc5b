package dev.holdfast.platform.write;

import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.function.Function;

/**
 * Runs the work of a change on a snapshot, without the revision lock, and stops it at its first write. This loads and
 * initializes the classes with which the work reads, validates and decides.
 */
final class ChangeWarmUp {

    private ChangeWarmUp() {}

    /** Throws whatever {@code work} throws before its first write. */
    static void run(ClusterStateStore store, Function<? super StateChange, ?> work) {
        store.read(view -> {
            try {
                var _ = work.apply(stopAtFirstWrite(view));
            } catch (WriteReached _) {
                // The rest of the work depends on its writes.
            }
            return true;
        });
    }

    private static StateChange stopAtFirstWrite(StateView view) {
        InvocationHandler handler = (_, method, arguments) -> {
            if (method.getDeclaringClass() == StateChange.class) {
                throw new WriteReached();
            }
            try {
                return method.invoke(view, arguments);
            } catch (InvocationTargetException e) {
                throw e.getTargetException();
            }
        };
        return (StateChange)
                Proxy.newProxyInstance(StateChange.class.getClassLoader(), new Class<?>[] {StateChange.class}, handler);
    }

    private static final class WriteReached extends RuntimeException {

        private static final long serialVersionUID = 1L;
    }
}
