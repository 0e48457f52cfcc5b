package dev.holdfast.gateway.feed;

import dev.holdfast.api.RoutingUpdate;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Tracks the state of each control replica that is being followed, and decides which to route by. Not thread-safe. */
final class FeedState {

    /** The complete state after the last update from one replica. */
    record Position(String stream, ClusterState state) {

        /** The position from which a poll receives a snapshot. */
        static final Position START = new Position("", ClusterState.EMPTY);
    }

    private final Map<URI, Position> positions = new HashMap<>();
    private ClusterState applied;

    FeedState(ClusterState initial) {
        this.applied = initial;
    }

    Position position(URI source) {
        return positions.getOrDefault(source, Position.START);
    }

    void forget(URI source) {
        positions.remove(source);
    }

    /**
     * Records an update and returns the new state to route by, if there is one.
     *
     * @param appliedAtPoll the state that the gateway routed by when it sent the poll
     */
    Optional<ClusterState> accept(URI source, RoutingUpdate update, ClusterState appliedAtPoll) {
        ClusterState previous = position(source).state();
        ClusterState received = merge(update.snapshot() ? ClusterState.EMPTY : previous, update);
        positions.put(source, new Position(update.stream(), received));
        if (received.revision().isAfter(applied.revision())) {
            applied = received;
            return Optional.of(received);
        }
        if (received.equals(applied) || !applied.equals(appliedAtPoll)) {
            return Optional.empty();
        }
        // The replica is lagging, or the store was rolled back. Only a snapshot is checked against the store.
        if (update.snapshot() && !isContradicted(received)) {
            applied = received;
            return Optional.of(received);
        }
        if (!update.snapshot() && received.revision().equals(previous.revision())) {
            forget(source);
        }
        return Optional.empty();
    }

    /** A replica may have checked its snapshot against a former primary of the store. */
    private boolean isContradicted(ClusterState older) {
        return positions.values().stream()
                .map(Position::state)
                .anyMatch(other -> other.revision().isAfter(older.revision()) || other.equals(applied));
    }

    private ClusterState merge(ClusterState base, RoutingUpdate update) {
        Map<ClusterId, ClusterSnapshot> clusters = new HashMap<>(base.clusters());
        clusters.keySet().removeAll(update.deleted());
        update.state().clusters().forEach((id, cluster) -> {
            // Sharing equal clusters between the sources saves memory and makes later comparisons cheap.
            ClusterSnapshot known = applied.clusters().getOrDefault(id, cluster);
            clusters.put(id, known.equals(cluster) ? known : cluster);
        });
        return update.state().withClusters(clusters);
    }
}
