package dev.holdfast.gateway.tcp;

import java.util.concurrent.atomic.AtomicInteger;

/** Counts the client connections of one cluster, over all of its listeners. */
final class ConnectionCounter {

    private final AtomicInteger count = new AtomicInteger();

    /**
     * Counts a connection if there are fewer than {@code limit}. After a result of true, the caller must call
     * {@link #release}.
     */
    boolean tryAcquire(int limit) {
        if (count.incrementAndGet() <= limit) {
            return true;
        }
        count.decrementAndGet();
        return false;
    }

    void release() {
        count.decrementAndGet();
    }
}
