package dev.holdfast.gateway.control.apiproxy;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Orders the replicas of one service round-robin, with recently failed replicas last. Thread-safe. */
final class ReplicaSelector {

    private final Supplier<List<URI>> addresses;
    private final long avoidNanos;
    private final LongSupplier nanoClock;
    private final AtomicInteger nextIndex = new AtomicInteger();
    private final Map<URI, Long> failedAt = new ConcurrentHashMap<>();

    ReplicaSelector(Supplier<List<URI>> addresses, Duration avoidFailedFor, LongSupplier nanoClock) {
        this.addresses = addresses;
        this.avoidNanos = avoidFailedFor.toNanos();
        this.nanoClock = nanoClock;
    }

    /** Returns all replicas in the order in which a new request should try them. */
    List<URI> nextAttemptOrder() {
        List<URI> order = new ArrayList<>(addresses.get());
        failedAt.keySet().retainAll(order);
        if (order.size() > 1) {
            Collections.rotate(order, -Math.floorMod(nextIndex.getAndIncrement(), order.size()));
            order.sort((one, other) -> Boolean.compare(hasFailedRecently(one), hasFailedRecently(other)));
        }
        return order;
    }

    void recordFailure(URI replica) {
        failedAt.put(replica, nanoClock.getAsLong());
    }

    void recordResponse(URI replica) {
        failedAt.remove(replica);
    }

    private boolean hasFailedRecently(URI replica) {
        Long at = failedAt.get(replica);
        return at != null && nanoClock.getAsLong() - at < avoidNanos;
    }
}
