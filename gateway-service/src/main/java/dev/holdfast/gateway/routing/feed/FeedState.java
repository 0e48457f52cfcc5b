package dev.holdfast.gateway.routing.feed;

import dev.holdfast.api.feed.FeedCluster;
import dev.holdfast.api.feed.RoutingState;
import dev.holdfast.api.feed.RoutingUpdate;
import dev.holdfast.model.id.ClusterId;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/** Tracks the state of each control replica that is being followed, and decides which to route by. Not thread-safe. */
final class FeedState {

    /** The complete state after the last update from one replica. */
    record Position(String stream, RoutingState state) {

        /** The position from which a poll receives a snapshot. */
        static final Position START = new Position("", RoutingState.EMPTY);
    }

    /** How long the sources have to confirm the applied state before a single source can roll it back. */
    static final Duration ROLLBACK_GRACE = Duration.ofSeconds(5);

    private final Map<URI, Position> positions = new HashMap<>();
    private final LongSupplier nanoClock;
    private RoutingState applied;

    /** When a source was first behind the applied state; empty if a source has confirmed that state since. */
    private OptionalLong disputedAtNanos = OptionalLong.empty();

    FeedState(RoutingState initial, LongSupplier nanoClock) {
        this.applied = initial;
        this.nanoClock = nanoClock;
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
    Optional<RoutingState> accept(URI source, RoutingUpdate update, RoutingState appliedAtPoll) {
        RoutingState previous = position(source).state();
        RoutingState received = merge(update.snapshot() ? RoutingState.EMPTY : previous, update);
        boolean followedEmptyStore = ignoresEmptyStore();
        positions.put(source, new Position(update.stream(), received));
        // Only a delta proves that everything was deleted. Otherwise the store was lost, and an import will follow.
        if (isEmpty(received)
                && (update.snapshot() || isEmpty(previous))
                && !applied.clusters().isEmpty()) {
            return Optional.empty();
        }
        if (followedEmptyStore && !update.snapshot()) {
            return apply(received);
        }
        if (received.revision().isAfter(applied.revision())) {
            return apply(received);
        }
        if (received.equals(applied)) {
            disputedAtNanos = OptionalLong.empty();
            return Optional.empty();
        }
        if (!applied.equals(appliedAtPoll)) {
            return Optional.empty();
        }
        // The replica is lagging, or the store was rolled back. Only a snapshot is checked against the store.
        long now = nanoClock.getAsLong();
        long disputedAt = disputedAtNanos.orElse(now);
        disputedAtNanos = OptionalLong.of(disputedAt);
        boolean graceExpired = now - disputedAt >= ROLLBACK_GRACE.toNanos();
        if (update.snapshot() && (graceExpired || positions.size() > 1) && !isContradicted(received)) {
            return apply(received);
        }
        if (received.revision().equals(applied.revision()) && isContradicted(received)) {
            // Replicas of different versions can describe one revision differently. A snapshot would not settle that.
            return Optional.empty();
        }
        // Request a snapshot, but not from a replica that lags briefly behind a busy store.
        if (!update.snapshot() && (graceExpired || received.revision().equals(previous.revision()))) {
            forget(source);
        }
        return Optional.empty();
    }

    /** Returns whether the applied routes are retained although every source has a store without declarations. */
    boolean ignoresEmptyStore() {
        return !applied.clusters().isEmpty()
                && !positions.isEmpty()
                && positions.values().stream().map(Position::state).allMatch(FeedState::isEmpty);
    }

    private static boolean isEmpty(RoutingState state) {
        return state.regions().isEmpty() && state.clusters().isEmpty();
    }

    private Optional<RoutingState> apply(RoutingState received) {
        applied = received;
        disputedAtNanos = OptionalLong.empty();
        return Optional.of(received);
    }

    /** A replica may have checked its snapshot against a former primary of the store. */
    private boolean isContradicted(RoutingState older) {
        return positions.values().stream()
                .map(Position::state)
                .anyMatch(other -> other.revision().isAfter(older.revision()) || other.equals(applied));
    }

    private RoutingState merge(RoutingState base, RoutingUpdate update) {
        Map<ClusterId, FeedCluster> clusters = new HashMap<>(base.clusters());
        clusters.keySet().removeAll(update.deleted());
        update.state().clusters().forEach((id, cluster) -> {
            // Sharing equal clusters between the sources saves memory and makes later comparisons cheap.
            FeedCluster known = applied.clusters().getOrDefault(id, cluster);
            clusters.put(id, known.equals(cluster) ? known : cluster);
        });
        return update.state().withClusters(clusters);
    }
}
