package dev.holdfast.health.observer;

import dev.holdfast.model.health.Observer;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.platform.store.NodeHeartbeats;
import dev.holdfast.platform.store.NodeHeartbeats.Beat;
import dev.holdfast.platform.store.ObserverRegistry;
import dev.holdfast.platform.store.StoreUnavailableException;
import dev.holdfast.model.topology.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Notes when the store last took this observer's heartbeat: while it takes none, it takes none of nodes either. */
final class OwnHeartbeat {

    /** One is due every second. */
    private static final Duration RECENT = Duration.ofSeconds(3);

    private final ObserverRegistry registry;
    private final NodeHeartbeats nodes;
    private final LongSupplier nanoClock;
    private volatile Optional<Long> taken = Optional.empty();

    OwnHeartbeat(ObserverRegistry registry, NodeHeartbeats nodes, LongSupplier nanoClock) {
        this.registry = registry;
        this.nodes = nodes;
        this.nanoClock = nanoClock;
    }

    /** As {@link ObserverRegistry#heartbeat}. */
    List<Observer> beat(ObserverId id, String location, int declaredObservers) {
        List<Observer> observers = registry.heartbeat(id, location, declaredObservers);
        taken = Optional.of(nanoClock.getAsLong());
        return observers;
    }

    /** The newest heartbeats of nodes, unless the store may only tell old ones. */
    Map<NodeId, Beat> newestOfNodes() {
        if (taken.filter(at -> nanoClock.getAsLong() - at < RECENT.toNanos()).isEmpty()) {
            throw new StoreUnavailableException("the cluster-state store has taken no heartbeat lately");
        }
        return nodes.newest();
    }
}
