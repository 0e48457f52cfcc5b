package dev.holdfast.failover.publication;

import dev.holdfast.failover.publication.decision.DesiredEndpoints;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.state.ClusterState;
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
import org.springframework.stereotype.Component;

/** Runs an {@link EndpointPublisher} for each provider of each cluster. One replica publishes all clusters. */
@Component
public final class PublicationReconciler implements Reconciler<PublicationReconciler.Key> {

    /** Short enough for records with a TTL of one second. */
    private static final Duration ROTATION_INTERVAL = Duration.ofSeconds(1);

    private final ClusterStateReplica replica;
    private final EndpointProviders providers;
    private final InstantSource clock;
    private final EndpointPublisher.Context context;
    private final Duration interval;
    private final Map<Key, EndpointPublisher> publishers = new ConcurrentHashMap<>();

    /** Kept on every replica, so that the next holder of the lease can complete a pending withdrawal. */
    private final Map<Key, Declaration> declarations = new ConcurrentHashMap<>();

    /**
     * The last known declaration of a publication.
     *
     * @param removedAt the first known revision without the publication; empty while it is declared
     */
    private record Declaration(EndpointProvider provider, Optional<Revision> removedAt) {}

    /** Identifies the publication of one cluster to one provider. */
    public record Key(ClusterId cluster, String provider) {}

    public PublicationReconciler(
            ReconcilerRuntime runtime,
            ClusterStateReplica replica,
            EndpointProviders providers,
            PublicationTimings timings,
            InstantSource clock) {
        this.replica = replica;
        this.providers = providers;
        this.clock = clock;
        this.context = new EndpointPublisher.Context(
                runtime.store(), timings, runtime.nanoClock(), new PublicationMetrics(runtime.meters()));
        this.interval =
                Collections.min(List.of(ROTATION_INTERVAL, context.timings().resyncInterval()));
    }

    @Override
    public ControllerOptions options() {
        PublicationTimings timings = context.timings();
        return new ControllerOptions(
                "publication",
                ControllerOptions.WORKER_PER_KEY,
                timings.leaseDuration(),
                timings.retryDelay(),
                timings.maxRetryDelay());
    }

    @Override
    public void watch(Controller<Key> controller, ClusterStateReplica replica) {
        controller.refreshKeysOnChange(replica);
        replica.onClusterChange(cluster -> {
            controller.refreshKeys();
            publishers.keySet().stream()
                    .filter(key -> key.cluster().equals(cluster))
                    .forEach(controller::wake);
        });
    }

    /** A publication that is no longer declared remains a key until this replica has verified its withdrawal. */
    @Override
    public Set<Key> keys() {
        ClusterState state = replica.state();
        Set<Key> keys = new HashSet<>();
        state.clusters().forEach((cluster, snapshot) -> {
            for (EndpointProvider provider : providers.of(snapshot)) {
                Key key = new Key(cluster, provider.name());
                keys.add(key);
                declarations.put(key, new Declaration(provider, Optional.empty()));
            }
        });
        declarations.replaceAll(
                (key, last) -> keys.contains(key) || last.removedAt().isPresent()
                        ? last
                        : new Declaration(last.provider(), Optional.of(state.revision())));
        keys.addAll(declarations.keySet());
        keys.addAll(publishers.keySet());
        return keys;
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
            Declaration last = declarations.get(key);
            if (last == null || last.removedAt().isEmpty()) {
                return interval;
            }
            // If an earlier holder of the lease has withdrawn the endpoints, their names may be in use again.
            if (new PublicationJournal(context.store(), key.cluster()).isWithdrawn(last.provider())) {
                declarations.remove(key);
                return interval;
            }
            publisher = new EndpointPublisher(key.cluster(), last.provider(), context);
            publishers.put(key, publisher);
            publisher.undeclare(last.removedAt().get());
        }
        if (!publisher.publish(call.failureCount())) {
            return call.backOff();
        }
        if (publisher.isFinished()) {
            declarations.remove(key);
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
        return clusterSnapshot.cluster().spec().hasPrimary()
                ? DesiredEndpoints.of(clusterSnapshot, state.revision())
                : DesiredEndpoints.ofNodes(
                        clusterSnapshot, state.revision(), state.off().shares(), clock.instant());
    }
}
