package dev.holdfast.failover.publication;

import dev.holdfast.failover.publication.plan.Endpoints;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.Redundancy;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** Has a publisher for each place where a cluster is to be published, and tells it what the store says. */
public final class PublicationLoop implements AutoCloseable {

    private final PublicationPlaces places;
    private final Publisher.Shared shared;
    private final InstantSource clock;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Map<Post, Publisher> publishers = new HashMap<>();
    private boolean closed;

    /** One cluster at one place. */
    private record Post(ClusterId cluster, String place) {}

    /**
     * What the replicas share.
     *
     * @param replica follows the store
     * @param keptHere whether this replica keeps a cluster; asked by many threads
     */
    public record SharedState(ClusterStateStore store, ClusterStateReplica replica, Predicate<ClusterId> keptHere) {}

    /** Soon enough for records that live for a second. */
    private static final Duration TURN = Duration.ofSeconds(1);

    /** @param clock by which regions with less weight are left out for some time */
    public PublicationLoop(
            SharedState state,
            PublicationPlaces places,
            PublicationTimings timings,
            InstantSource clock,
            LongSupplier nanoClock,
            PublicationMetrics metrics) {
        this.places = places;
        this.clock = clock;
        this.shared = new Publisher.Shared(state.store(), state.keptHere(), timings, nanoClock, metrics);
        state.replica().onChange(this::follow);
        follow(state.replica().state());
        Thread.ofVirtual().name("region-rotation").start(() -> rotate(state.replica()));
    }

    private void rotate(ClusterStateReplica replica) {
        try {
            while (!closing.await(TURN.toMillis(), TimeUnit.MILLISECONDS)) {
                follow(replica.state());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void follow(ClusterState state) {
        if (closed) {
            return;
        }
        Set<Post> declared = new HashSet<>();
        state.clusters().forEach((cluster, members) -> {
            List<PublicationPlace> declaredPlaces = places.of(members);
            Optional<Endpoints> endpoints = declaredPlaces.isEmpty() ? Optional.empty() : endpoints(state, members);
            for (PublicationPlace place : declaredPlaces) {
                Post post = new Post(cluster, place.name());
                declared.add(post);
                Publisher.Assignment wanted = new Publisher.Assignment(place, Optional.empty(), endpoints);
                Publisher known = publishers.get(post);
                if (known == null || !known.follow(wanted)) {
                    publishers.put(post, new Publisher(cluster, wanted, shared));
                }
            }
        });
        publishers
                .entrySet()
                .removeIf(entry ->
                        !declared.contains(entry.getKey()) && !entry.getValue().leave(state.revision()));
    }

    private Optional<Endpoints> endpoints(ClusterState state, ClusterState.Members members) {
        return members.cluster().settings().redundancy() == Redundancy.ACTIVE_PASSIVE
                ? Endpoints.of(members, state.revision())
                : Endpoints.ofNodes(members, state.revision(), state.off().shares(), clock.instant());
    }

    /** Ends all publishers and leaves what is published as it is. */
    @Override
    public synchronized void close() {
        closed = true;
        closing.countDown();
        publishers.values().forEach(Publisher::close);
    }
}
