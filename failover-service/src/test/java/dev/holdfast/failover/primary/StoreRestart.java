package dev.holdfast.failover.primary;

import dev.holdfast.platform.store.StoreUnavailableException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;

/** A restart of the store: for a while nobody gets an answer, also not to what was committed just before. */
final class StoreRestart {

    private static final Duration LENGTH = Duration.ofMillis(300);

    private volatile long end = System.nanoTime();

    void begin() {
        end = System.nanoTime() + LENGTH.toNanos();
    }

    /** The store as its users see it. */
    <T> T of(Class<T> type, T store) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    requireAnswer();
                    try {
                        Object result = method.invoke(store, arguments);
                        requireAnswer();
                        return result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }

    private void requireAnswer() {
        if (System.nanoTime() - end < 0) {
            throw new StoreUnavailableException("the store is restarted", new SQLTransientConnectionException());
        }
    }
}
