package dev.holdfast.platform.store;

import dev.holdfast.model.health.Observer;
import dev.holdfast.model.health.ObserverId;
import java.util.List;

/** Tracks the liveness of observers. A heartbeat is cheap: it creates no revision and does not wait for changes. */
public interface ObserverRegistry {

    /**
     * Registers the observer or renews its heartbeat.
     *
     * @return the current state of all observers
     * @throws StoreUnavailableException if the store is unavailable
     */
    List<Observer> heartbeat(ObserverId id, String location, int declaredObservers);
}
