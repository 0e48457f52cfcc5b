package dev.holdfast.health.publication;

import dev.holdfast.model.health.Observer;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.platform.store.StateView;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers the observers that were not live when verdicts were decided. A heartbeat that is only late can make an
 * observer miss a vote between two heartbeats of the others, none of which shows a change of the voters. Thread-safe.
 */
final class MissedVoters {

    private final Set<ObserverId> missed = ConcurrentHashMap.newKeySet();

    /** Returns the observers on which a decision is based. */
    List<Observer> read(StateView view) {
        List<Observer> observers = view.observers();
        observers.stream()
                .filter(observer -> !observer.live())
                .map(Observer::id)
                .forEach(missed::add);
        return observers;
    }

    /** Forgets the observers that are live again, and returns whether there were any. */
    boolean removeLive(List<Observer> observers) {
        missed.retainAll(observers.stream().map(Observer::id).toList());
        return missed.removeAll(
                observers.stream().filter(Observer::live).map(Observer::id).toList());
    }
}
