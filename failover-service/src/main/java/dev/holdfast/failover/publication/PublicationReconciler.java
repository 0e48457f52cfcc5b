package dev.holdfast.failover.publication;

import dev.holdfast.failover.publication.plan.DesiredEndpoints;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.Redundancy;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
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

/** Runs one publisher for each provider of each cluster, and passes it the desired state from the store. */
public final class PublicationReconciler implements AutoCloseable {

    private final EndpointProviders providers;
    private final EndpointPublisher.Context context;
    private final InstantSource clock;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Map<PublisherKey, EndpointPublisher> publishers = new HashMap<>();
    private boolean closed;

    /** Identifies the publisher of one cluster and provider. */
    private record PublisherKey(ClusterId cluster, String provider) {}

    /**
     * The state shared by all replicas.
     *
     * @param replica the local copy of the cluster state
     * @param ownsCluster whether this replica owns a cluster; must be thread-safe
     */
    public record SharedState(ClusterStateStore store, ClusterStateReplica replica, Predicate<ClusterId> ownsCluster) {}

    /** Short enough for records with a TTL of one second. */
    private static final Duration ROTATION_INTERVAL = Duration.ofSeconds(1);

    /**
     * Starts publishing.
     *
     * @param clock drives the rotation of regions with lower weights
     */
    public PublicationReconciler(
            SharedState state,
            EndpointProviders providers,
            PublicationTimings timings,
            InstantSource clock,
            LongSupplier nanoClock,
            PublicationMetrics metrics) {
        this.providers = providers;
        this.clock = clock;
        this.context = new EndpointPublisher.Context(state.store(), state.ownsCluster(), timings, nanoClock, metrics);
        state.replica().onChange(this::reconcile);
        reconcile(state.replica().state());
        Thread.ofVirtual().name("region-rotation").start(() -> rotate(state.replica()));
    }

    private void rotate(ClusterStateReplica replica) {
        try {
            while (!closing.await(ROTATION_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                reconcile(replica.state());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void reconcile(ClusterState state) {
        if (closed) {
            return;
        }
        Set<PublisherKey> declared = new HashSet<>();
        state.clusters().forEach((cluster, clusterSnapshot) -> {
            List<EndpointProvider> declaredProviders = providers.of(clusterSnapshot);
            Optional<DesiredEndpoints> endpoints =
                    declaredProviders.isEmpty() ? Optional.empty() : endpoints(state, clusterSnapshot);
            for (EndpointProvider provider : declaredProviders) {
                PublisherKey key = new PublisherKey(cluster, provider.name());
                declared.add(key);
                EndpointPublisher.Assignment desired =
                        new EndpointPublisher.Assignment(provider, Optional.empty(), endpoints);
                EndpointPublisher existing = publishers.get(key);
                if (existing == null || !existing.update(desired)) {
                    publishers.put(key, new EndpointPublisher(cluster, desired, context));
                }
            }
        });
        publishers
                .entrySet()
                .removeIf(entry ->
                        !declared.contains(entry.getKey()) && !entry.getValue().requestWithdrawal(state.revision()));
    }

    private Optional<DesiredEndpoints> endpoints(ClusterState state, ClusterState.ClusterSnapshot clusterSnapshot) {
        return clusterSnapshot.cluster().settings().redundancy() == Redundancy.ACTIVE_PASSIVE
                ? DesiredEndpoints.of(clusterSnapshot, state.revision())
                : DesiredEndpoints.ofNodes(
                        clusterSnapshot, state.revision(), state.off().shares(), clock.instant());
    }

    /** Stops all publishers and leaves the published endpoints unchanged. */
    @Override
    public synchronized void close() {
        closed = true;
        closing.countDown();
        publishers.values().forEach(EndpointPublisher::close);
    }
}
