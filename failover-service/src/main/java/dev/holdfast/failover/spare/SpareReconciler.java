package dev.holdfast.failover.spare;

import dev.holdfast.failover.hook.HookDispatcher;
import dev.holdfast.failover.primary.FailoverClients;
import dev.holdfast.failover.primary.PrimaryTimings;
import dev.holdfast.failover.report.FailoverMetrics;
import dev.holdfast.failover.webhook.WebhookClient;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.replication.ClusterSpares;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.Redundancy;
import dev.holdfast.platform.client.TrafficClient;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.Reconciler;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Activates and releases the spares of the N+1 clusters that this replica owns. */
@Component
public final class SpareReconciler implements Reconciler<ClusterId> {

    private static final Logger log = LoggerFactory.getLogger(SpareReconciler.class);

    static final String SERVICE_ACTOR = "failover-service";

    private static final int WORKERS = 2;

    private final ReconcilerRuntime runtime;
    private final ClusterStateReplica replica;
    private final FailoverClients clients;
    private final TrafficClient gateways;
    private final PrimaryTimings timings;
    private final FailoverMetrics failoverMetrics;
    private final SpareMetrics metrics;
    private final Map<ClusterId, SpareWebhookDriver> drivers = new ConcurrentHashMap<>();
    private final Map<ClusterId, RequestMonitor> monitors = new ConcurrentHashMap<>();

    public SpareReconciler(
            ReconcilerRuntime runtime,
            ClusterStateReplica replica,
            FailoverClients clients,
            TrafficClient gateways,
            PrimaryTimings timings,
            FailoverMetrics failoverMetrics) {
        this.runtime = runtime;
        this.replica = replica;
        this.clients = clients;
        this.gateways = gateways;
        this.timings = timings;
        this.failoverMetrics = failoverMetrics;
        this.metrics = new SpareMetrics(runtime.meters());
    }

    @Override
    public ControllerOptions options() {
        return timings.controllerOptions("spare", WORKERS);
    }

    @Override
    public void watch(Controller<ClusterId> controller, ClusterStateReplica replica) {
        controller.refreshKeysOnChange(replica);
        replica.onClusterChange(controller::wake);
    }

    @Override
    public Set<ClusterId> keys() {
        return replica.state().clusters().values().stream()
                .map(ClusterState.ClusterSnapshot::cluster)
                .filter(SpareReconciler::hasSpares)
                .map(Cluster::id)
                .collect(Collectors.toSet());
    }

    @Override
    public Optional<String> leaseName(ClusterId cluster) {
        return Optional.of("spares-" + cluster);
    }

    static boolean hasSpares(Cluster cluster) {
        return cluster.spec().redundancy() == Redundancy.N_PLUS_ONE;
    }

    @Override
    public Duration reconcile(ClusterId cluster, ReconcileContext context) {
        ClusterState state = replica.state();
        ClusterState.ClusterSnapshot cached = state.clusters().get(cluster);
        if (cached == null || !hasSpares(cached.cluster())) {
            release(cluster);
            return timings.tickInterval();
        }
        metrics.updateShortfall(cluster, cached.spares());
        if (state.unavailableDependencyOf(cluster).isPresent()) {
            // The requests would fail on a spare too.
            monitors.remove(cluster);
        } else {
            monitors.computeIfAbsent(cluster, _ -> new RequestMonitor(gateways, cluster))
                    .tick(cached, context.now());
        }
        SpareSnapshot snapshot =
                SpareSnapshot.of(context.now(), cached, state.globalPause().isPresent());
        if (snapshot.hasWork()) {
            // A replica that has lost the store or whose cache lags must not send outdated requests.
            Optional<StoredState> stored = runtime.store().read(view -> readState(view, cluster));
            if (stored.isEmpty()) {
                release(cluster);
                return timings.tickInterval();
            }
            snapshot = stored.get().spares();
            drivers.computeIfAbsent(cluster, id -> newDriver(id, context.waker()))
                    .tick(stored.get().cluster(), snapshot, context);
        } else {
            closeDriver(cluster);
        }
        if (SpareDecider.decide(withObservations(snapshot)).hasChanges()) {
            context.<List<SpareDecision.Event>>changeStore(change -> change.clusterSnapshot(cluster)
                            .filter(current -> hasSpares(current.cluster()))
                            .map(current -> decideAndStore(change, current))
                            .orElse(List.of()))
                    .forEach(event -> metrics.recordDecision(cluster, event));
        }
        return timings.tickInterval();
    }

    private record StoredState(ClusterState.ClusterSnapshot cluster, SpareSnapshot spares) {}

    /** Returns empty if the cluster was deleted or no longer has spares. */
    private static Optional<StoredState> readState(StateView view, ClusterId cluster) {
        return view.clusterSnapshot(cluster)
                .flatMap(current -> toSpareSnapshot(
                                current, view.now(), view.globalPause().isPresent())
                        .map(spares -> new StoredState(current, spares)));
    }

    /** Adds what only this replica knows: the responses of webhooks and the outcomes of requests. */
    private SpareSnapshot withObservations(SpareSnapshot snapshot) {
        ClusterId cluster = snapshot.stored().cluster();
        return Optional.ofNullable(drivers.get(cluster))
                .map(driver -> snapshot.withResponses(driver.responses(snapshot)))
                .orElse(snapshot)
                .withRequests(Optional.ofNullable(monitors.get(cluster))
                        .map(RequestMonitor::histories)
                        .orElse(Map.of()));
    }

    private SpareWebhookDriver newDriver(ClusterId cluster, Runnable wake) {
        WebhookClient client =
                new WebhookClient(cluster, clients.web(), clients.executor(), runtime.nanoClock(), (action, done) -> {
                    failoverMetrics.recordWebhookCall(cluster, action.name(), done);
                    wake.run();
                });
        HookDispatcher dispatcher =
                new HookDispatcher(cluster, clients.web(), clients.executor(), runtime.nanoClock(), wake);
        return new SpareWebhookDriver(cluster, client, dispatcher, failoverMetrics);
    }

    private void closeDriver(ClusterId cluster) {
        Optional.ofNullable(drivers.remove(cluster)).ifPresent(SpareWebhookDriver::close);
    }

    @Override
    public void release(ClusterId cluster) {
        closeDriver(cluster);
        monitors.remove(cluster);
        metrics.remove(cluster);
    }

    private List<SpareDecision.Event> decideAndStore(StateChange change, ClusterState.ClusterSnapshot clusterSnapshot) {
        ClusterId cluster = clusterSnapshot.cluster().id();
        SpareSnapshot snapshot = withObservations(SpareSnapshot.of(
                change.now(), clusterSnapshot, change.globalPause().isPresent()));
        SpareDecision decision = SpareDecider.decide(snapshot);
        List<JournalEntry> entries = new ArrayList<>();
        for (SpareDecision.Event event : decision.events()) {
            change.afterCommit(() -> log.info("{}: {} ({})", cluster, event.message(), event.type()));
            JournalEntry entry = JournalEntry.of(event.type(), SERVICE_ACTOR, event.message())
                    .about(cluster)
                    .with(evidence(event, snapshot, decision.next()));
            entries.add(event.node().map(node -> entry.about(cluster, node)).orElse(entry));
        }
        change.recordAll(entries);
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
                                + (next.isFailing(member.id()) ? ", requests failing" : "")
                                + member.healthySince()
                                        .map(since -> ", healthy since " + since)
                                        .orElse("")));
        return evidence;
    }

    /** Returns a snapshot of the cluster's spares, or empty if it is not an N+1 cluster. */
    static Optional<SpareSnapshot> toSpareSnapshot(
            ClusterState.ClusterSnapshot clusterSnapshot, Instant now, boolean globallyPaused) {
        return Optional.of(clusterSnapshot)
                .filter(known -> hasSpares(known.cluster()))
                .map(known -> SpareSnapshot.of(now, known, globallyPaused));
    }
}
