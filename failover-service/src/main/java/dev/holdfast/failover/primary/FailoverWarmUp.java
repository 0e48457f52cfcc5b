package dev.holdfast.failover.primary;

import dev.holdfast.failover.agent.WarmUpDriver;
import dev.holdfast.failover.availability.AvailabilityRecorder;
import dev.holdfast.failover.report.FailoverMetrics;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.PostgresClusterSpec;
import dev.holdfast.model.topology.Region;
import dev.holdfast.platform.feed.RoutingProjection;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.Reconciler;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.store.AvailabilityHistory;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.WarmUpTask;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/**
 * Fails over a simulated cluster with the code that manages real ones. A replica may have to take over a cluster, and
 * fail it over, before it has run any of that code. Nothing is committed, sent, logged or exported.
 *
 * @param history is not written, because the recorder of the simulated cluster is never run
 */
@Component
record FailoverWarmUp(ReconcilerRuntime runtime, FailoverClients clients, AvailabilityHistory history, JsonMapper json)
        implements WarmUpTask {

    private static final String NAME = "warm-up";
    private static final int NODES = 3;

    /** Enough for the bootstrap, and again for the failover. */
    private static final int RECONCILIATIONS = 8;

    /** Waits for the end of a global pause, which also applies to the simulated cluster. */
    @Override
    public boolean run(StateChange change) {
        if (change.globalPause().isPresent()) {
            return false;
        }
        ClusterSnapshot cluster = declareCluster(change);
        ClusterId id = cluster.cluster().id();
        ClusterStateStore store = new OpenTransaction(change);
        ReconcilerRuntime isolated =
                new ReconcilerRuntime(store, runtime.leases(), NAME, runtime.nanoClock(), new SimpleMeterRegistry());
        FailoverMetrics metrics = new FailoverMetrics(isolated.meters(), store, new AvailabilityRecorder(history));
        WarmUpDriver driver = new WarmUpDriver(cluster, json::writeValueAsBytes);
        PrimarySupervisor.BackgroundTasks tasks = PrimarySupervisor.BackgroundTasks.create(
                id, isolated, clients, new DeferrableWork(), () -> ClusterState.EMPTY, () -> {});
        try (PrimarySupervisor supervisor = new PrimarySupervisor(id, store, driver, tasks, metrics)) {
            List<RuntimeException> failures = new ArrayList<>();
            Controller<ClusterId> controller =
                    isolated.newController(new Steps(cluster.cluster(), change, supervisor, json, failures::add));
            reconcile(controller, failures);
            driver.losePrimary();
            reconcile(controller, failures);
        }
        return true;
    }

    /** The controller would log a failure as an error and continue, although it has ended the transaction. */
    private static void reconcile(Controller<ClusterId> controller, List<RuntimeException> failures) {
        for (int i = 0; i < RECONCILIATIONS; i++) {
            controller.runOnce();
            if (!failures.isEmpty()) {
                throw failures.getFirst();
            }
        }
    }

    private static ClusterSnapshot declareCluster(StateChange change) {
        String id = NAME + "-" + change.revision().value();
        ZoneId zone = new ZoneId(NAME);
        change.record(JournalEntry.of(EventType.CLUSTER_DECLARED, NAME, NAME));
        Region region = change.put(new Region(new RegionId(id), NAME, List.of(zone), Map.of(), Revision.NONE));
        Cluster cluster = change.put(new Cluster(new ClusterId(id), PostgresClusterSpec.DEFAULT, Revision.NONE));
        for (int number = 1; number <= NODES; number++) {
            Node node = change.put(new Node(
                    new NodeId(id + "-" + number),
                    cluster.id(),
                    region.id(),
                    zone,
                    new Endpoint(id, number),
                    1,
                    FailoverTraits.DEFAULT,
                    Map.of(),
                    AdminState.ENABLED,
                    Optional.empty(),
                    Revision.NONE));
            HealthStatus healthy = HealthStatus.HEALTHY;
            change.put(new NodeHealth(
                    node.id(), healthy, Optional.of(healthy), 0, change.now(), NAME, Revision.NONE, false));
        }
        return change.clusterSnapshot(cluster);
    }

    /** Reconciles the cluster once for each call, and encodes its state as for a gateway. */
    private record Steps(
            Cluster cluster,
            StateView view,
            PrimarySupervisor supervisor,
            JsonMapper json,
            Consumer<RuntimeException> onFailure)
            implements Reconciler<ClusterId> {

        @Override
        public ControllerOptions options() {
            return new ControllerOptions(NAME, 1, Duration.ofSeconds(1), Duration.ofSeconds(1));
        }

        @Override
        public Set<ClusterId> keys() {
            return Set.of(cluster.id());
        }

        @Override
        public Optional<String> leaseName(ClusterId id) {
            return Optional.empty();
        }

        @Override
        public Duration reconcile(ClusterId id, ReconcileContext context) {
            try {
                ClusterSnapshot snapshot = view.clusterSnapshot(cluster);
                ClusterState state = new ClusterState(view.revision(), List.of(), Map.of(id, snapshot));
                json.writeValueAsBytes(RoutingProjection.of(state));
                supervisor.reconcile(state, snapshot, context);
            } catch (RuntimeException e) {
                onFailure.accept(e);
            }
            return Duration.ZERO;
        }
    }

    /** Presents one transaction as a store. */
    private record OpenTransaction(StateChange transaction) implements ClusterStateStore {

        @Override
        public <T> T read(Function<? super StateView, ? extends T> query) {
            return query.apply(transaction);
        }

        @Override
        public <T> T change(Function<? super StateChange, ? extends T> work) {
            return work.apply(transaction);
        }

        @Override
        public <T> T dryRun(Function<? super StateChange, ? extends T> work) {
            throw new UnsupportedOperationException("a part of a transaction cannot be rolled back");
        }

        @Override
        public Revision awaitChangeAfter(Revision known, Duration timeout) {
            return transaction.revision();
        }

        @Override
        public long connectionCount() {
            return 0;
        }
    }
}
