package dev.holdfast.health.verdict;

import dev.holdfast.model.health.Observer;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.id.NodeId;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Assigns three observers to check and vote on each node, from as many locations as possible. It uses rendezvous
 * hashing, so every replica computes the same assignment, and adding or removing an observer moves only that observer's
 * nodes.
 */
public final class ObserverAssignment {

    /** Two observers can still agree when one is lost. */
    static final int SIZE = 3;

    private ObserverAssignment() {}

    /** Returns the observers assigned to the node, which is all of them if there are at most three. */
    static Set<ObserverId> of(NodeId node, Collection<Observer> observers) {
        if (observers.size() <= SIZE) {
            return observers.stream().map(Observer::id).collect(Collectors.toUnmodifiableSet());
        }
        List<Observer> ranked = observers.stream()
                .sorted(Comparator.comparingLong((Observer observer) -> score(node, observer.id()))
                        .thenComparing(observer -> observer.id().value()))
                .toList();
        Set<String> locations = new HashSet<>();
        Set<ObserverId> assigned = ranked.stream()
                .filter(observer -> locations.add(observer.location()))
                .limit(SIZE)
                .map(Observer::id)
                .collect(Collectors.toSet());
        ranked.stream()
                .map(Observer::id)
                .takeWhile(id -> assigned.size() < SIZE)
                .forEach(assigned::add);
        return Set.copyOf(assigned);
    }

    /**
     * Returns which nodes this observer must check. An isolated observer keeps checking its usual nodes to detect when
     * it can rejoin, while other observers also check them.
     */
    public static Predicate<NodeId> assignedTo(ObserverId self, List<Observer> observers) {
        List<Observer> active = observers.stream()
                .filter(observer -> observer.canVote() || observer.id().equals(self))
                .toList();
        return active.size() <= SIZE ? node -> true : node -> of(node, active).contains(self);
    }

    private static long score(NodeId node, ObserverId observer) {
        long seed = ((long) node.value().hashCode() << Integer.SIZE)
                ^ Integer.toUnsignedLong(observer.value().hashCode());
        return new SplittableRandom(seed).nextLong();
    }
}
