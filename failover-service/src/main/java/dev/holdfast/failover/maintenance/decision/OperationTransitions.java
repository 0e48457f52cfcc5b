package dev.holdfast.failover.maintenance.decision;

import dev.holdfast.platform.store.operation.StepState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The ways in which running steps end. The first transition whose guard holds is applied. */
final class OperationTransitions {

    private static final Map<StepKind, List<StepTransition>> BY_KIND =
            transitions().stream().collect(Collectors.groupingBy(StepTransition::kind));

    private OperationTransitions() {}

    static List<StepTransition> of(StepKind kind) {
        return BY_KIND.getOrDefault(kind, List.of());
    }

    private static List<StepTransition> transitions() {
        Builder table = new Builder();
        table.of(StepKind.AWAIT_PEERS)
                .addFromRunning(StepGuard.STOPPING, StepState.SKIPPED, "the node is left unchanged")
                .addFromRunning(StepGuard.ENOUGH_PEERS, StepState.SUCCEEDED, "the other nodes can handle the load")
                .addFromRunning(StepGuard.TIMED_OUT, StepState.FAILED, "removing this node would reduce availability");
        table.of(StepKind.DRAIN)
                .addFromRunning(
                        StepGuard.CHANGED_EXTERNALLY,
                        StepState.FAILED,
                        "the user who took the node out of service must enable it")
                .addFromRunning(StepGuard.IS_DRAINING, StepState.SUCCEEDED, "the admin state is stored")
                .addFromRunning(StepGuard.TIMED_OUT, StepState.FAILED, "the admin state could not be set");
        table.of(StepKind.AWAIT_IDLE)
                .addFromRunning(StepGuard.STOPPING, StepState.SKIPPED, "the node returns to service")
                .addFromRunning(
                        StepGuard.CHANGED_EXTERNALLY,
                        StepState.FAILED,
                        "the node was enabled again or is already in maintenance")
                .addFromRunning(StepGuard.GATEWAYS_IDLE, StepState.SUCCEEDED, "the node has no in-flight requests")
                .addFromRunning(StepGuard.TIMED_OUT_WITHOUT_GATEWAYS, StepState.FAILED, "the drain cannot be verified")
                .addFromRunning(
                        StepGuard.TIMED_OUT,
                        StepState.SUCCEEDED,
                        "the drain timeout elapsed; remaining requests may be interrupted");
        table.of(StepKind.MAINTENANCE)
                .addFromRunning(StepGuard.CHANGED_EXTERNALLY, StepState.FAILED, "the node was enabled again")
                .addFromRunning(StepGuard.IS_IN_MAINTENANCE, StepState.SUCCEEDED, "the admin state is stored")
                .addFromRunning(StepGuard.TIMED_OUT, StepState.FAILED, "the admin state could not be set");
        table.of(StepKind.RESTART)
                .addFromRunning(
                        StepGuard.CHANGED_EXTERNALLY,
                        StepState.FAILED,
                        "the node could receive requests during the restart")
                .addFromRunning(
                        StepGuard.RESTART_COMPLETED, StepState.SUCCEEDED, "further responses come from the new process")
                .addFromRunning(StepGuard.RESTART_REJECTED, StepState.FAILED, "a retry would not succeed")
                .addFromRunning(
                        StepGuard.STOPPING_BEFORE_CONFIRMATION,
                        StepState.SKIPPED,
                        "the restart is unconfirmed, so the health checks decide")
                .addFromRunning(StepGuard.TIMED_OUT, StepState.FAILED, "the node was not restarted in time");
        table.of(StepKind.AWAIT_HEALTHY)
                .addFromRunning(
                        StepGuard.CHANGED_EXTERNALLY,
                        StepState.FAILED,
                        "the node could receive requests before it is healthy")
                .addFromRunning(StepGuard.CHECKS_PASSED, StepState.SUCCEEDED, "the restarted node is healthy")
                .addFromRunning(StepGuard.TIMED_OUT, StepState.FAILED, "the restarted node is not healthy");
        table.of(StepKind.ENABLE)
                .addFromRunning(StepGuard.IS_ENABLED, StepState.SUCCEEDED, "the admin state is stored")
                .addFromRunning(StepGuard.TIMED_OUT, StepState.FAILED, "the admin state could not be set");
        table.of(StepKind.AWAIT_TRAFFIC)
                .addFromRunning(
                        StepGuard.CHANGED_EXTERNALLY, StepState.FAILED, "another user took the node out of service")
                .addFromRunning(StepGuard.IS_READY, StepState.SUCCEEDED, "the node is serving again")
                .addFromRunning(
                        StepGuard.STOPPING, StepState.SKIPPED, "the node will serve when it passes its health checks")
                .addFromRunning(StepGuard.TIMED_OUT, StepState.FAILED, "the node did not return to service");
        table.of(StepKind.WITHDRAW)
                .addFromRunning(StepGuard.IS_READY, StepState.SKIPPED, "the node is serving, so it stays enabled")
                .addFromRunning(
                        StepGuard.IS_IN_MAINTENANCE,
                        StepState.SUCCEEDED,
                        "the node cannot return to service unattended")
                .addFromRunning(StepGuard.TIMED_OUT, StepState.FAILED, "the admin state could not be set");
        table.of(StepKind.AWAIT_STANDBYS)
                .addFromRunning(StepGuard.STOPPING, StepState.SKIPPED, "the server is left unchanged")
                .addFromRunning(
                        StepGuard.SAFE_TO_STOP, StepState.SUCCEEDED, "the other standbys can acknowledge writes")
                .addFromRunning(StepGuard.TIMED_OUT, StepState.FAILED, "stopping this server would block writes");
        table.of(StepKind.SWITCH_OVER)
                .addFromRunning(StepGuard.SWITCHED_OVER, StepState.SUCCEEDED, "the node is now a standby")
                .addFromRunning(StepGuard.STOPPING_AS_PRIMARY, StepState.SKIPPED, "the node remains the primary")
                .addFromRunning(
                        StepGuard.SWITCHOVER_CANCELED, StepState.FAILED, "another attempt would interrupt writes again")
                .addFromRunning(StepGuard.TIMED_OUT, StepState.FAILED, "no other node became the primary");
        table.of(StepKind.RESTART_SERVER)
                .addFromRunning(
                        StepGuard.SERVER_RESTARTED, StepState.SUCCEEDED, "the agent reported the restarted server")
                .addFromRunning(StepGuard.SERVER_RESTART_ABORTED, StepState.FAILED, "the restart is no longer pending")
                .addFromRunning(
                        StepGuard.BECAME_PRIMARY, StepState.FAILED, "restarting the node now would interrupt writes")
                .addFromRunning(StepGuard.TIMED_OUT, StepState.FAILED, "the restart request was not accepted");
        table.of(StepKind.AWAIT_REPLICATION)
                .addFromRunning(StepGuard.IS_REPLICATING, StepState.SUCCEEDED, "the next server can be stopped")
                .addFromRunning(StepGuard.STOPPING, StepState.SKIPPED, "the node will resume replication when it can")
                .addFromRunning(
                        StepGuard.TIMED_OUT,
                        StepState.FAILED,
                        "no other server may be stopped until this one recovers");
        return table.transitions;
    }

    /** Collects transitions, one step kind at a time. */
    private static final class Builder {

        private final List<StepTransition> transitions = new ArrayList<>();
        private StepKind kind = StepKind.AWAIT_PEERS;

        Builder of(StepKind next) {
            kind = next;
            return addFromRunning(StepGuard.NODE_DELETED, StepState.FAILED, "the step cannot be completed");
        }

        Builder addFromRunning(StepGuard guard, StepState to, String reason) {
            transitions.add(new StepTransition(kind, guard, to, reason));
            return this;
        }
    }
}
