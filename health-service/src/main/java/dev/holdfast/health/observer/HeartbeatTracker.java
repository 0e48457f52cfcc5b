package dev.holdfast.health.observer;

import dev.holdfast.model.health.Observer;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.platform.store.NodeHeartbeats;
import dev.holdfast.platform.store.NodeHeartbeats.Heartbeat;
import dev.holdfast.platform.store.ObserverRegistry;
import dev.holdfast.platform.store.StoreUnavailableException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.springframework.stereotype.Component;

/**
 * Tracks when the store last accepted this observer's heartbeat. A store that accepts none cannot accept node
 * heartbeats either.
 */
@Component
final class HeartbeatTracker {

    /** The observer sends one heartbeat per second. */
    private static final Duration MAX_AGE = Duration.ofSeconds(3);

    private final ObserverRegistry registry;
    private final NodeHeartbeats nodes;
    private final LongSupplier nanoClock;
    private volatile Optional<Long> lastAcceptedAt = Optional.empty();

    HeartbeatTracker(ObserverRegistry registry, NodeHeartbeats nodes, LongSupplier nanoClock) {
        this.registry = registry;
        this.nodes = nodes;
        this.nanoClock = nanoClock;
    }

    /** Calls {@link ObserverRegistry#heartbeat} and records the time of success. */
    List<Observer> sendHeartbeat(ObserverId id, String location, int declaredObservers) {
        List<Observer> observers = registry.heartbeat(id, location, declaredObservers);
        lastAcceptedAt = Optional.of(nanoClock.getAsLong());
        return observers;
    }

    /** Returns the latest node heartbeats. Throws if the store's data may be stale. */
    Map<NodeId, Heartbeat> latestNodeHeartbeats() {
        if (lastAcceptedAt
                .filter(at -> nanoClock.getAsLong() - at < MAX_AGE.toNanos())
                .isEmpty()) {
            throw new StoreUnavailableException(
                    "the cluster-state store has not accepted an observer heartbeat in the last " + MAX_AGE.toSeconds()
                            + " s");
        }
        return nodes.latest();
    }
}
