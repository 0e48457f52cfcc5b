package dev.holdfast.failover.primary;

import dev.holdfast.platform.store.StoreUnavailableException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;

/** Simulates a store restart. All calls fail for a while, including calls whose transaction has just committed. */
final class SimulatedStoreRestart {

    private static final Duration DURATION = Duration.ofMillis(300);

    private volatile long end = System.nanoTime();

    void begin() {
        end = System.nanoTime() + DURATION.toNanos();
    }

    /** Returns a proxy of the store that fails during the restart. */
    <T> T wrap(Class<T> type, T store) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    requireAvailable();
                    try {
                        Object result = method.invoke(store, arguments);
                        requireAvailable();
                        return result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }

    private void requireAvailable() {
        if (System.nanoTime() - end < 0) {
            throw new StoreUnavailableException("the store is restarting", new SQLTransientConnectionException());
        }
    }
}
