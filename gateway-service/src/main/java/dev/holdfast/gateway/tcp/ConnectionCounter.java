package dev.holdfast.gateway.tcp;

import java.util.concurrent.atomic.AtomicInteger;

/** Counts the client connections of one cluster, over all of its listeners. */
final class ConnectionCounter {

    private final AtomicInteger count = new AtomicInteger();

    /** Counts a connection if there are fewer than {@code limit}. On success, the caller must {@link #release} it. */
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
