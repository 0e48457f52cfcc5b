package dev.holdfast.failover.spare;

import dev.holdfast.failover.hook.HookDispatcher;
import dev.holdfast.failover.primary.ClusterOwnershipReconciler;
import dev.holdfast.failover.primary.PrimaryControlLoop;
import dev.holdfast.failover.primary.PrimaryTimings;
import dev.holdfast.failover.webhook.WebhookClient;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.replication.ClusterSpares;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.Redundancy;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.RenewingLease;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StoreUnavailableException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Activates and releases spares. Every replica reconciles every cluster without a lease: a decision depends only on the
 * store and is repeated within the transaction that stores it, so it takes effect once. Only while webhook calls are
 * pending does a single replica make them and record the results. Not thread-safe.
 */
public final class SpareReconciler implements PrimaryControlLoop.CompanionReconciler {

    private static final Logger log = LoggerFactory.getLogger(SpareReconciler.class);

    static final String SERVICE_ACTOR = "failover-service";

    private final ClusterStateStore store;
    private final ClusterOwnershipReconciler.SharedState shared;
    private final ClusterOwnershipReconciler.Clients clients;
    private final PrimaryTimings timings;
    private final ClusterOwnershipReconciler.ReplicaContext replicaContext;
    private final SpareMetrics metrics;
    private final Map<ClusterId, SpareWebhookDriver> drivers = new HashMap<>();

    public SpareReconciler(
            ClusterOwnershipReconciler.SharedState shared,
            ClusterOwnershipReconciler.Clients clients,
            PrimaryTimings timings,
            ClusterOwnershipReconciler.ReplicaContext replicaContext,
            SpareMetrics metrics) {
        this.store = shared.store();
        this.shared = shared;
        this.clients = clients;
        this.timings = timings;
        this.replicaContext = replicaContext;
        this.metrics = metrics;
    }

    private record GlobalState(Instant now, boolean paused) {}

    /**
     * Reconciles every cluster once.
     *
     * @throws StoreUnavailableException if the store is unavailable, in which case nothing is changed
     */
    @Override
    public void reconcile(Runnable wake) {
        Map<ClusterId, ClusterState.ClusterSnapshot> clusters =
                new HashMap<>(shared.replica().state().clusters());
        clusters.values().removeIf(clusterSnapshot -> !hasSpares(clusterSnapshot.cluster()));
        metrics.retainClusters(clusters.keySet());
        List.copyOf(drivers.keySet()).stream()
                .filter(cluster -> !clusters.containsKey(cluster))
                .forEach(this::closeDriver);
        if (clusters.isEmpty()) {
            return;
        }
        GlobalState globalState = store.read(
                view -> new GlobalState(view.now(), view.globalPause().isPresent()));
        clusters.forEach((cluster, clusterSnapshot) -> {
            metrics.updateShortfall(cluster, clusterSnapshot.spares());
            try {
                reconcileCluster(clusterSnapshot, globalState, wake);
            } catch (StoreUnavailableException e) {
                throw e;
            } catch (RuntimeException e) {
                // A violated invariant stops only this cluster; the others continue.
                log.error("failed to reconcile the spares of {}", cluster, e);
            }
        });
    }

    static boolean hasSpares(Cluster cluster) {
        return cluster.settings().redundancy() == Redundancy.N_PLUS_ONE;
    }

    private void reconcileCluster(
            ClusterState.ClusterSnapshot clusterSnapshot, GlobalState globalState, Runnable wake) {
        ClusterId cluster = clusterSnapshot.cluster().id();
        SpareSnapshot snapshot = SpareSnapshot.of(globalState.now(), clusterSnapshot, globalState.paused());
        if (!snapshot.hasWork()) {
            closeDriver(cluster);
        } else {
            drivers.computeIfAbsent(cluster, id -> newDriver(id, wake)).tick(clusterSnapshot, snapshot);
        }
        if (SpareDecider.decide(withResponses(snapshot)).hasChanges()) {
            store.<List<SpareDecision.Event>>change(change -> change.clusterSnapshot(cluster)
                            .filter(current -> hasSpares(current.cluster()))
                            .map(current -> decideAndStore(change, current))
                            .orElse(List.of()))
                    .forEach(event -> metrics.recordDecision(cluster, event));
        }
    }

    private SpareSnapshot withResponses(SpareSnapshot snapshot) {
        return Optional.ofNullable(drivers.get(snapshot.stored().cluster()))
                .map(driver -> snapshot.withResponses(driver.responses(snapshot)))
                .orElse(snapshot);
    }

    private SpareWebhookDriver newDriver(ClusterId cluster, Runnable wake) {
        WebhookClient client = new WebhookClient(
                cluster, clients.web(), clients.executor(), replicaContext.nanoClock(), (action, done) -> {
                    replicaContext.metrics().recordWebhookCall(cluster, action.name(), done);
                    wake.run();
                });
        return new SpareWebhookDriver(
                cluster,
                store,
                new RenewingLease(
                        shared.leases(),
                        "spares-" + cluster,
                        replicaContext.holder(),
                        timings.leaseTimeToLive(),
                        replicaContext.nanoClock()),
                new SpareWebhookDriver.Clients(
                        client,
                        new HookDispatcher(
                                cluster, clients.web(), clients.executor(), replicaContext.nanoClock(), wake)),
                replicaContext.metrics());
    }

    private void closeDriver(ClusterId cluster) {
        Optional.ofNullable(drivers.remove(cluster)).ifPresent(SpareWebhookDriver::close);
    }

    /** Leaves work in progress to the other replicas. */
    @Override
    public void close() {
        List.copyOf(drivers.keySet()).forEach(this::closeDriver);
    }

    private List<SpareDecision.Event> decideAndStore(StateChange change, ClusterState.ClusterSnapshot clusterSnapshot) {
        ClusterId cluster = clusterSnapshot.cluster().id();
        SpareSnapshot snapshot = withResponses(SpareSnapshot.of(
                change.now(), clusterSnapshot, change.globalPause().isPresent()));
        SpareDecision decision = SpareDecider.decide(snapshot);
        for (SpareDecision.Event event : decision.events()) {
            log.info("{}: {} ({})", cluster, event.message(), event.type());
            JournalEntry entry = JournalEntry.of(event.type(), SERVICE_ACTOR, event.message())
                    .about(cluster)
                    .with(evidence(event, snapshot, decision.next()));
            change.record(event.node().map(node -> entry.about(cluster, node)).orElse(entry));
        }
        if (decision.hasChanges()) {
            change.put(decision.next());
        }
        return decision.events();
    }

    private static Map<String, Object> evidence(SpareDecision.Event event, SpareSnapshot snapshot, ClusterSpares next) {
        Map<String, Object> evidence = new HashMap<>();
        evidence.putAll(event.evidence());
        evidence.put("epoch", next.epoch());
        evidence.put("required", snapshot.required());
        evidence.put("shortfall", next.shortfall());
        evidence.put(
                "active",
                next.active().stream()
                        .map(activation -> activation.spare().value())
                        .toList());
        snapshot.members()
                .forEach(member -> evidence.put(
                        "node." + member.id(),
                        member.state()
                                + (member.spare() ? " SPARE" : "")
                                + member.healthySince()
                                        .map(since -> ", healthy since " + since)
                                        .orElse("")));
        return evidence;
    }

    /** Returns a snapshot of the cluster's spares, or empty if it is not an N+1 cluster. */
    static Optional<SpareSnapshot> snapshot(
            ClusterState.ClusterSnapshot clusterSnapshot, Instant now, boolean globallyPaused) {
        return Optional.of(clusterSnapshot)
                .filter(known -> hasSpares(known.cluster()))
                .map(known -> SpareSnapshot.of(now, known, globallyPaused));
    }
}
