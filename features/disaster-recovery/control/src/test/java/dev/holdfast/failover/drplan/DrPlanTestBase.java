package dev.holdfast.failover.drplan;

import dev.holdfast.api.gateway.GatewayApi;
import dev.holdfast.api.gateway.GatewayTrafficView;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.failover.agent.ClusterAgentClient;
import dev.holdfast.failover.availability.AvailabilityRecorder;
import dev.holdfast.failover.backup.BackupStatus;
import dev.holdfast.failover.drill.DrillActions;
import dev.holdfast.failover.drill.DrillHandler;
import dev.holdfast.failover.drill.decision.DrillPlanner;
import dev.holdfast.failover.drplan.decision.PlanRun;
import dev.holdfast.failover.drplan.decision.Restores;
import dev.holdfast.failover.drplan.decision.RoutingControlState;
import dev.holdfast.failover.drplan.model.DrEvent;
import dev.holdfast.failover.drplan.model.DrPlan;
import dev.holdfast.failover.drplan.model.DrPlanId;
import dev.holdfast.failover.drplan.model.DrPlanSpec;
import dev.holdfast.failover.drplan.model.DrStep;
import dev.holdfast.failover.drplan.model.DrillMode;
import dev.holdfast.failover.maintenance.api.OperationCommands;
import dev.holdfast.failover.primary.FailoverClients;
import dev.holdfast.failover.primary.FakeClusters;
import dev.holdfast.failover.primary.PrimaryReconciler;
import dev.holdfast.failover.primary.PrimaryTimings;
import dev.holdfast.failover.primary.api.FailoverCommands;
import dev.holdfast.failover.report.FailoverMetrics;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.backup.RepositoryName;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.journal.JournalEventType;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.recovery.Backup;
import dev.holdfast.model.recovery.BackupIntegrity;
import dev.holdfast.model.recovery.RecoveryTarget;
import dev.holdfast.model.recovery.RecoveryWindow;
import dev.holdfast.model.recovery.VerificationReport;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.PostgresClusterSpec;
import dev.holdfast.platform.client.Credentials;
import dev.holdfast.platform.client.HttpClients;
import dev.holdfast.platform.operation.OperationDefinition;
import dev.holdfast.platform.operation.OperationEngine;
import dev.holdfast.platform.operation.Operations;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.reconciler.TestControllers;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.FakeGateway;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.memory.InMemoryAvailabilityHistory;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.store.operation.OperationState;
import dev.holdfast.platform.store.operation.OperationStep;
import dev.holdfast.platform.store.operation.OperationSubject;
import dev.holdfast.platform.store.operation.StepState;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.http.converter.json.JacksonJsonHttpMessageConverter;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClient;

/**
 * Steps the operation engine and the primary reconciler, with fake agents, a fake region-service and a fake gateway.
 * Cluster db has a primary in region eu, and cluster shop has a node in each of eu and us.
 */
abstract class DrPlanTestBase {

    static final DrPlanId PLAN = new DrPlanId("lose-eu");
    static final RoutingControlState OFF = new RoutingControlState(ControlState.OFF, 100);

    final FakeClusters clusters = new FakeClusters();
    final InMemoryClusterStateStore store = clusters.store;
    final ClusterId db = clusters.declare("db");
    final FakeRegionService region = new FakeRegionService(store);
    final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    final PlanCache plans = new PlanCache(store, () -> store.read(StateView::revision));

    /** The types of the child operations that were planned. */
    final Set<String> restoreTypes = new HashSet<>();

    Optional<VerificationReport> verification = Optional.empty();
    BackupStatus backups = backupsOfAge(Duration.ZERO);

    @Nullable
    GatewayTrafficView traffic = traffic(0, 0);

    /** If present, the response to every switchover and failover of a plan. */
    Optional<Rejection> rejection = Optional.empty();

    /** Runs the calls of the engine. */
    Executor executor = Runnable::run;

    private final FailoverCommands failovers =
            new FailoverCommands(store, new ClusterAgentClient(clusters.agentClients, System::nanoTime));
    private final PlanActions actions = new PlanActions(
            store,
            new HttpClients(
                            RestClient.builder()
                                    .configureMessageConverters(converters -> converters
                                            .registerDefaults()
                                            .withJsonConverter(
                                                    new JacksonJsonHttpMessageConverter(HoldfastJson.jsonMapper()))),
                            Duration.ofSeconds(5),
                            new Credentials(() -> Optional.of("service-token"), Optional.empty()))
                    .replicatedClient(
                            RegionServiceApi.class,
                            () -> List.of(region.address()),
                            Duration.ofSeconds(10),
                            new SimpleMeterRegistry()),
            (cluster, request) -> this.rejection.or(() -> failovers.submit(cluster, request)),
            clusters.web);
    final ReadinessAssessor assessor = new ReadinessAssessor(store, failovers, _ -> backups, actions.regionService());

    private final ClusterStateReplica cache = new ClusterStateReplica(
            store, ClusterState.EMPTY, Thread.ofPlatform().daemon().factory());
    private final Controller<ClusterId> primaries = TestControllers.of(
            runtime(),
            cache,
            (owner, state) -> new PrimaryReconciler(
                    owner,
                    state,
                    new FailoverClients(clusters.agentClients, clusters.web, Runnable::run),
                    new PrimaryTimings(Duration.ofMillis(20), Duration.ofSeconds(5), Duration.ofMillis(20)),
                    new FailoverMetrics(meters, store, new AvailabilityRecorder(new InMemoryAvailabilityHistory())),
                    Optional.empty()));
    private Controller<OperationId> engine = newEngine();

    @BeforeEach
    void declareTopology() {
        ClusterId shop = clusters.declareActiveActive("shop");
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.NODE_DECLARED).about(shop));
            change.put(StoreFixtures.region("us", "a"));
            change.put(StoreFixtures.node("shop-eu", "shop", "eu", "a").withSynchronizedIn(Optional.of(0L)));
            return change.put(StoreFixtures.node("shop-us", "shop", "us", "a").withSynchronizedIn(Optional.of(0L)));
        });
        setHealth("shop-eu", HealthStatus.HEALTHY);
        setHealth("shop-us", HealthStatus.HEALTHY);
        cache.start();
        runUntil(() -> clusters.isFullyRecovered(db));
    }

    @AfterEach
    void stop() {
        engine.stop();
        primaries.stop();
        cache.close();
        region.close();
    }

    final ReconcilerRuntime runtime() {
        return new ReconcilerRuntime(store, store, UUID.randomUUID().toString(), System::nanoTime, meters);
    }

    private Controller<OperationId> newEngine() {
        GatewayApi gateway = FakeGateway.ofTraffic(
                () -> Optional.ofNullable(traffic).orElseThrow(() -> new ResourceAccessException("refused")));
        DrillActions drills =
                new DrillActions(actions, assessor, FakeGateway.clientOf(() -> Map.of("gateway-1", gateway)));
        Supplier<PlanCalls> calls = () -> new PlanCalls(call -> executor.execute(call), Duration.ZERO);
        ReconcilerRuntime runtime = runtime();
        return runtime.newController(
                new ControllerOptions("operations", 1, Duration.ofDays(1), Duration.ofMillis(10)),
                new OperationEngine(
                        runtime,
                        () -> store.read(StateView::revision),
                        new OperationEngine.Options(
                                new ControllerOptions("operations", 1),
                                "test",
                                Duration.ofMillis(10),
                                Duration.ofSeconds(1)),
                        Map.of(
                                PlanRun.EXECUTION,
                                operation -> new ExecutionHandler(operation, actions, new FakeRestores(), calls.get()),
                                DrillPlanner.TYPE,
                                operation -> new DrillHandler(operation, drills, new FakeRestores(), calls.get()))));
    }

    /** Discards everything that the engine has in memory. Releasing the lease only saves the wait for its expiry. */
    void replaceEngine() {
        engine.stop();
        engine = newEngine();
    }

    void tick() {
        primaries.runOnce();
        engine.runOnce();
    }

    void runUntil(BooleanSupplier condition) {
        clusters.await(db, () -> {
            tick();
            return condition.getAsBoolean();
        });
    }

    Operation finish(OperationId id) {
        runUntil(() -> operation(id).state().isFinal());
        return operation(id);
    }

    void awaitStep(OperationId id, String step, StepState state) {
        runUntil(() -> step(id, step).state() == state);
    }

    /** Stores a plan without validation. {@code HOOK} stands for the URL of the fake hook. */
    DrPlan declare(String yaml) {
        DrPlanSpec declaration =
                HoldfastJson.yamlMapper().readValue(yaml.replace("HOOK", region.address() + "/hook"), DrPlanSpec.class);
        return store.change(change -> {
            change.record(JournalEntry.of(DrEvent.DR_PLAN_DECLARED, "alice", "declared"));
            return change.put(DrPlan.TYPE, new DrPlan(PLAN, declaration, Revision.NONE));
        });
    }

    DrPlan declareSteps(String steps) {
        return declare("objectives: {rto: 10m, rpo: 1m}\ndrills: {hold: 0s}\nsteps:\n" + steps);
    }

    OperationId start(Function<StateView, OperationDefinition> define) {
        return store.change(change -> new OperationCommands(UUID::randomUUID)
                .start(change, define.apply(change), "alice")
                .id());
    }

    OperationId execute(DrPlan plan) {
        return start(view -> PlanRun.defineExecution(view, plan, Optional.empty()));
    }

    OperationId drill(DrPlan plan, DrillMode mode) {
        return start(view -> DrillPlanner.define(view, plan, mode, Optional.empty()));
    }

    void confirm(OperationId id) {
        store.change(change -> Operations.confirm(change, id, Optional.empty(), "bob"));
    }

    void cancel(OperationId id) {
        store.change(change -> Operations.cancel(change, id, "bob"));
    }

    Operation operation(OperationId id) {
        return store.read(view -> Operations.require(view, id));
    }

    OperationStep step(OperationId id, String step) {
        return operation(id).steps().stream()
                .filter(each -> each.id().equals(step))
                .findFirst()
                .orElseThrow();
    }

    List<JournalEvent> journal() {
        return store.read(view -> view.journal(JournalFilter.ALL, Optional.empty(), 10_000));
    }

    List<String> messages(JournalEventType type) {
        return journal().reversed().stream()
                .filter(event -> event.entry().hasType(type))
                .map(event -> event.entry().message())
                .toList();
    }

    void setHealth(String node, HealthStatus status) {
        clusters.setVerdict(new ClusterId(node.substring(0, node.indexOf('-'))), new NodeId(node), status);
    }

    void declareBackups() {
        BackupSettings settings =
                HoldfastJson.yamlMapper().readValue("repository: {directory: /backups}", BackupSettings.class);
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.CLUSTER_DECLARED).about(db));
            Cluster cluster = change.cluster(db).orElseThrow();
            return change.put(
                    cluster.withSpec(((PostgresClusterSpec) cluster.spec()).withBackup(Optional.of(settings))));
        });
    }

    /** Waits for the child operation of a restore step, and lets it succeed. */
    void completeChild() {
        Supplier<Optional<Operation>> child = () -> store.read(StateView::activeOperations).stream()
                .filter(operation -> operation.parent().isPresent())
                .findFirst();
        runUntil(() -> child.get().isPresent());
        Operation running = child.get().orElseThrow();
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.OPERATION_SUCCEEDED));
            return change.put(running.ended(OperationState.SUCCEEDED, change.now(), "Done."));
        });
    }

    static GatewayTrafficView traffic(long responses, long errors) {
        return new GatewayTrafficView(
                false,
                Optional.empty(),
                List.of(new GatewayTrafficView.Forwarded(
                        new ClusterId("shop"), new RegionId("us"), responses, errors, Duration.ZERO)),
                Map.of(),
                List.of(),
                Optional.empty());
    }

    final BackupStatus backupsOfAge(Duration age) {
        Instant at = clusters.now().minus(age);
        Backup backup = new Backup(
                "F1",
                BackupType.FULL,
                at,
                at,
                1,
                Lsn.ZERO,
                Lsn.ZERO,
                1,
                1,
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                BackupIntegrity.CLEAN,
                Optional.empty());
        return new BackupStatus(
                db,
                "/backups",
                true,
                Optional.empty(),
                Optional.empty(),
                List.of(backup),
                List.of(new RecoveryWindow(1, at, at, Lsn.ZERO, Lsn.ZERO, Optional.empty())),
                Optional.of(at),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of());
    }

    private final class FakeRestores implements Restores {

        @Override
        public OperationDefinition restore(StateView view, DrStep.Restore restore) {
            return define("RESTORE");
        }

        @Override
        public OperationDefinition verify(StateView view, ClusterId cluster, RecoveryTarget target) {
            return define("VERIFICATION");
        }

        private OperationDefinition define(String type) {
            restoreTypes.add(type);
            return new OperationDefinition(
                    type, OperationSubject.of(db, Optional.empty()), List.of(), Map.of(), List.of());
        }

        @Override
        public Optional<VerificationReport> lastVerification(
                StateView view, ClusterId cluster, RepositoryName repository) {
            return verification;
        }
    }
}
