package dev.holdfast.health.verdict;

import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.health.NodeOpinion;
import dev.holdfast.model.health.Observer;
import dev.holdfast.model.id.NodeId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * All inputs to a node's verdict, from one consistent view of the store.
 *
 * @param now the time on the store's clock
 * @param observers all observers in the store, including dead ones
 * @param opinions all opinions on this node, including those of dead observers
 * @param current the current verdict; empty if there has never been one
 */
public record VerdictSnapshot(
        NodeId node, Instant now, List<Observer> observers, List<NodeOpinion> opinions, Optional<NodeHealth> current) {

    public VerdictSnapshot {
        observers = List.copyOf(observers);
        opinions = List.copyOf(opinions);
    }
}
