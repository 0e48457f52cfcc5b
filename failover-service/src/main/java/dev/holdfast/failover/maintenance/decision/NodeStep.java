package dev.holdfast.failover.maintenance.decision;

import dev.holdfast.failover.maintenance.decision.OperationObservations.GatewayResult;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.hook.RestartHook;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.MaintenanceTasks;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.RoutedClusterSpec;
import dev.holdfast.platform.operation.StepHandler;
import dev.holdfast.platform.operation.StepResult;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationState;
import dev.holdfast.platform.store.operation.OperationStep;
import dev.holdfast.platform.store.operation.StepState;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** The handler of one step on one node, and the facts that its guards, actions and status messages query. */
record NodeStep(NodeOperationRules rules, OperationStep step, StepKind kind) implements StepHandler<Action> {

    /** For this long, a primary that is restarted in place is not failed over, although it accepts no writes. */
    private static final Duration IN_PLACE_RESTART_TIMEOUT = Duration.ofMinutes(1);

    OperationSnapshot snapshot() {
        return rules.snapshot();
    }

    OperationObservations observations() {
        return snapshot().observations();
    }

    Operation operation() {
        return rules.graph().operation();
    }

    NodeId nodeId() {
        return step.node().orElseThrow(() -> new IllegalStateException("step " + step.kind() + " has no node"));
    }

    Optional<Node> node() {
        return rules.node(nodeId());
    }

    ClusterSnapshot clusterSnapshot() {
        return snapshot().cluster().orElseThrow(() -> new IllegalStateException("the cluster has been deleted"));
    }

    /** Returns the health check for the node's region. */
    HealthCheck healthCheck() {
        HealthCheck clusterCheck = clusterSnapshot().cluster().spec().check();
        return node().map(node -> clusterCheck.forRegion(node.region())).orElse(clusterCheck);
    }

    OperationParameters parameters() {
        return rules.parameters();
    }

    Optional<RestartHook> restartHook() {
        return snapshot()
                .cluster()
                .flatMap(found -> found.cluster().spec().as(RoutedClusterSpec.class))
                .flatMap(RoutedClusterSpec::restart);
    }

    boolean hasAdminState(AdminState state) {
        return node().filter(node -> node.adminState() == state).isPresent();
    }

    boolean isStopping() {
        return rules.graph().isStopping();
    }

    @Override
    public Optional<StepResult> evaluate() {
        return firstResult(false);
    }

    @Override
    public StepResult onTimeout() {
        return firstResult(true).orElseThrow();
    }

    private Optional<StepResult> firstResult(boolean timedOut) {
        return OperationTransitions.of(kind).stream()
                .filter(transition -> transition.guard().isTimeout() == timedOut
                        && transition.guard().holds(this))
                .findFirst()
                .map(transition -> new StepResult(
                        transition.to(), OperationMessages.stepDetail(transition, this), evidence(transition)));
    }

    private Map<String, Object> evidence(StepTransition transition) {
        Map<String, Object> evidence = new HashMap<>();
        evidence.put("reason", transition.guard().description());
        evidence.put("action", transition.reason());
        node().ifPresent(node -> {
            evidence.put("adminState", node.adminState().name());
            evidence.put("peersInService", peersInService());
        });
        return evidence;
    }

    @Override
    public Optional<Action> action() {
        return node().flatMap(node -> StepActions.of(this, node));
    }

    @Override
    public String runningDetail() {
        return OperationMessages.startedDetail(this);
    }

    @Override
    public Optional<String> skipReason() {
        return node().isEmpty() ? Optional.of(nodeId() + " was deleted.") : Optional.empty();
    }

    @Override
    public boolean requiresApproval() {
        return kind == StepKind.EXTERNAL_RESTART
                || (kind == StepKind.RESTART && restartHook().isEmpty());
    }

    /** A canceled drain enables the node again, and a restarted node that receives no traffic is withdrawn. */
    @Override
    public Optional<OperationStep> compensation() {
        if (kind == StepKind.DRAIN && operation().state() == OperationState.CANCELLING && !hasNodeFailed()) {
            return Optional.of(StepKind.ENABLE.step(nodeId(), List.of()));
        }
        if (kind == StepKind.AWAIT_TRAFFIC
                && step.state() == StepState.FAILED
                && rules.type() == OperationType.ROLLING_RESTART) {
            return Optional.of(StepKind.WITHDRAW.step(nodeId(), List.of()));
        }
        return Optional.empty();
    }

    @Override
    public boolean isNeededWhenStopping() {
        boolean needed = switch (kind) {
            case ENABLE -> hasStarted(StepKind.DRAIN) || hasStarted(StepKind.RESTART);
            case AWAIT_HEALTHY -> hasStarted(StepKind.RESTART);
            default -> false;
        };
        return needed && !hasNodeFailed();
    }

    @Override
    public boolean canStart() {
        return !StepKind.isFirstStepOfNode(step) || rules.canStartNode(step, node().orElseThrow());
    }

    long peersInService() {
        return rules.peersInService(nodeId());
    }

    long peersNeeded() {
        return rules.peersNeeded(nodeId());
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
            case AWAIT_STANDBYS, SWITCH_OVER, RESTART_SERVER, EXTERNAL_RESTART, AWAIT_REPLICATION -> false;
        };
    }

    @Override
    public Duration timeout() {
        OperationTimeouts timeouts = snapshot().timeouts();
        OperationParameters requested = parameters();
        return switch (kind()) {
            case AWAIT_PEERS, AWAIT_STANDBYS -> timeouts.peersTimeout();
            case DRAIN, MAINTENANCE, ENABLE, WITHDRAW -> timeouts.commandTimeout();
            // The extra time is for gateways that have not confirmed the change yet.
            case AWAIT_IDLE -> drainTimeout().plus(timeouts.commandTimeout());
            case RESTART ->
                requested
                        .restartTimeout()
                        .orElseGet(() -> restartHook()
                                .map(hook -> max(timeouts.restartTimeout(), hook.timeout()))
                                .orElse(timeouts.confirmationTimeout()));
            case SWITCH_OVER, AWAIT_HEALTHY -> requested.restartTimeout().orElse(timeouts.restartTimeout());
            // The restart times out first; the extra time is for submitting the request and observing the result.
            case RESTART_SERVER -> serverRestartTimeout().plus(timeouts.commandTimeout());
            case EXTERNAL_RESTART -> requested.restartTimeout().orElse(timeouts.confirmationTimeout());
            case AWAIT_REPLICATION -> requested.healthyTimeout().orElse(timeouts.healthyTimeout());
            case AWAIT_TRAFFIC ->
                rules.type() == OperationType.ENABLE
                        ? requested.timeout().orElse(timeouts.healthyTimeout())
                        : requested.healthyTimeout().orElse(timeouts.healthyTimeout());
        };
    }

    /** Returns how long in-flight requests may take to finish. */
    Duration drainTimeout() {
        return parameters()
                .timeout()
                .orElseGet(() -> clusterSnapshot().cluster().spec().drainTimeout());
    }

    /** Returns whether at least one gateway is known, and the latest result of each satisfies the condition. */
    boolean allGateways(BiPredicate<Node, @Nullable GatewayResult> condition) {
        Map<String, GatewayResult> results = observations().gateways().getOrDefault(nodeId(), Map.of());
        List<String> gateways = snapshot().gateways();
        return !gateways.isEmpty()
                && node().filter(node ->
                                gateways.stream().allMatch(gateway -> condition.test(node, results.get(gateway))))
                        .isPresent();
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
        Instant startedAt = step.startedAt().orElseThrow();
        return replicationStatus().isStablePrimary(nodeId())
                && clusterSnapshot()
                        .cluster()
                        .spec()
                        .failoverPolicy()
                        .map(policy -> policy.timing().fence())
                        .flatMap(fence -> replicationStatus()
                                .record()
                                .map(known -> known.notBefore().minus(fence)))
                        .filter(canceledAt -> !canceledAt.isBefore(startedAt))
                        .isPresent();
    }

    /** Returns the server restart that this operation requested, or empty if it has not requested one. */
    Optional<MaintenanceTasks.Restart> restart() {
        return replicationStatus().findRestart(nodeId(), operation().id());
    }

    boolean isRestartInState(MaintenanceTasks.Restart.State state) {
        return restart().filter(restart -> restart.state() == state).isPresent();
    }

    private boolean hasStarted(StepKind other) {
        return rules.graph()
                .step(other.stepId(nodeId()))
                .flatMap(OperationStep::startedAt)
                .isPresent();
    }

    private boolean hasNodeFailed() {
        return Arrays.stream(StepKind.values())
                .flatMap(other -> rules.graph().step(other.stepId(nodeId())).stream())
                .anyMatch(other -> other.state() == StepState.FAILED);
    }

    private static Duration max(Duration one, Duration other) {
        return one.compareTo(other) >= 0 ? one : other;
    }
}
