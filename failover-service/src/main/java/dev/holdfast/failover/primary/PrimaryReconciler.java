package dev.holdfast.failover.primary;

import dev.holdfast.failover.agent.AgentCommandDispatcher;
import dev.holdfast.failover.agent.AgentStatusPoller;
import dev.holdfast.failover.agent.PostgresDriver;
import dev.holdfast.failover.consistency.ConsistencyChecker;
import dev.holdfast.failover.driver.ClusterDriver;
import dev.holdfast.failover.hook.HookDispatcher;
import dev.holdfast.failover.pooler.PoolerPauser;
import dev.holdfast.failover.report.FailoverMetrics;
import dev.holdfast.failover.webhook.WebhookDriver;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.Reconciler;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.store.ClusterStateReplica;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Runs a {@link PrimarySupervisor} for each active-passive cluster that this replica owns. Replicas share the clusters,
 * and each can continue from the state that another has stored.
 */
@Component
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
    private final DeferrableWork deferrable = new DeferrableWork();
    private final Map<ClusterId, PrimarySupervisor> supervisors = new ConcurrentHashMap<>();

    public PrimaryReconciler(
            ReconcilerRuntime runtime,
            ClusterStateReplica replica,
            FailoverClients clients,
            PrimaryTimings timings,
            FailoverMetrics metrics) {
        this.runtime = runtime;
        this.replica = replica;
        this.clients = clients;
        this.timings = timings;
        this.metrics = metrics;
    }

    @Override
    public ControllerOptions options() {
        return timings.controllerOptions("primary", WORKERS);
    }

    @Override
    public void watch(Controller<ClusterId> controller, ClusterStateReplica replica) {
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
            return timings.tickInterval();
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
                createDriver(cluster, wake),
                new PrimarySupervisor.BackgroundTasks(
                        new HookDispatcher(id, clients.web(), clients.executor(), runtime.nanoClock(), wake),
                        new ConsistencyChecker(
                                id, clients.agents(), clients.executor(), ConsistencyChecker.RETRY_INTERVAL, wake),
                        deferrable,
                        new PoolerPauser(runtime, replica::state, clients.web().secrets())),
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
