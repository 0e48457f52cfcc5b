package dev.holdfast.failover.operation;

import dev.holdfast.model.operation.OperationState;
import dev.holdfast.model.operation.OperationStep;
import dev.holdfast.model.operation.OperationType;
import dev.holdfast.model.operation.StepState;
import dev.holdfast.model.replication.MaintenanceTasks;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.HealthCheck;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.RestartHook;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/** A step together with the state of its operation, as queried by guards, actions and status messages. */
record StepContext(OperationProgress progress, OperationStep step) {

    /** For this long, a primary that is restarted in place is not failed over, although it accepts no writes. */
    private static final Duration IN_PLACE_RESTART_TIMEOUT = Duration.ofMinutes(1);

    OperationSnapshot snapshot() {
        return progress.snapshot();
    }

    StepKind kind() {
        return StepKind.of(step);
    }

    NodeId nodeId() {
        return step.node().orElseThrow(() -> new IllegalStateException("step " + step.kind() + " has no node"));
    }

    Optional<Node> node() {
        return progress.node(nodeId());
    }

    ClusterState.ClusterSnapshot clusterSnapshot() {
        return snapshot().cluster().orElseThrow(() -> new IllegalStateException("the cluster has been deleted"));
    }

    /** Returns the health check for the node's region. */
    HealthCheck healthCheck() {
        HealthCheck clusterCheck = clusterSnapshot().cluster().settings().check();
        return node().map(node -> clusterCheck.forRegion(node.region())).orElse(clusterCheck);
    }

    OperationParameters parameters() {
        return progress.parameters();
    }

    Optional<RestartHook> restartHook() {
        return snapshot().cluster().flatMap(found -> found.cluster().settings().restart());
    }

    boolean hasAdminState(AdminState state) {
        return node().filter(node -> node.adminState() == state).isPresent();
    }

    /** Returns whether the operation is stopping early, because it was canceled or a step failed. */
    boolean isStopping() {
        return progress.state() == OperationState.CANCELLING || progress.hasFailed();
    }

    /** Returns whether a stopping operation still needs this step to leave the node in a safe state. */
    boolean isNeededForSafety() {
        boolean intact = !progress.hasFailed(nodeId());
        return switch (kind()) {
            case WITHDRAW -> true;
            case ENABLE -> intact && (hasStarted(StepKind.DRAIN) || hasStarted(StepKind.RESTART));
            case AWAIT_HEALTHY -> intact && hasStarted(StepKind.RESTART);
            case AWAIT_PEERS, DRAIN, AWAIT_IDLE, MAINTENANCE, RESTART, AWAIT_TRAFFIC -> false;
            case AWAIT_STANDBYS, SWITCH_OVER, RESTART_SERVER, AWAIT_REPLICATION -> false;
        };
    }

    /**
     * Returns whether this step, the first unfinished one of its node, may start. Nodes start in order, up to
     * {@code maxUnavailable} at a time within one zone.
     */
    boolean canStart() {
        return !kind().isFirstStepOfNode() || canStartNode();
    }

    private boolean canStartNode() {
        Set<NodeId> inProgress = progress.nodesInProgress();
        return progress.isNextToStart(step)
                && inProgress.size() < parameters().maxUnavailable().orElse(1)
                && inProgress.stream()
                        .flatMap(other -> progress.node(other).stream())
                        .allMatch(other -> node().filter(own -> RestartOrder.inSameZone(own, other))
                                .isPresent());
    }

    long peersInService() {
        return progress.peersInService(nodeId());
    }

    long peersNeeded() {
        return progress.peersNeeded(nodeId());
    }

    /** Returns whether the node may be taken out of service. */
    boolean hasEnoughPeers() {
        return peersInService() >= peersNeeded();
    }

    /** Returns whether the admin state that the step depends on has been changed. */
    boolean isChangedExternally() {
        return switch (kind()) {
            case AWAIT_IDLE -> !hasAdminState(AdminState.DRAINING);
            // This step may already have set MAINTENANCE.
            case MAINTENANCE -> hasAdminState(AdminState.ENABLED);
            case RESTART, AWAIT_HEALTHY -> !hasAdminState(AdminState.MAINTENANCE);
            case AWAIT_TRAFFIC -> !hasAdminState(AdminState.ENABLED);
            // A node that was already in maintenance at planning time has no drain step.
            case DRAIN -> hasAdminState(AdminState.MAINTENANCE);
            case AWAIT_PEERS, ENABLE, WITHDRAW -> false;
            case AWAIT_STANDBYS, SWITCH_OVER, RESTART_SERVER, AWAIT_REPLICATION -> false;
        };
    }

    /** Returns the step's deadline, extended so that a reconciler outage alone never causes a timeout. */
    Instant deadline() {
        Duration timeout = timeout();
        Instant planned = step.startedAt().orElse(snapshot().now()).plus(timeout);
        Duration grace = snapshot().timeouts().resumeGrace();
        Instant afterGap = snapshot().observedSince().plus(timeout.compareTo(grace) < 0 ? timeout : grace);
        return planned.isAfter(afterGap) ? planned : afterGap;
    }

    /** Returns how long the step may take. */
    Duration timeout() {
        OperationTimeouts timeouts = snapshot().timeouts();
        OperationParameters requested = parameters();
        return switch (kind()) {
            case AWAIT_PEERS, AWAIT_STANDBYS -> timeouts.peersTimeout();
            case DRAIN, MAINTENANCE, ENABLE, WITHDRAW -> timeouts.commandTimeout();
            case AWAIT_IDLE ->
                requested
                        .timeout()
                        .orElseGet(() -> clusterSnapshot().cluster().settings().drainTimeout());
            case RESTART ->
                requested
                        .restartTimeout()
                        .orElseGet(() -> restartHook()
                                .map(hook -> max(timeouts.restartTimeout(), hook.timeout()))
                                .orElse(timeouts.confirmationTimeout()));
            case SWITCH_OVER -> requested.restartTimeout().orElse(timeouts.restartTimeout());
            // The restart times out first; the extra time is for submitting the request and observing the result.
            case RESTART_SERVER -> serverRestartTimeout().plus(timeouts.commandTimeout());
            case AWAIT_REPLICATION -> requested.healthyTimeout().orElse(timeouts.healthyTimeout());
            case AWAIT_HEALTHY -> requested.restartTimeout().orElse(timeouts.restartTimeout());
            case AWAIT_TRAFFIC ->
                snapshot().operation().type() == OperationType.ENABLE
                        ? requested.timeout().orElse(timeouts.healthyTimeout())
                        : requested.healthyTimeout().orElse(timeouts.healthyTimeout());
        };
    }

    Duration serverRestartTimeout() {
        return parameters()
                .restartTimeout()
                .orElse(
                        replicationStatus().isPrimary(nodeId())
                                ? IN_PLACE_RESTART_TIMEOUT
                                : snapshot().timeouts().restartTimeout());
    }

    ReplicationStatus replicationStatus() {
        return ReplicationStatus.of(clusterSnapshot());
    }

    /**
     * Returns whether the node is still the primary after a role change was canceled during this step. The time of the
     * cancellation is derived from the record, which then delays the next failover by the fencing timeout.
     */
    boolean isSwitchoverCanceled() {
        Instant startedAt = step.startedAt().orElse(snapshot().now());
        return replicationStatus().isStablePrimary(nodeId())
                && clusterSnapshot()
                        .cluster()
                        .settings()
                        .failover()
                        .map(policy -> policy.timing().fence())
                        .flatMap(fence -> replicationStatus()
                                .record()
                                .map(known -> known.notBefore().minus(fence)))
                        .filter(canceledAt -> !canceledAt.isBefore(startedAt))
                        .isPresent();
    }

    /** Returns the server restart that this operation requested, or empty if it has not requested one. */
    Optional<MaintenanceTasks.Restart> restart() {
        return replicationStatus().restart(nodeId(), snapshot().operation().id());
    }

    boolean isRestartInState(MaintenanceTasks.Restart.State state) {
        return restart().filter(restart -> restart.state() == state).isPresent();
    }

    private boolean hasStarted(StepKind other) {
        return progress.stepsOf(nodeId()).stream()
                .anyMatch(any -> StepKind.of(any) == other && any.startedAt().isPresent());
    }

    static boolean isFinished(StepState state) {
        return state != StepState.PENDING && state != StepState.RUNNING;
    }

    private static Duration max(Duration one, Duration other) {
        return one.compareTo(other) >= 0 ? one : other;
    }
}
