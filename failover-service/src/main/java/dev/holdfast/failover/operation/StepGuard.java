package dev.holdfast.failover.operation;

import dev.holdfast.failover.operation.Evidence.Checks;
import dev.holdfast.failover.operation.Evidence.GatewayAnswer;
import dev.holdfast.failover.operation.Evidence.RestartAnswer;
import dev.holdfast.model.operation.StepState;
import dev.holdfast.model.replication.Servicing.Restart;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Node;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The conditions on which a step takes an edge. */
enum StepGuard {
    NODE_GONE("the node has been deleted", situation -> situation.node().isEmpty()),
    NOT_NEEDED(
            "the operation ends early and the node is safe without this step",
            situation -> situation.isStopping() && !situation.isNeededForSafety()),
    HAS_TURN("it is this step's turn", StepSituation::hasTurn),
    STOPPING("the operation ends early", StepSituation::isStopping),
    STOPPING_BEFORE_CONFIRMATION(
            "the operation ends early, and an operator was to restart the node",
            situation -> situation.isStopping() && situation.hook().isEmpty()),
    STOPPING_AS_PRIMARY(
            "the operation ends early, the node is the primary, and all is settled",
            situation -> situation.isStopping() && situation.replicating().isSettledOn(situation.nodeId())),
    ENOUGH_PEERS("enough other nodes take traffic", StepSituation::hasEnoughPeers),
    IS_DRAINING("the node is DRAINING", situation -> situation.isAdministered(AdminState.DRAINING)),
    IS_IN_MAINTENANCE("the node is in MAINTENANCE", situation -> situation.isAdministered(AdminState.MAINTENANCE)),
    IS_ENABLED("the node is ENABLED", situation -> situation.isAdministered(AdminState.ENABLED)),
    CHANGED_BY_OTHERS("somebody else has changed the node's admin state", StepSituation::isChangedByOthers),
    GATEWAYS_IDLE("every gateway routes by a table that knows of it and has no request left at the node", situation -> {
        Map<String, GatewayAnswer> answers =
                situation.snapshot().evidence().gateways().getOrDefault(situation.nodeId(), Map.of());
        Optional<Node> node = situation.node();
        return !situation.snapshot().gateways().isEmpty()
                && node.isPresent()
                && situation.snapshot().gateways().stream()
                        .allMatch(gateway -> isIdle(node.get(), answers.get(gateway)));
    }),
    RESTART_DONE(
            "the restart hook answered that the old process has ended",
            situation -> restart(situation) instanceof RestartAnswer.Done),
    RESTART_REFUSED("the restart hook declined", situation -> restart(situation) instanceof RestartAnswer.Refused),
    CONFIRMED(
            "it waits for an operator, who confirms this node",
            situation -> waitsForOperator(situation)
                    && situation.snapshot().trigger() instanceof Trigger.Confirm confirm
                    && confirm.node().map(situation.nodeId()::equals).orElseGet(() -> onlyOneWaits(situation))),
    ANSWERED("the node has answered `rise` checks in a row since its restart", situation -> {
        Checks checks = situation.snapshot().evidence().checksOf(situation.nodeId());
        return checks.successes() >= situation.check().rise()
                && checks.firstAskedAt()
                        .filter(first ->
                                !first.isBefore(situation.step().startedAt().orElse(first)))
                        .isPresent();
    }),
    IS_READY(
            "the node is enabled, synchronised and healthy",
            situation -> situation
                    .node()
                    .filter(node -> Serving.isReady(situation.members(), node))
                    .isPresent()),
    CAN_BE_SPARED(
            "the primary is STEADY, its synchronous settings are claimed, nothing is being restarted or cloned, and enough"
                    + " other standbys acknowledge writes",
            situation -> situation
                    .replicating()
                    .canSpare(situation.nodeId(), situation.parameters().force())),
    SWITCHED_OVER(
            "another node is the primary, and all is settled",
            situation -> situation.replicating().isSwitchedFrom(situation.nodeId())),
    CALLED_OFF(
            "a switchover or failover that began since was called off: the node is the primary, and all is settled",
            StepSituation::isCalledOff),
    SERVER_RESTARTED(
            "the server runs anew, and takes writes or follows", situation -> situation.isRestart(Restart.State.DONE)),
    SERVER_RESTART_GIVEN_UP(
            "the restart was given up: it took too long, or roles began to change",
            situation -> situation.isRestart(Restart.State.GIVEN_UP)),
    BECAME_PRIMARY(
            "the node has become the primary, and it was not asked to restart a primary in its place",
            situation -> situation.replicating().isPrimary(situation.nodeId())
                    && situation.restart().isEmpty()
                    && situation.parameters().primary().orElse(PrimaryRestart.SWITCHOVER) == PrimaryRestart.SWITCHOVER),
    IS_REPLICATING(
            "the primary is STEADY, the synchronous settings are claimed, and the node is the primary or among the"
                    + " synchronous standbys",
            situation -> situation.replicating().isReplicating(situation.nodeId())),
    TIMED_OUT_WITHOUT_GATEWAYS(
            "the step timed out and no gateway is known",
            situation -> situation.snapshot().gateways().isEmpty()
                    && !situation.snapshot().now().isBefore(situation.deadline())),
    TIME_IS_UP("its time is up", situation -> !situation.snapshot().now().isBefore(situation.deadline()));

    private final String description;

    @SuppressWarnings("ImmutableEnumChecker") // Each is a function of its argument alone.
    private final Predicate<StepSituation> condition;

    StepGuard(String description, Predicate<StepSituation> condition) {
        this.description = description;
        this.condition = condition;
    }

    String description() {
        return description;
    }

    boolean holds(StepSituation situation) {
        return condition.test(situation);
    }

    /** Whether the step goes on only when an operator confirms. */
    static boolean waitsForOperator(StepSituation situation) {
        return situation.kind() == StepKind.RESTART
                && situation.step().state() == StepState.RUNNING
                && situation.hook().isEmpty();
    }

    /** The steps that go on only when an operator confirms. */
    static Stream<StepSituation> waitingForOperator(Progress progress) {
        return progress.nodesUnderWay().stream()
                .flatMap(node -> progress.firstOpen(node).stream())
                .map(place -> new StepSituation(progress, progress.step(place)))
                .filter(StepGuard::waitsForOperator);
    }

    private static boolean onlyOneWaits(StepSituation situation) {
        return waitingForOperator(situation.progress()).count() == 1;
    }

    /** Whether the gateway has let go of the node: it knows the change, and what it sent before has ended. */
    static boolean isIdle(Node node, @Nullable GatewayAnswer answer) {
        return answer instanceof GatewayAnswer.Answered answered
                && !node.version().isAfter(answered.view().tableRevision())
                && !answered.view().takesTraffic()
                && answered.view().hasNothingLeft();
    }

    private static @Nullable RestartAnswer restart(StepSituation situation) {
        return situation.snapshot().evidence().restarts().get(situation.nodeId());
    }
}
