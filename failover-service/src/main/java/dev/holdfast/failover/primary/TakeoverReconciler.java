package dev.holdfast.failover.primary;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.policy.Site;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.Reconciler;
import dev.holdfast.platform.store.ClusterStateReplica;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Observes the clusters whose primary is in a site that may be lost, because their controller and the store may be lost
 * with it. When the store is available again, this replica has the evidence for their failover. Thread-safe. See ADR 82.
 */
public final class TakeoverReconciler implements Reconciler<ClusterId> {

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    private final PrimaryReconciler primaries;
    private final ClusterStateReplica replica;
    private final InstantSource clock;

    private volatile Optional<Controller<ClusterId>> controller = Optional.empty();
    private volatile Predicate<Site> isSuspected = _ -> false;

    public TakeoverReconciler(PrimaryReconciler primaries, ClusterStateReplica replica, InstantSource clock) {
        this.primaries = primaries;
        this.replica = replica;
        this.clock = clock;
    }

    /** Replaces the zones that may be lost. Does not block. */
    public void suspect(Predicate<Site> zones) {
        isSuspected = zones;
        controller.ifPresent(Controller::refreshKeys);
    }

    @Override
    public ControllerOptions options() {
        return new ControllerOptions("takeover", 1, RETRY_INTERVAL, RETRY_INTERVAL);
    }

    @Override
    public void watch(Controller<ClusterId> controller, ClusterStateReplica replica) {
        this.controller = Optional.of(controller);
        controller.refreshKeysOnChange(replica);
    }

    @Override
    public Set<ClusterId> keys() {
        return replica.state().clusters().values().stream()
                .filter(this::isAtRisk)
                .map(cluster -> cluster.cluster().id())
                .limit(PrimaryReconciler.FULL_RATE_CLUSTERS)
                .collect(Collectors.toSet());
    }

    private boolean isAtRisk(ClusterSnapshot cluster) {
        return cluster.cluster().spec().hasAgents()
                && PrimaryReconciler.steadyPrimary(cluster)
                        .filter(node -> isSuspected.test(Site.of(node.region(), node.zone())))
                        .isPresent();
    }

    @Override
    public Optional<String> leaseName(ClusterId cluster) {
        return Optional.empty();
    }

    @Override
    public Duration reconcile(ClusterId id, ReconcileContext context) {
        ClusterSnapshot cluster = replica.state().clusters().get(id);
        return cluster != null && isAtRisk(cluster)
                ? primaries.prepareTakeover(cluster, clock.instant(), context.waker())
                : RETRY_INTERVAL;
    }

    @Override
    public void release(ClusterId cluster) {
        primaries.cancelTakeover(cluster);
    }
}
