package dev.holdfast.failover.primary;

import dev.holdfast.failover.agent.AgentClientFactory;
import dev.holdfast.failover.agent.AgentCommandDispatcher;
import dev.holdfast.failover.agent.AgentStatusPoller;
import dev.holdfast.failover.agent.PostgresDriver;
import dev.holdfast.failover.client.HookClientFactory;
import dev.holdfast.failover.consistency.ConsistencyChecker;
import dev.holdfast.failover.driver.ClusterDriver;
import dev.holdfast.failover.hook.HookDispatcher;
import dev.holdfast.failover.report.FailoverMetrics;
import dev.holdfast.failover.webhook.WebhookDriver;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.GlobalPause;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.Lease;
import dev.holdfast.platform.store.LeaseLostException;
import dev.holdfast.platform.store.Leases;
import dev.holdfast.platform.store.StaleVersionException;
import dev.holdfast.platform.store.StoreUnavailableException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Acquires cluster leases and reconciles the primaries of the clusters that this replica owns. Replicas share the
 * clusters, and each can continue from the state that another has stored. An unowned cluster is acquired immediately,
 * because its owner may have failed. A replica that owns more than its fair share releases clusters again. Not
 * thread-safe, except for {@link #owns}.
 */
public final class ClusterOwnershipReconciler {

    private static final Logger log = LoggerFactory.getLogger(ClusterOwnershipReconciler.class);

    /** A lease is renewed after a third of its duration, so two renewals can fail. */
    private static final int RENEWALS_PER_LEASE = 3;

    /** Each replica holds a lease with this prefix, which lets the replicas count each other. */
    private static final String PRESENCE_LEASE_PREFIX = "primary-reconciler ";

    private final ClusterStateStore store;
    private final Leases leases;
    private final ClusterStateReplica replica;
    private final Clients clients;
    private final PrimaryTimings timings;
    private final ReplicaContext context;
    private final Runnable wake;
    private final Map<ClusterId, OwnedCluster> owned = new ConcurrentHashMap<>();
    private final Map<ClusterId, Long> nextAcquireAt = new HashMap<>();
    private Optional<Lease> presenceLease = Optional.empty();
    private long nextRebalanceAt;

    /** A cluster that this replica owns. */
    private record OwnedCluster(PrimaryReconciler reconciler, Lease lease, long renewAt) {}

    /**
     * The state that all replicas share.
     *
     * @param replica the local cache of the store
     */
    public record SharedState(ClusterStateStore store, Leases leases, ClusterStateReplica replica) {}

    /**
     * The clients for outgoing calls.
     *
     * @param web calls hooks
     * @param executor runs each agent command and each hook call
     */
    public record Clients(AgentClientFactory agents, HookClientFactory web, Executor executor) {}

    /**
     * The identity, clock and metrics of this replica.
     *
     * @param holder its unique name as a lease holder
     * @param nanoClock monotonic clock for measuring durations
     */
    public record ReplicaContext(String holder, LongSupplier nanoClock, FailoverMetrics metrics) {}

    /**
     * Creates the reconciler.
     *
     * @param wake triggers the next reconciliation immediately
     */
    ClusterOwnershipReconciler(
            SharedState shared, Clients clients, PrimaryTimings timings, ReplicaContext context, Runnable wake) {
        this.store = shared.store();
        this.leases = shared.leases();
        this.replica = shared.replica();
        this.clients = clients;
        this.timings = timings;
        this.context = context;
        this.wake = wake;
        this.nextRebalanceAt = context.nanoClock().getAsLong();
    }

    private record StoreSnapshot(
            Instant now, Optional<ClusterPrimary.Pause> globalPause, Map<ClusterId, ClusterPrimary> primaries) {}

    /**
     * Reconciles every cluster once.
     *
     * @throws StoreUnavailableException if the store is unreachable; no action is taken in that case
     */
    void reconcile() {
        Map<ClusterId, ClusterState.ClusterSnapshot> activePassive =
                new HashMap<>(replica.state().clusters());
        activePassive
                .values()
                .removeIf(clusterSnapshot ->
                        clusterSnapshot.cluster().settings().failover().isEmpty());
        owned.entrySet().stream()
                .filter(ours -> !isStillManaged(ours.getValue(), activePassive.get(ours.getKey())))
                .map(Map.Entry::getKey)
                .toList()
                .forEach(this::releaseCluster);
        Map<ClusterId, OwnedCluster> ours = new HashMap<>();
        activePassive.forEach((cluster, clusterSnapshot) ->
                acquireOrRenew(clusterSnapshot).ifPresent(ownedCluster -> ours.put(cluster, ownedCluster)));
        boolean hasTooMany = ownsMoreThanFairShare(activePassive.size());
        if (ours.isEmpty()) {
            return;
        }
        StoreSnapshot snapshot = store.read(view -> new StoreSnapshot(
                view.now(),
                view.globalPause().map(GlobalPause::pause),
                view.primaries().stream().collect(Collectors.toMap(ClusterPrimary::cluster, Function.identity()))));
        ours.forEach((cluster, ownedCluster) -> reconcileCluster(
                ownedCluster,
                new PrimaryReconciler.ObservedState(
                        snapshot.now(),
                        snapshot.globalPause(),
                        Objects.requireNonNull(activePassive.get(cluster)),
                        Optional.ofNullable(snapshot.primaries().get(cluster)))));
        if (hasTooMany) {
            releaseOneSteadyCluster(snapshot);
        }
    }

    /** Evaluated once per renewal interval, and false in between. A single cluster cannot be shared. */
    private boolean ownsMoreThanFairShare(int clusters) {
        long now = context.nanoClock().getAsLong();
        if (clusters < 2 || now - nextRebalanceAt < 0) {
            return false;
        }
        nextRebalanceAt = now + renewalInterval().toNanos();
        // It expires before the cluster leases, so a replica that takes over no longer counts the failed one.
        presenceLease = leases.acquire(
                PRESENCE_LEASE_PREFIX + context.holder(),
                context.holder(),
                timings.leaseTimeToLive().dividedBy(2));
        int replicas = Math.max(1, leases.countHeld(PRESENCE_LEASE_PREFIX));
        return owned.size() > Math.ceilDiv(clusters, replicas);
    }

    /** Releases only a steady cluster, because it is unmanaged for about one tick until another replica acquires it. */
    private void releaseOneSteadyCluster(StoreSnapshot snapshot) {
        owned.keySet().stream()
                .filter(cluster -> Optional.ofNullable(snapshot.primaries().get(cluster))
                        .filter(requirePrimary -> requirePrimary.record().phase() == FailoverPhase.STEADY)
                        .isPresent())
                .findAny()
                .ifPresent(cluster -> {
                    log.info("Releasing cluster {} to a replica that owns fewer clusters", cluster);
                    releaseCluster(cluster);
                    nextAcquireAt.put(cluster, nextRebalanceAt);
                });
    }

    private Duration renewalInterval() {
        return timings.leaseTimeToLive().dividedBy(RENEWALS_PER_LEASE);
    }

    private void reconcileCluster(OwnedCluster ours, PrimaryReconciler.ObservedState observedState) {
        ClusterId cluster = observedState.clusterSnapshot().cluster().id();
        try {
            ours.reconciler().reconcile(observedState, ours.lease());
        } catch (StaleVersionException | LeaseLostException e) {
            log.info("Lost ownership of cluster {}: {}", cluster, e.getMessage());
            stopReconciler(cluster);
        } catch (StoreUnavailableException e) {
            throw e;
        } catch (RuntimeException e) {
            // A violated invariant stops only this cluster. Another replica may be able to manage it.
            log.error("Failed to reconcile the primary of cluster {}; releasing it temporarily", cluster, e);
            releaseCluster(cluster);
            nextAcquireAt.put(
                    cluster,
                    context.nanoClock().getAsLong() + timings.leaseTimeToLive().toNanos());
        }
    }

    /** Returns false for a cluster that was deleted, or recreated as a different kind. */
    private static boolean isStillManaged(OwnedCluster ours, ClusterState.@Nullable ClusterSnapshot clusterSnapshot) {
        return clusterSnapshot != null
                && ours.reconciler().supports(clusterSnapshot.cluster().settings());
    }

    private Optional<OwnedCluster> acquireOrRenew(ClusterState.ClusterSnapshot clusterSnapshot) {
        ClusterId cluster = clusterSnapshot.cluster().id();
        long now = context.nanoClock().getAsLong();
        OwnedCluster ours = owned.get(cluster);
        if (ours != null && now - ours.renewAt() < 0) {
            return Optional.of(ours);
        }
        if (ours == null && now - nextAcquireAt.getOrDefault(cluster, now) < 0) {
            return Optional.empty();
        }
        Optional<Lease> granted = leases.acquire("primary-" + cluster, context.holder(), timings.leaseTimeToLive());
        if (granted.isEmpty()) {
            stopReconciler(cluster);
            nextAcquireAt.put(cluster, now + timings.tickInterval().toNanos());
            return Optional.empty();
        }
        long renewAt = now + renewalInterval().toNanos();
        OwnedCluster renewed = new OwnedCluster(
                ours == null ? createReconciler(clusterSnapshot) : ours.reconciler(), granted.get(), renewAt);
        owned.put(cluster, renewed);
        return Optional.of(renewed);
    }

    private PrimaryReconciler createReconciler(ClusterState.ClusterSnapshot clusterSnapshot) {
        ClusterId cluster = clusterSnapshot.cluster().id();
        log.info("Acquired ownership of cluster {}", cluster);
        return new PrimaryReconciler(
                cluster,
                store,
                createDriver(clusterSnapshot.cluster()),
                new PrimaryReconciler.BackgroundTasks(
                        new HookDispatcher(cluster, clients.web(), clients.executor(), context.nanoClock(), wake),
                        new ConsistencyChecker(
                                cluster,
                                clients.agents(),
                                clients.executor(),
                                ConsistencyChecker.RETRY_INTERVAL,
                                wake)),
                context.metrics());
    }

    /** Returns whether this replica holds the cluster's lease. Thread-safe. */
    boolean owns(ClusterId cluster) {
        return owned.containsKey(cluster);
    }

    private ClusterDriver createDriver(Cluster cluster) {
        if (cluster.settings().webhook().isPresent()) {
            return new WebhookDriver(
                    cluster.id(), clients.web(), clients.executor(), context.nanoClock(), (action, succeeded) -> {
                        context.metrics().recordWebhookCall(cluster.id(), action.name(), succeeded);
                        wake.run();
                    });
        }
        AgentStatusPoller poller = new AgentStatusPoller(
                cluster.id(), clients.agents(), timings.pollInterval(), context.nanoClock(), wake);
        return new PostgresDriver(
                poller,
                new AgentCommandDispatcher(
                        cluster.id(), clients.agents(), poller, clients.executor(), context.nanoClock()));
    }

    /** Releases all leases so that another replica can take over immediately. */
    void releaseAll() {
        owned.values().forEach(ours -> ours.reconciler().close());
        owned.values().forEach(ours -> leases.release(ours.lease()));
        owned.clear();
        presenceLease.ifPresent(leases::release);
    }

    private void releaseCluster(ClusterId cluster) {
        Optional.ofNullable(stopReconciler(cluster)).ifPresent(ours -> leases.release(ours.lease()));
    }

    private @Nullable OwnedCluster stopReconciler(ClusterId cluster) {
        OwnedCluster ours = owned.remove(cluster);
        if (ours != null) {
            ours.reconciler().close();
        }
        return ours;
    }
}
