package dev.holdfast.failover.maintenance.decision;

import dev.holdfast.failover.maintenance.decision.OperationObservations.CheckHistory;
import dev.holdfast.failover.maintenance.decision.OperationObservations.GatewayResult;
import dev.holdfast.failover.maintenance.decision.OperationObservations.RestartResult;
import dev.holdfast.model.replication.MaintenanceTasks.Restart;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Node;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The guard conditions of step transitions. */
enum StepGuard {
    NODE_DELETED("the node has been deleted", context -> context.node().isEmpty()),
    STOPPING("the operation is stopping", NodeStep::isStopping),
    STOPPING_BEFORE_CONFIRMATION(
            "the operation is stopping while a manual restart is unconfirmed",
            context -> context.isStopping() && context.restartHook().isEmpty()),
    STOPPING_AS_PRIMARY(
            "the operation is stopping, the node is the primary, and the cluster is stable",
            context -> context.isStopping() && context.replicationStatus().isStablePrimary(context.nodeId())),
    ENOUGH_PEERS("enough other nodes are serving traffic", NodeStep::hasEnoughPeers),
    IS_DRAINING("the node is DRAINING", context -> context.hasAdminState(AdminState.DRAINING)),
    IS_IN_MAINTENANCE("the node is in MAINTENANCE", context -> context.hasAdminState(AdminState.MAINTENANCE)),
    IS_ENABLED("the node is ENABLED", context -> context.hasAdminState(AdminState.ENABLED)),
    CHANGED_EXTERNALLY("another user changed the node's admin state", NodeStep::isChangedExternally),
    GATEWAYS_IDLE(
            "every gateway has applied the change and has no in-flight requests to the node",
            context -> context.allGateways(StepGuard::isIdle)),
    DRAIN_TIMEOUT_ELAPSED(
            "the drain timeout elapsed, and every gateway has applied the change or the operation is forced",
            context -> !context.snapshot()
                            .now()
                            .isBefore(context.step().startedAt().orElseThrow().plus(context.drainTimeout()))
                    && context.allGateways(
                            (node, result) -> context.parameters().force() || hasApplied(node, result))),
    RESTART_COMPLETED(
            "the restart hook reported that the old process exited",
            context -> restartResult(context) instanceof RestartResult.Completed),
    RESTART_REJECTED(
            "the restart hook rejected the request",
            context -> restartResult(context) instanceof RestartResult.Rejected),
    CHECKS_PASSED("the node passed `rise` consecutive health checks since its restart", context -> {
        CheckHistory checkHistory = context.observations().checksOf(context.nodeId());
        return checkHistory.successes() >= context.healthCheck().rise()
                && checkHistory
                        .firstRequestedAt()
                        .filter(first ->
                                !first.isBefore(context.step().startedAt().orElse(first)))
                        .isPresent();
    }),
    IS_READY(
            "the node is enabled, synchronized and healthy",
            context -> context.node()
                    .filter(node -> ServingCapacity.isReady(context.clusterSnapshot(), node))
                    .isPresent()),
    SAFE_TO_STOP(
            "the phase is STEADY, the desired quorum is guaranteed, no restart or clone is in progress, and enough"
                    + " other standbys acknowledge writes",
            context -> context.replicationStatus()
                    .canStop(context.nodeId(), context.parameters().force())),
    SWITCHED_OVER(
            "another node is the primary and the cluster is stable",
            context -> context.replicationStatus().hasSwitchedOverFrom(context.nodeId())),
    SWITCHOVER_CANCELED(
            "a switchover or failover was canceled during this step, and the node is the stable primary",
            NodeStep::isSwitchoverCanceled),
    SERVER_RESTARTED(
            "the server has restarted and accepts writes or follows the primary",
            context -> context.isRestartInState(Restart.State.DONE)),
    SERVER_RESTART_ABORTED(
            "the restart was aborted because it timed out or a role change started",
            context -> context.isRestartInState(Restart.State.ABORTED)),
    BECAME_PRIMARY(
            "the node has become the primary and an in-place restart was not requested",
            context -> context.replicationStatus().isPrimary(context.nodeId())
                    && context.restart().isEmpty()
                    && context.parameters().primary().orElse(PrimaryRestart.SWITCHOVER) == PrimaryRestart.SWITCHOVER),
    IS_REPLICATING(
            "the phase is STEADY, the desired quorum is guaranteed, and the node is the primary or a"
                    + " synchronous or potential standby",
            context -> context.replicationStatus().isReplicating(context.nodeId())),
    TIMED_OUT_WITHOUT_GATEWAYS(
            "the step timed out and no gateway is known",
            context -> context.snapshot().gateways().isEmpty()),
    TIMED_OUT("the step timed out", context -> true);

    private final String description;

    @SuppressWarnings("ImmutableEnumChecker") // The predicates are stateless.
    private final Predicate<NodeStep> condition;

    StepGuard(String description, Predicate<NodeStep> condition) {
        this.description = description;
        this.condition = condition;
    }

    String description() {
        return description;
    }

    boolean holds(NodeStep context) {
        return condition.test(context);
    }

    /** Returns whether the guard is evaluated only after the step's deadline. */
    boolean isTimeout() {
        return this == TIMED_OUT || this == TIMED_OUT_WITHOUT_GATEWAYS;
    }

    /** Returns whether the gateway has applied the node's change and has no in-flight requests to it. */
    static boolean isIdle(Node node, @Nullable GatewayResult result) {
        return hasApplied(node, result)
                && result instanceof GatewayResult.Responded responded
                && responded.view().drained();
    }

    /** Returns whether the gateway confirms that it sends no new requests to the node. */
    static boolean hasApplied(Node node, @Nullable GatewayResult result) {
        return result instanceof GatewayResult.Responded responded
                && !node.version().isAfter(responded.view().tableRevision())
                && !responded.view().takesTraffic();
    }

    private static @Nullable RestartResult restartResult(NodeStep context) {
        return context.observations().restarts().get(context.nodeId());
    }
}
