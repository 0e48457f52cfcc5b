package dev.holdfast.failover.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.api.GatewayNodeView;
import dev.holdfast.failover.operation.OperationDecision.OperationChanged;
import dev.holdfast.failover.operation.OperationDecision.StepChanged;
import dev.holdfast.failover.operation.OperationObservations.CheckHistory;
import dev.holdfast.failover.operation.OperationObservations.GatewayResult;
import dev.holdfast.failover.operation.OperationObservations.RestartResult;
import dev.holdfast.failover.runner.OperationSpecs;
import dev.holdfast.failover.runner.SimulatedCluster;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.operation.Operation;
import dev.holdfast.model.operation.OperationId;
import dev.holdfast.model.operation.OperationState;
import dev.holdfast.model.operation.OperationStep;
import dev.holdfast.model.operation.OperationType;
import dev.holdfast.model.operation.StepState;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverPolicy;
import dev.holdfast.model.replication.MaintenanceTasks;
import dev.holdfast.model.replication.PostgresSettings;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.Endpoint;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.model.topology.ZoneId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Exercises every transition of the table. A new transition fails this test until inputs that trigger it are added. */
class OperationTransitionsTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final NodeId NODE = SimulatedCluster.node(1);
    private static final NodeId OTHER = SimulatedCluster.node(2);
    private static final Revision CHANGED = new Revision(7);
    private static final SyncQuorum SYNCHRONOUS = new SyncQuorum(1, Set.of(NODE, SimulatedCluster.node(3)));
    private static final Set<StepKind> SERVER_STEPS = EnumSet.of(
            StepKind.AWAIT_STANDBYS, StepKind.SWITCH_OVER, StepKind.RESTART_SERVER, StepKind.AWAIT_REPLICATION);

    /** The inputs of one test case. The defaults trigger no transition. */
    private static final class Inputs {
        private Instant now = START.plusMillis(1);
        private Trigger trigger = new Trigger.Tick();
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
        private Optional<PostgresSettings> postgresql = Optional.empty();
    }

    static Stream<StepTransition> stepTransitions() {
        return OperationTransitions.TABLE.steps().stream();
    }

    static Stream<OperationTransition> operationTransitions() {
        return OperationTransitions.TABLE.operations().stream();
    }

    @ParameterizedTest
    @MethodSource("stepTransitions")
    void appliesStepTransition(StepTransition transition) {
        OperationSnapshot snapshot = snapshot(transition.kind(), transition.from(), inputsFor(transition));
        OperationDecision decision = OperationDecider.decide(snapshot);
        assertThat(decision.transitions())
                .anySatisfy(applied -> assertThat(applied)
                        .isInstanceOfSatisfying(
                                StepChanged.class,
                                changed -> assertThat(changed.transition()).isEqualTo(transition)));
        assertValidDecision(snapshot, decision);
    }

    @ParameterizedTest
    @MethodSource("operationTransitions")
    void appliesOperationTransition(OperationTransition transition) {
        Inputs inputs = new Inputs();
        inputs.state = transition.from();
        inputs.hook = false;
        inputs.adminState = AdminState.MAINTENANCE;
        StepKind kind = StepKind.RESTART;
        StepState state = StepState.RUNNING;
        switch (transition.guard()) {
            case ALWAYS -> inputs.trigger = new Trigger.Cancel("bob");
            case OPERATOR_NEEDED -> {}
            case OPERATOR_NOT_NEEDED -> inputs.now = START.plus(Duration.ofDays(1));
            case FINISHED_WITH_FAILURE -> {
                kind = StepKind.AWAIT_TRAFFIC;
                state = StepState.FAILED;
            }
            case FINISHED -> {
                kind = StepKind.AWAIT_TRAFFIC;
                state = StepState.SUCCEEDED;
                inputs.adminState = AdminState.ENABLED;
            }
        }
        OperationSnapshot snapshot = snapshot(kind, state, inputs);
        OperationDecision decision = OperationDecider.decide(snapshot);
        assertThat(decision.transitions())
                .anySatisfy(applied -> assertThat(applied)
                        .isInstanceOfSatisfying(
                                OperationChanged.class,
                                changed -> assertThat(changed.transition()).isEqualTo(transition)));
        assertValidDecision(snapshot, decision);
    }

    @Test
    void tickWithoutMatchingTransitionOnlyRepeatsAction() {
        Inputs inputs = new Inputs();
        inputs.adminState = AdminState.MAINTENANCE;
        OperationSnapshot snapshot = snapshot(StepKind.RESTART, StepState.RUNNING, inputs);
        OperationDecision decision = OperationDecider.decide(snapshot);
        assertThat(decision.hasChanges()).isFalse();
        assertThat(decision.operation()).isEqualTo(snapshot.operation());
        assertThat(decision.journal()).isEmpty();
        assertThat(decision.actions()).hasSize(1).first().isInstanceOf(Action.CallRestartHook.class);
    }

    @Test
    void finalStateIgnoresAllTriggers() {
        for (OperationState state : OperationState.values()) {
            for (Trigger trigger : List.of(
                    new Trigger.Tick(), new Trigger.Cancel("bob"), new Trigger.Confirm("bob", Optional.empty()))) {
                Inputs inputs = new Inputs();
                inputs.state = state;
                inputs.trigger = trigger;
                inputs.now = START.plus(Duration.ofDays(1));
                OperationDecision decision =
                        OperationDecider.decide(snapshot(StepKind.DRAIN, StepState.RUNNING, inputs));
                if (state.isFinal()) {
                    assertThat(decision.hasChanges()).isFalse();
                    assertThat(decision.actions()).isEmpty();
                }
            }
        }
    }

    @Test
    void ignoresChecksFromBeforeRestart() {
        Inputs inputs = new Inputs();
        inputs.adminState = AdminState.MAINTENANCE;
        inputs.operationObservations = OperationObservations.NONE.withChecks(
                NODE, CheckHistory.NONE.succeeded(START.minusMillis(1)).succeeded(START));
        assertThat(OperationDecider.decide(snapshot(StepKind.AWAIT_HEALTHY, StepState.RUNNING, inputs))
                        .hasChanges())
                .isFalse();
    }

    @Test
    void drainWaitsForGatewayWithStaleTable() {
        Inputs inputs = new Inputs();
        inputs.adminState = AdminState.DRAINING;
        inputs.operationObservations = gateway(new Revision(CHANGED.value() - 1), 0);
        assertThat(OperationDecider.decide(snapshot(StepKind.AWAIT_IDLE, StepState.RUNNING, inputs))
                        .hasChanges())
                .isFalse();
    }

    @Test
    void drainWaitsForNewGatewaysAndForAnEmptyGatewayList() {
        Inputs inputs = new Inputs();
        inputs.adminState = AdminState.DRAINING;
        inputs.operationObservations = gateway(CHANGED, 0);
        for (List<String> gateways : List.of(List.<String>of(), List.of(SimulatedCluster.GATEWAY, "starting"))) {
            inputs.gateways = gateways;
            assertThat(OperationDecider.decide(snapshot(StepKind.AWAIT_IDLE, StepState.RUNNING, inputs))
                            .hasChanges())
                    .isFalse();
        }
    }

    @Test
    void canceledRestartDoesNotRequestSwitchover() {
        Inputs inputs = new Inputs();
        inputs.primary = stableRecord(NODE);
        assertThat(OperationDecider.decide(snapshot(StepKind.SWITCH_OVER, StepState.RUNNING, inputs))
                        .actions())
                .singleElement()
                .isInstanceOf(Action.SwitchOver.class);

        inputs.state = OperationState.CANCELLING;
        OperationDecision decision = OperationDecider.decide(snapshot(StepKind.SWITCH_OVER, StepState.RUNNING, inputs));

        assertThat(decision.actions()).isEmpty();
        assertThat(decision.operation().state()).isEqualTo(OperationState.CANCELLED);
    }

    @Test
    void rejectsDuplicateTransitionAndTransitionFromFinalState() {
        StepTransition step = OperationTransitions.TABLE.steps().getFirst();
        assertThatThrownBy(() -> new OperationTransitions(List.of(), List.of(step, step)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("duplicate transition");
        OperationTransition out = new OperationTransition(
                OperationState.FAILED, Trigger.Kind.TICK, OperationGuard.ALWAYS, OperationState.RUNNING, "never");
        assertThatThrownBy(() -> new OperationTransitions(List.of(out), List.of()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("final state");
        StepTransition outOfStep = new StepTransition(
                StepKind.DRAIN, StepState.SKIPPED, Trigger.Kind.TICK, StepGuard.CAN_START, StepState.RUNNING, "never");
        assertThatThrownBy(() -> new OperationTransitions(List.of(), List.of(outOfStep)))
                .isInstanceOf(IllegalArgumentException.class);
    }

    /**
     * Asserts that changes are journaled, that an operator's request does not finish the operation, and that a repeated
     * tick changes nothing.
     */
    private static void assertValidDecision(OperationSnapshot snapshot, OperationDecision decision) {
        assertThat(decision.journal()).isNotEmpty();
        if (snapshot.trigger().kind() != Trigger.Kind.TICK) {
            assertThat(decision.operation().state().isFinal()).isFalse();
            return;
        }
        OperationSnapshot again = new OperationSnapshot(
                snapshot.now(),
                snapshot.observedSince(),
                new Trigger.Tick(),
                decision.operation(),
                snapshot.cluster(),
                snapshot.gateways(),
                snapshot.observations(),
                snapshot.timeouts());
        assertThat(OperationDecider.decide(again).hasChanges()).isFalse();
    }

    private static Inputs inputsFor(StepTransition transition) {
        Inputs inputs = new Inputs();
        inputs.adminState = switch (transition.kind()) {
            case AWAIT_PEERS, DRAIN, AWAIT_TRAFFIC, WITHDRAW -> AdminState.ENABLED;
            case AWAIT_IDLE, MAINTENANCE -> AdminState.DRAINING;
            case RESTART, AWAIT_HEALTHY, ENABLE -> AdminState.MAINTENANCE;
            case AWAIT_STANDBYS, SWITCH_OVER, RESTART_SERVER, AWAIT_REPLICATION -> AdminState.ENABLED;
        };
        switch (transition.guard()) {
            case NODE_DELETED -> inputs.nodeExists = false;
            case NOT_NEEDED -> {
                inputs.state = OperationState.CANCELLING;
                inputs.earlierStepsSkipped = true;
            }
            case CAN_START -> {}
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
            case CONFIRMED -> {
                inputs.hook = false;
                inputs.state = OperationState.WAITING_FOR_OPERATOR;
                inputs.trigger = new Trigger.Confirm("bob", Optional.empty());
            }
            case CHECKS_PASSED ->
                inputs.operationObservations = OperationObservations.NONE.withChecks(
                        NODE, CheckHistory.NONE.succeeded(START).succeeded(START.plusSeconds(1)));
            case IS_READY -> inputs.healthy = true;
            case SAFE_TO_STOP, SWITCHED_OVER, IS_REPLICATING -> inputs.primary = stableRecord(OTHER);
            case SWITCHOVER_CANCELED -> {
                Duration fence = FailoverPolicy.DEFAULT.timing().fence();
                inputs.postgresql = Optional.of(PostgresSettings.DEFAULT);
                inputs.primary = stableRecord(NODE).withNotBefore(START.plus(fence));
            }
            case SERVER_RESTARTED -> inputs.primary = restarted(MaintenanceTasks.Restart.State.DONE);
            case SERVER_RESTART_ABORTED -> inputs.primary = restarted(MaintenanceTasks.Restart.State.ABORTED);
            case BECAME_PRIMARY -> inputs.primary = unstableRecord(NODE);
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
                        new GatewayNodeView(NODE, table, true, false, outstanding, Optional.empty())));
    }

    private static OperationSnapshot snapshot(StepKind kind, StepState state, Inputs inputs) {
        List<OperationStep> steps = new ArrayList<>();
        for (StepKind any : StepKind.values()) {
            boolean sameOperation = SERVER_STEPS.contains(any) == SERVER_STEPS.contains(kind);
            if (!sameOperation || (any == StepKind.WITHDRAW && kind != StepKind.WITHDRAW)) {
                continue;
            }
            StepState stepState = any.compareTo(kind) < 0
                    ? inputs.earlierStepsSkipped ? StepState.SKIPPED : StepState.SUCCEEDED
                    : any == kind ? state : StepState.PENDING;
            boolean started = stepState != StepState.PENDING && stepState != StepState.SKIPPED;
            steps.add(new OperationStep(
                    any.externalName(),
                    Optional.of(NODE),
                    stepState,
                    started ? Optional.of(START) : Optional.empty(),
                    Optional.empty(),
                    ""));
        }
        if (kind == StepKind.AWAIT_TRAFFIC && state == StepState.FAILED) {
            steps.add(new OperationStep(
                    StepKind.WITHDRAW.externalName(),
                    Optional.of(NODE),
                    StepState.SUCCEEDED,
                    Optional.of(START),
                    Optional.of(START),
                    ""));
        }
        Operation operation = new Operation(
                new OperationId(new UUID(0, 1)),
                OperationType.ROLLING_RESTART,
                SimulatedCluster.SHOP,
                Optional.empty(),
                inputs.state,
                OperationSpecs.rollingRestart(1).parameters().asMap(),
                steps,
                "alice",
                START,
                Optional.empty(),
                Optional.empty(),
                new Revision(9));
        return new OperationSnapshot(
                inputs.now,
                START,
                inputs.trigger,
                operation,
                Optional.of(clusterSnapshot(inputs)),
                inputs.gateways,
                inputs.operationObservations,
                SimulatedCluster.TIMEOUTS);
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
        return unstableRecord(OTHER).with(MaintenanceTasks.NONE.withRestart(NODE, restart.ended(state, "")));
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
            health.put(id, new NodeHealth(id, status, Optional.of(status), 0, START, "2 of 3", CHANGED));
        }
        return new ClusterState.ClusterSnapshot(
                new Cluster(
                        SimulatedCluster.SHOP,
                        SimulatedCluster.settings(inputs.hook).toBuilder()
                                .postgresql(inputs.postgresql)
                                .build(),
                        CHANGED),
                nodes,
                health,
                Optional.of(new ClusterPrimary(SimulatedCluster.SHOP, inputs.primary, Optional.empty(), CHANGED)));
    }
}
