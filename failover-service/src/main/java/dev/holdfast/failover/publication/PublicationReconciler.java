package dev.holdfast.failover.publication;

import dev.holdfast.failover.publication.decision.DesiredEndpoints;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Redundancy;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.Reconciler;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.store.ClusterStateReplica;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Runs an {@link EndpointPublisher} for each provider of each cluster. One replica publishes all clusters. */
public final class PublicationReconciler implements Reconciler<PublicationReconciler.Key> {

    /** A provider that hangs occupies one worker until its request times out. */
    private static final int WORKERS = 4;

    /** Short enough for records with a TTL of one second. */
    private static final Duration ROTATION_INTERVAL = Duration.ofSeconds(1);

    private final ClusterStateReplica replica;
    private final EndpointProviders providers;
    private final InstantSource clock;
    private final EndpointPublisher.Context context;
    private final Duration interval;
    private final Map<Key, EndpointPublisher> publishers = new ConcurrentHashMap<>();

    /** Identifies the publication of one cluster to one provider. */
    public record Key(ClusterId cluster, String provider) {}

    private PublicationReconciler(
            ClusterStateReplica replica,
            EndpointProviders providers,
            InstantSource clock,
            EndpointPublisher.Context context) {
        this.replica = replica;
        this.providers = providers;
        this.clock = clock;
        this.context = context;
        this.interval =
                Collections.min(List.of(ROTATION_INTERVAL, context.timings().resyncInterval()));
    }

    /**
     * Returns the controller of publications, which is not started yet. Stopping it leaves the published endpoints
     * unchanged.
     *
     * @param clock drives the rotation of regions with lower weights
     */
    public static Controller<Key> controller(
            ReconcilerRuntime runtime,
            ClusterStateReplica replica,
            EndpointProviders providers,
            PublicationTimings timings,
            InstantSource clock) {
        PublicationReconciler reconciler = new PublicationReconciler(
                replica,
                providers,
                clock,
                new EndpointPublisher.Context(
                        runtime.store(), timings, runtime.nanoClock(), new PublicationMetrics(runtime.meters())));
        Controller<Key> controller = runtime.newController(
                new ControllerOptions(
                        "publication", WORKERS, timings.leaseDuration(), timings.retryDelay(), timings.maxRetryDelay()),
                reconciler);
        replica.onClusterChange(cluster -> {
            controller.refreshKeys();
            reconciler.publishers.keySet().stream()
                    .filter(key -> key.cluster().equals(cluster))
                    .forEach(controller::wake);
        });
        return controller;
    }

    /** A publication that is no longer declared remains a key until this replica has withdrawn it. */
    @Override
    public Set<Key> keys() {
        Set<Key> keys = new HashSet<>();
        replica.state()
                .clusters()
                .forEach((cluster, snapshot) ->
                        providers.of(snapshot).forEach(provider -> keys.add(new Key(cluster, provider.name()))));
        keys.addAll(publishers.keySet());
        return keys;
    }

    @Override
    public Optional<String> leaseName(Key key) {
        return Optional.of("publication");
    }

    @Override
    public Duration reconcile(Key key, ReconcileContext call) {
        ClusterState state = replica.state();
        ClusterState.ClusterSnapshot snapshot = state.clusters().get(key.cluster());
        Optional<EndpointProvider> declared = Optional.ofNullable(snapshot).stream()
                .flatMap(known -> providers.of(known).stream())
                .filter(provider -> provider.name().equals(key.provider()))
                .findFirst();
        EndpointPublisher publisher = publishers.get(key);
        if (snapshot != null && declared.isPresent()) {
            if (publisher == null) {
                publisher = new EndpointPublisher(key.cluster(), declared.get(), context);
                publishers.put(key, publisher);
                // A change since the state was read has not woken this key, because it had no publisher.
                call.waker().run();
            }
            publisher.declare(declared.get(), desiredEndpoints(state, snapshot));
        } else if (publisher != null) {
            publisher.undeclare(state.revision());
        } else {
            return interval;
        }
        if (!publisher.publish(call.failureCount())) {
            return call.backOff();
        }
        if (publisher.isFinished()) {
            release(key);
        }
        return interval;
    }

    @Override
    public void release(Key key) {
        Optional.ofNullable(publishers.remove(key)).ifPresent(EndpointPublisher::close);
    }

    private Optional<DesiredEndpoints> desiredEndpoints(
            ClusterState state, ClusterState.ClusterSnapshot clusterSnapshot) {
        return clusterSnapshot.cluster().settings().redundancy() == Redundancy.ACTIVE_PASSIVE
                ? DesiredEndpoints.of(clusterSnapshot, state.revision())
                : DesiredEndpoints.ofNodes(
                        clusterSnapshot, state.revision(), state.off().shares(), clock.instant());
    }
}
