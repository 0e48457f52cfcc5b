package dev.holdfast.failover.maintenance.decision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.gateway.GatewayNodeView;
import dev.holdfast.failover.maintenance.OperationSpecs;
import dev.holdfast.failover.maintenance.SimulatedCluster;
import dev.holdfast.failover.maintenance.decision.OperationObservations.CheckHistory;
import dev.holdfast.failover.maintenance.decision.OperationObservations.GatewayResult;
import dev.holdfast.failover.maintenance.decision.OperationObservations.RestartResult;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.MaintenanceTasks;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.PostgresClusterSpec;
import dev.holdfast.platform.operation.OperationDecider;
import dev.holdfast.platform.operation.OperationDecision;
import dev.holdfast.platform.operation.OperationRules;
import dev.holdfast.platform.operation.StepGraph;
import dev.holdfast.platform.operation.StepHandler;
import dev.holdfast.platform.operation.StepResult;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.store.operation.OperationState;
import dev.holdfast.platform.store.operation.OperationStep;
import dev.holdfast.platform.store.operation.OperationSubject;
import dev.holdfast.platform.store.operation.StepState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Exercises every transition of the table. A new transition fails this test until inputs that trigger it are added. */
class OperationTransitionsTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final NodeId NODE = SimulatedCluster.node(1);
    private static final NodeId OTHER = SimulatedCluster.node(2);
    private static final Revision CHANGED = new Revision(7);
    private static final SyncQuorum SYNCHRONOUS = new SyncQuorum(1, Set.of(NODE, SimulatedCluster.node(3)));
    private static final Set<StepKind> SERVER_STEPS = EnumSet.of(
            StepKind.AWAIT_STANDBYS,
            StepKind.SWITCH_OVER,
            StepKind.RESTART_SERVER,
            StepKind.EXTERNAL_RESTART,
            StepKind.AWAIT_REPLICATION);

    /** The inputs of one test case. The defaults trigger no transition. */
    private static final class Inputs {
        private Instant now = START.plusMillis(1);
        private OperationState state = OperationState.RUNNING;
        private boolean nodeExists = true;
        private boolean hook = true;
        private boolean healthy;
        private boolean peersHealthy;
        private boolean earlierStepsSkipped;
        private AdminState adminState = AdminState.ENABLED;
        private List<String> gateways = List.of(SimulatedCluster.GATEWAY);
        private OperationObservations operationObservations = OperationObservations.NONE;
        private PrimaryRecord primary = unstableRecord(OTHER);
        private boolean postgresql;
    }

    static Stream<StepTransition> stepTransitions() {
        return Arrays.stream(StepKind.values()).flatMap(kind -> OperationTransitions.of(kind).stream());
    }

    @ParameterizedTest
    @MethodSource("stepTransitions")
    void appliesStepTransition(StepTransition transition) {
        Inputs inputs = inputsFor(transition);
        Operation operation = operation(transition.kind(), StepState.RUNNING, inputs);
        List<StepResult> results = new ArrayList<>();

        OperationDecision<Action> decision = decide(operation, inputs, graph -> {
            NodeOperationRules rules = rules(inputs, graph);
            StepHandler<Action> handler = rules.handler(graph.running().getFirst());
            results.add(handler.evaluate().orElseGet(handler::onTimeout));
            return rules;
        });

        assertThat(results.getFirst().evidence())
                .containsEntry("reason", transition.guard().description())
                .containsEntry("action", transition.reason());
        assertThat(step(decision, transition.kind()).state()).isEqualTo(transition.to());
        assertThat(step(decision, transition.kind()).detail())
                .isEqualTo(results.getFirst().detail());
        assertThat(decision.journal()).isNotEmpty();
        assertThat(decide(decision.operation(), inputs, graph -> rules(inputs, graph))
                        .hasChanges())
                .isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void pendingStepStartsUnlessItsNodeIsDeletedOrTheOperationStops(StepKind kind) {
        Inputs inputs = new Inputs();
        assertThat(step(decide(kind, StepState.PENDING, inputs), kind).startedAt())
                .isPresent();

        inputs.nodeExists = false;
        assertThat(step(decide(kind, StepState.PENDING, inputs), kind).state()).isEqualTo(StepState.SKIPPED);

        inputs.nodeExists = true;
        inputs.state = OperationState.CANCELLING;
        inputs.earlierStepsSkipped = true;
        assertThat(step(decide(kind, StepState.PENDING, inputs), kind)
                        .startedAt()
                        .isPresent())
                .isEqualTo(kind == StepKind.WITHDRAW);
    }

    @Test
    void tickWithoutMatchingTransitionOnlyRepeatsAction() {
        Inputs inputs = new Inputs();
        inputs.adminState = AdminState.MAINTENANCE;
        OperationDecision<Action> decision = decide(StepKind.RESTART, StepState.RUNNING, inputs);
        assertThat(decision.hasChanges()).isFalse();
        assertThat(decision.operation()).isEqualTo(operation(StepKind.RESTART, StepState.RUNNING, inputs));
        assertThat(decision.journal()).isEmpty();
        assertThat(decision.actions()).hasSize(1).first().isInstanceOf(Action.CallRestartHook.class);
    }

    @ParameterizedTest
    @EnumSource(names = {"SUCCEEDED", "FAILED", "CANCELLED"})
    void finishedOperationIsUnchanged(OperationState state) {
        Inputs inputs = new Inputs();
        inputs.state = state;
        inputs.now = START.plus(Duration.ofDays(1));

        OperationDecision<Action> decision = decide(StepKind.DRAIN, StepState.RUNNING, inputs);

        assertThat(decision.hasChanges()).isFalse();
        assertThat(decision.actions()).isEmpty();
    }

    @Test
    void ignoresChecksFromBeforeRestart() {
        Inputs inputs = new Inputs();
        inputs.adminState = AdminState.MAINTENANCE;
        inputs.operationObservations = OperationObservations.NONE.withChecks(
                NODE, CheckHistory.NONE.withSuccess(START.minusMillis(1)).withSuccess(START));
        assertThat(decide(StepKind.AWAIT_HEALTHY, StepState.RUNNING, inputs).hasChanges())
                .isFalse();
    }

    @Test
    void drainWaitsForGatewayWithStaleTable() {
        Inputs inputs = new Inputs();
        inputs.adminState = AdminState.DRAINING;
        inputs.operationObservations = gateway(new Revision(CHANGED.value() - 1), 0);
        assertThat(decide(StepKind.AWAIT_IDLE, StepState.RUNNING, inputs).hasChanges())
                .isFalse();
    }

    @Test
    void drainFailsIfOneGatewayIsSilentOrStale() {
        Inputs inputs = new Inputs();
        inputs.adminState = AdminState.DRAINING;
        inputs.now = START.plus(Duration.ofDays(1));
        inputs.operationObservations = gateway(new Revision(CHANGED.value() - 1), 0);
        assertThat(step(decide(StepKind.AWAIT_IDLE, StepState.RUNNING, inputs), StepKind.AWAIT_IDLE)
                        .state())
                .isEqualTo(StepState.FAILED);

        inputs.operationObservations = gateway(CHANGED, 0);
        inputs.gateways = List.of(SimulatedCluster.GATEWAY, "silent");
        assertThat(step(decide(StepKind.AWAIT_IDLE, StepState.RUNNING, inputs), StepKind.AWAIT_IDLE)
                        .state())
                .isEqualTo(StepState.FAILED);
    }

    @Test
    void drainWaitsForNewGatewaysAndForAnEmptyGatewayList() {
        Inputs inputs = new Inputs();
        inputs.adminState = AdminState.DRAINING;
        inputs.operationObservations = gateway(CHANGED, 0);
        for (List<String> gateways : List.of(List.<String>of(), List.of(SimulatedCluster.GATEWAY, "starting"))) {
            inputs.gateways = gateways;
            assertThat(decide(StepKind.AWAIT_IDLE, StepState.RUNNING, inputs).hasChanges())
                    .isFalse();
        }
    }

    @Test
    void canceledRestartDoesNotRequestSwitchover() {
        Inputs inputs = new Inputs();
        inputs.primary = stableRecord(NODE);
        assertThat(decide(StepKind.SWITCH_OVER, StepState.RUNNING, inputs).actions())
                .singleElement()
                .isInstanceOf(Action.SwitchOver.class);

        inputs.state = OperationState.CANCELLING;
        OperationDecision<Action> decision = decide(StepKind.SWITCH_OVER, StepState.RUNNING, inputs);

        assertThat(decision.actions()).isEmpty();
        assertThat(decision.operation().state()).isEqualTo(OperationState.CANCELLED);
    }

    private static OperationDecision<Action> decide(StepKind kind, StepState state, Inputs inputs) {
        return decide(operation(kind, state, inputs), inputs, graph -> rules(inputs, graph));
    }

    private static OperationDecision<Action> decide(
            Operation operation, Inputs inputs, Function<StepGraph, OperationRules<Action>> rules) {
        return OperationDecider.decide(
                new OperationDecider.Input(
                        operation, inputs.now, START, SimulatedCluster.RESUME_GRACE, _ -> Optional.empty(), "test"),
                rules);
    }

    private static NodeOperationRules rules(Inputs inputs, StepGraph graph) {
        return new NodeOperationRules(
                new OperationSnapshot(
                        inputs.now,
                        Optional.of(clusterSnapshot(inputs)),
                        inputs.gateways,
                        inputs.operationObservations,
                        SimulatedCluster.TIMEOUTS),
                graph);
    }

    private static OperationStep step(OperationDecision<Action> decision, StepKind kind) {
        return decision.operation().steps().stream()
                .filter(step -> StepKind.of(step) == kind)
                .findFirst()
                .orElseThrow();
    }

    private static Inputs inputsFor(StepTransition transition) {
        Inputs inputs = new Inputs();
        inputs.adminState = switch (transition.kind()) {
            case AWAIT_PEERS, DRAIN, AWAIT_TRAFFIC, WITHDRAW -> AdminState.ENABLED;
            case AWAIT_IDLE, MAINTENANCE -> AdminState.DRAINING;
            case RESTART, AWAIT_HEALTHY, ENABLE -> AdminState.MAINTENANCE;
            case AWAIT_STANDBYS, SWITCH_OVER, RESTART_SERVER, EXTERNAL_RESTART, AWAIT_REPLICATION -> AdminState.ENABLED;
        };
        switch (transition.guard()) {
            case NODE_DELETED -> inputs.nodeExists = false;

            case STOPPING -> inputs.state = OperationState.CANCELLING;
            case STOPPING_AS_PRIMARY -> {
                inputs.state = OperationState.CANCELLING;
                inputs.primary = stableRecord(NODE);
            }
            case STOPPING_BEFORE_CONFIRMATION -> {
                inputs.state = OperationState.CANCELLING;
                inputs.hook = false;
            }
            case ENOUGH_PEERS -> inputs.peersHealthy = true;
            case IS_DRAINING -> inputs.adminState = AdminState.DRAINING;
            case IS_IN_MAINTENANCE -> inputs.adminState = AdminState.MAINTENANCE;
            case IS_ENABLED -> inputs.adminState = AdminState.ENABLED;
            case CHANGED_EXTERNALLY ->
                inputs.adminState = transition.kind() == StepKind.DRAIN || transition.kind() == StepKind.AWAIT_TRAFFIC
                        ? AdminState.MAINTENANCE
                        : AdminState.ENABLED;
            case GATEWAYS_IDLE -> inputs.operationObservations = gateway(CHANGED, 0);
            case RESTART_COMPLETED ->
                inputs.operationObservations =
                        OperationObservations.NONE.withRestart(NODE, new RestartResult.Completed());
            case RESTART_REJECTED ->
                inputs.operationObservations =
                        OperationObservations.NONE.withRestart(NODE, new RestartResult.Rejected("403"));

            case CHECKS_PASSED ->
                inputs.operationObservations = OperationObservations.NONE.withChecks(
                        NODE, CheckHistory.NONE.withSuccess(START).withSuccess(START.plusSeconds(1)));
            case IS_READY -> inputs.healthy = true;
            case SAFE_TO_STOP, SWITCHED_OVER, IS_REPLICATING -> inputs.primary = stableRecord(OTHER);
            case SWITCHOVER_CANCELED -> {
                Duration fence = FailoverPolicy.DEFAULT.timing().fence();
                inputs.postgresql = true;
                inputs.primary = stableRecord(NODE).withNotBefore(START.plus(fence));
            }
            case SERVER_RESTARTED -> inputs.primary = restarted(MaintenanceTasks.Restart.State.DONE);
            case SERVER_RESTART_ABORTED -> inputs.primary = restarted(MaintenanceTasks.Restart.State.ABORTED);
            case BECAME_PRIMARY -> inputs.primary = unstableRecord(NODE);
            case DRAIN_TIMEOUT_ELAPSED -> {
                inputs.operationObservations = gateway(CHANGED, 1);
                inputs.now = START.plus(Duration.ofDays(1));
            }
            case TIMED_OUT_WITHOUT_GATEWAYS -> {
                inputs.gateways = List.of();
                inputs.now = START.plus(Duration.ofDays(1));
            }
            case TIMED_OUT -> inputs.now = START.plus(Duration.ofDays(1));
        }
        return inputs;
    }

    private static OperationObservations gateway(Revision table, int outstanding) {
        return OperationObservations.NONE.withGateway(
                NODE,
                SimulatedCluster.GATEWAY,
                new GatewayResult.Responded(
                        new GatewayNodeView(NODE, table, true, false, outstanding, 0, Optional.empty())));
    }

    /** Returns a rolling restart whose step of the given kind is the first unfinished one. */
    private static Operation operation(StepKind kind, StepState state, Inputs inputs) {
        List<StepKind> kinds = Arrays.stream(StepKind.values())
                .filter(any -> SERVER_STEPS.contains(any) == SERVER_STEPS.contains(kind))
                .filter(any -> any != StepKind.WITHDRAW || kind == StepKind.WITHDRAW)
                .toList();
        List<OperationStep> steps = new ArrayList<>();
        for (OperationStep planned : StepKind.sequence(NODE, kinds)) {
            StepKind any = StepKind.of(planned);
            OperationStep step = any == StepKind.WITHDRAW ? planned.compensating(steps.getLast()) : planned;
            if (any.compareTo(kind) < 0) {
                step = inputs.earlierStepsSkipped
                        ? step.ended(StepState.SKIPPED, START, "")
                        : step.running(START, false, "").ended(StepState.SUCCEEDED, START, "");
            } else if (any == kind && state == StepState.RUNNING) {
                step = step.running(START, false, "");
            }
            steps.add(step);
        }
        return new Operation(
                new OperationId(new UUID(0, 1)),
                OperationType.ROLLING_RESTART.name(),
                OperationSubject.of(SimulatedCluster.SHOP, Optional.empty()),
                List.of(),
                Optional.empty(),
                inputs.state,
                OperationSpecs.rollingRestart(1).parameters().asMap(),
                steps,
                "alice",
                START,
                Optional.empty(),
                Optional.empty(),
                new Revision(9));
    }

    /** Returns a record without a guaranteed quorum. */
    private static PrimaryRecord unstableRecord(NodeId primary) {
        return PrimaryRecord.initial(primary, 1, SYNCHRONOUS, START);
    }

    private static PrimaryRecord stableRecord(NodeId primary) {
        PrimaryRecord record = unstableRecord(primary);
        return record.with(record.primaryState().withSettings(SYNCHRONOUS, SYNCHRONOUS, 1));
    }

    private static PrimaryRecord restarted(MaintenanceTasks.Restart.State state) {
        MaintenanceTasks.Restart restart =
                MaintenanceTasks.Restart.requested(new UUID(0, 1).toString(), "alice", START);
        return unstableRecord(OTHER).with(MaintenanceTasks.NONE.withRestart(NODE, restart.withFinalState(state, "")));
    }

    private static ClusterState.ClusterSnapshot clusterSnapshot(Inputs inputs) {
        List<Node> nodes = new ArrayList<>();
        Map<NodeId, NodeHealth> health = new HashMap<>();
        for (int number = inputs.nodeExists ? 1 : 2; number <= 3; number++) {
            NodeId id = SimulatedCluster.node(number);
            boolean own = id.equals(NODE);
            nodes.add(new Node(
                    id,
                    SimulatedCluster.SHOP,
                    new RegionId("eu"),
                    new ZoneId("a"),
                    new Endpoint("127.0.0.1", 8080 + number),
                    1,
                    FailoverTraits.DEFAULT,
                    Map.of(),
                    own ? inputs.adminState : AdminState.ENABLED,
                    Optional.of(0L),
                    CHANGED));
            HealthStatus status =
                    (own ? inputs.healthy : inputs.peersHealthy) ? HealthStatus.HEALTHY : HealthStatus.UNHEALTHY;
            health.put(id, new NodeHealth(id, status, Optional.of(status), 0, START, "2 of 3", CHANGED, false));
        }
        ClusterSpec spec = SimulatedCluster.settings(inputs.hook);
        return new ClusterState.ClusterSnapshot(
                new Cluster(
                        SimulatedCluster.SHOP,
                        inputs.postgresql
                                ? PostgresClusterSpec.DEFAULT
                                        .withCheck(spec.check())
                                        .withDrainTimeout(spec.drainTimeout())
                                : spec,
                        CHANGED),
                nodes,
                health,
                Optional.of(new ClusterPrimary(SimulatedCluster.SHOP, inputs.primary, Optional.empty(), CHANGED)));
    }
}
