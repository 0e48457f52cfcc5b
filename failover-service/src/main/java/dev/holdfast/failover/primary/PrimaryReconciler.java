package dev.holdfast.failover.primary;

import dev.holdfast.failover.agent.AgentCommandDispatcher;
import dev.holdfast.failover.agent.AgentStatusPoller;
import dev.holdfast.failover.agent.PostgresDriver;
import dev.holdfast.failover.driver.ClusterDriver;
import dev.holdfast.failover.promotion.FailoverDecider;
import dev.holdfast.failover.report.FailoverMetrics;
import dev.holdfast.failover.webhook.WebhookDriver;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.Reconciler;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.store.ClusterStateReplica;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a {@link PrimarySupervisor} for each active-passive cluster that this replica owns. Replicas share the clusters,
 * and each can continue from the state that another has stored.
 */
public final class PrimaryReconciler implements Reconciler<ClusterId> {

    private static final Logger log = LoggerFactory.getLogger(PrimaryReconciler.class);

    /** Transactions are serialized by the store, so more workers would only hold more connections. */
    private static final int WORKERS = 4;

    /** Up to this many clusters, all agents are polled at the configured interval. */
    static final int FULL_RATE_CLUSTERS = 50;

    /** Half of the default isolation timeout of an agent. */
    private static final Duration MAX_IDLE_PERIOD = Duration.ofSeconds(5);

    private final ReconcilerRuntime runtime;
    private final ClusterStateReplica replica;
    private final FailoverClients clients;
    private final PrimaryTimings timings;
    private final FailoverMetrics metrics;
    private final Optional<String> location;
    private final DeferrableWork deferrable = new DeferrableWork();
    private final Map<ClusterId, PrimarySupervisor> supervisors = new ConcurrentHashMap<>();

    /** The drivers of clusters that this replica may have to take over. */
    private final Map<ClusterId, ClusterDriver> prepared = new ConcurrentHashMap<>();

    private volatile Optional<Controller<ClusterId>> controller = Optional.empty();

    /** @param location where this replica runs, as {@code REGION/ZONE} or {@code REGION}; empty if unknown */
    public PrimaryReconciler(
            ReconcilerRuntime runtime,
            ClusterStateReplica replica,
            FailoverClients clients,
            PrimaryTimings timings,
            FailoverMetrics metrics,
            Optional<String> location) {
        this.runtime = runtime;
        this.replica = replica;
        this.clients = clients;
        this.timings = timings;
        this.metrics = metrics;
        // Kubernetes leaves the zone empty if it does not know it.
        this.location = location.map(text -> text.replaceFirst("/$", "")).filter(text -> !text.isEmpty());
    }

    @Override
    public ControllerOptions options() {
        return timings.controllerOptions("primary", WORKERS);
    }

    @Override
    public void watch(Controller<ClusterId> controller, ClusterStateReplica replica) {
        this.controller = Optional.of(controller);
        controller.refreshKeysOnChange(replica);
        replica.onClusterChange(controller::wake);
    }

    @Override
    public Set<ClusterId> keys() {
        return replica.state().clusters().values().stream()
                .map(ClusterSnapshot::cluster)
                .filter(cluster -> cluster.spec().hasPrimary())
                .map(Cluster::id)
                .collect(Collectors.toSet());
    }

    @Override
    public Optional<String> leaseName(ClusterId cluster) {
        return Optional.of("primary-" + cluster);
    }

    /** Only a steady cluster moves, because it is unmanaged for about one tick until another replica acquires it. */
    @Override
    public boolean canRebalance(ClusterId cluster) {
        return Optional.ofNullable(replica.state().clusters().get(cluster))
                .flatMap(ClusterSnapshot::primary)
                .filter(primary -> primary.record().phase() == FailoverPhase.STEADY)
                .isPresent();
    }

    @Override
    public Optional<String> location() {
        return location;
    }

    /**
     * A controller in the site of its primary would be lost with it. One whose primary has failed is needed at once. A
     * write lease could expire during the move, and the failover of its cluster waits for it anyway.
     */
    @Override
    public boolean avoidsLocation(ClusterId id) {
        ClusterSnapshot cluster = replica.state().clusters().get(id);
        return location.isPresent()
                && cluster != null
                && cluster.primary()
                        .filter(stored -> stored.hooks().runs().isEmpty())
                        .filter(stored -> stored.record().primaryState().lease().isEmpty())
                        .isPresent()
                && steadyPrimary(cluster)
                        .filter(node -> (node.region() + "/" + node.zone() + "/").startsWith(location.get() + "/"))
                        .flatMap(node -> cluster.healthOf(node.id()))
                        .filter(health -> health.status() == HealthStatus.HEALTHY)
                        .isPresent();
    }

    static Optional<Node> steadyPrimary(ClusterSnapshot cluster) {
        return cluster.primary()
                .map(ClusterPrimary::record)
                .filter(record -> record.phase() == FailoverPhase.STEADY)
                .flatMap(record -> cluster.nodes().stream()
                        .filter(node -> node.id().equals(record.primaryState().primary()))
                        .findFirst());
    }

    /**
     * Observes a cluster that this replica does not own, without using the store, and takes it over if its failover is
     * due. Calls for one cluster must not overlap.
     *
     * @param wake called when the reports change
     * @return the maximum delay until the next call
     */
    Duration prepareTakeover(ClusterSnapshot cluster, Instant now, Runnable wake) {
        ClusterId id = cluster.cluster().id();
        AtomicReference<Duration> delay = new AtomicReference<>(timings.tickInterval());
        // Atomic, because a new supervisor takes the driver from the map.
        prepared.compute(id, (_, known) -> {
            if (supervisors.containsKey(id)) {
                return known;
            }
            ClusterDriver driver = known != null
                    ? known
                    : createDriver(cluster.cluster(), () -> {
                        wake.run();
                        controller.ifPresent(running -> running.wake(id));
                    });
            // The cached epoch may be outdated, so it must not confirm the role of a node.
            driver.track(cluster, Optional.empty());
            if (driver.hasPolledAllNodes() && isFailoverDue(cluster, driver, now)) {
                controller.ifPresent(running -> running.takeOver(id));
            }
            delay.set(driver.untilNextTrack(timings.tickInterval()));
            return driver;
        });
        return delay.get();
    }

    /** The lease of an async primary is safe only while the controller's lease runs its full time (ADR 52). */
    private boolean isFailoverDue(ClusterSnapshot cluster, ClusterDriver driver, Instant now) {
        ClusterPrimary stored = cluster.primary().orElseThrow();
        PrimaryDecisionInput input = PrimaryDecisionInput.ofCache(
                now,
                cluster,
                driver.reports(cluster, Optional.of(stored.record())),
                replica.state().globalPause());
        return stored.record().primaryState().lease().isEmpty()
                && new FailoverDecider()
                                .decide(input.toSnapshot(stored))
                                .record()
                                .phase()
                        == FailoverPhase.FENCING;
    }

    void cancelTakeover(ClusterId cluster) {
        Optional.ofNullable(prepared.remove(cluster)).ifPresent(ClusterDriver::close);
    }

    @Override
    public Duration reconcile(ClusterId id, ReconcileContext context) {
        ClusterState state = replica.state();
        ClusterSnapshot snapshot = state.clusters().get(id);
        if (snapshot == null || !snapshot.cluster().spec().hasPrimary()) {
            release(id);
            return timings.tickInterval();
        }
        PrimarySupervisor supervisor = supervisors.get(id);
        if (supervisor == null || !supervisor.supports(snapshot.cluster().spec())) {
            release(id);
            supervisor = createSupervisor(snapshot.cluster(), context.waker());
            supervisors.put(id, supervisor);
        }
        boolean idle = supervisor.reconcile(state, snapshot, context);
        if (!idle || supervisors.size() <= FULL_RATE_CLUSTERS) {
            return supervisor.untilNextReconciliation(timings.tickInterval());
        }
        // An idle period costs two polls of each agent, so this keeps the total rate of polls constant.
        Duration period =
                timings.pollInterval().multipliedBy(2L * supervisors.size()).dividedBy(FULL_RATE_CLUSTERS);
        period = period.compareTo(MAX_IDLE_PERIOD) < 0 ? period : MAX_IDLE_PERIOD;
        supervisor.idleFor(period);
        return period.plus(timings.tickInterval());
    }

    @Override
    public void release(ClusterId cluster) {
        Optional.ofNullable(supervisors.remove(cluster)).ifPresent(PrimarySupervisor::close);
    }

    private PrimarySupervisor createSupervisor(Cluster cluster, Runnable wake) {
        ClusterId id = cluster.id();
        log.info("Acquired ownership of cluster {}", id);
        return new PrimarySupervisor(
                id,
                runtime.store(),
                Optional.ofNullable(prepared.remove(id)).orElseGet(() -> createDriver(cluster, wake)),
                PrimarySupervisor.BackgroundTasks.create(id, runtime, clients, deferrable, replica::state, wake),
                metrics);
    }

    private ClusterDriver createDriver(Cluster cluster, Runnable wake) {
        ClusterId id = cluster.id();
        if (cluster.spec().webhooks().isPresent()) {
            return new WebhookDriver(
                    id, clients.web(), clients.executor(), runtime.nanoClock(), (action, succeeded) -> {
                        metrics.recordWebhookCall(id, action.name(), succeeded);
                        wake.run();
                    });
        }
        AgentStatusPoller poller =
                new AgentStatusPoller(id, clients.agents(), timings.pollInterval(), runtime.nanoClock(), wake);
        return new PostgresDriver(
                poller,
                new AgentCommandDispatcher(id, clients.agents(), poller, clients.executor(), runtime.nanoClock()));
    }
}
