package dev.holdfast.failover.operation;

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
                .running(StepGuard.STOPPING, StepState.SKIPPED, "the node is left unchanged")
                .running(StepGuard.ENOUGH_PEERS, StepState.SUCCEEDED, "the other nodes can handle the load")
                .running(StepGuard.TIMED_OUT, StepState.FAILED, "removing this node would reduce availability");
        table.of(StepKind.DRAIN)
                .running(
                        StepGuard.CHANGED_EXTERNALLY,
                        StepState.FAILED,
                        "the user who took the node out of service must enable it")
                .running(StepGuard.IS_DRAINING, StepState.SUCCEEDED, "the admin state is stored")
                .running(StepGuard.TIMED_OUT, StepState.FAILED, "the admin state could not be set");
        table.of(StepKind.AWAIT_IDLE)
                .running(StepGuard.STOPPING, StepState.SKIPPED, "the node returns to service")
                .running(
                        StepGuard.CHANGED_EXTERNALLY,
                        StepState.FAILED,
                        "the node was enabled again or is already in maintenance")
                .running(StepGuard.GATEWAYS_IDLE, StepState.SUCCEEDED, "the node has no in-flight requests")
                .running(StepGuard.TIMED_OUT_WITHOUT_GATEWAYS, StepState.FAILED, "the drain cannot be verified")
                .running(
                        StepGuard.TIMED_OUT,
                        StepState.SUCCEEDED,
                        "the drain timeout elapsed; remaining requests may be interrupted");
        table.of(StepKind.MAINTENANCE)
                .running(StepGuard.CHANGED_EXTERNALLY, StepState.FAILED, "the node was enabled again")
                .running(StepGuard.IS_IN_MAINTENANCE, StepState.SUCCEEDED, "the admin state is stored")
                .running(StepGuard.TIMED_OUT, StepState.FAILED, "the admin state could not be set");
        table.of(StepKind.RESTART)
                .running(
                        StepGuard.CHANGED_EXTERNALLY,
                        StepState.FAILED,
                        "the node could receive requests during the restart")
                .running(
                        StepGuard.RESTART_COMPLETED, StepState.SUCCEEDED, "further responses come from the new process")
                .running(StepGuard.RESTART_REJECTED, StepState.FAILED, "a retry would not succeed")
                .running(
                        StepGuard.STOPPING_BEFORE_CONFIRMATION,
                        StepState.SKIPPED,
                        "the restart is unconfirmed, so the health checks decide")
                .running(StepGuard.TIMED_OUT, StepState.FAILED, "the node was not restarted in time");
        table.of(StepKind.AWAIT_HEALTHY)
                .running(
                        StepGuard.CHANGED_EXTERNALLY,
                        StepState.FAILED,
                        "the node could receive requests before it is healthy")
                .running(StepGuard.CHECKS_PASSED, StepState.SUCCEEDED, "the restarted node is healthy")
                .running(StepGuard.TIMED_OUT, StepState.FAILED, "the restarted node is not healthy");
        table.of(StepKind.ENABLE)
                .running(StepGuard.IS_ENABLED, StepState.SUCCEEDED, "the admin state is stored")
                .running(StepGuard.TIMED_OUT, StepState.FAILED, "the admin state could not be set");
        table.of(StepKind.AWAIT_TRAFFIC)
                .running(StepGuard.CHANGED_EXTERNALLY, StepState.FAILED, "another user took the node out of service")
                .running(StepGuard.IS_READY, StepState.SUCCEEDED, "the node is serving again")
                .running(StepGuard.STOPPING, StepState.SKIPPED, "the node will serve when it passes its health checks")
                .running(StepGuard.TIMED_OUT, StepState.FAILED, "the node did not return to service");
        table.of(StepKind.WITHDRAW)
                .running(StepGuard.IS_READY, StepState.SKIPPED, "the node is serving, so it stays enabled")
                .running(
                        StepGuard.IS_IN_MAINTENANCE,
                        StepState.SUCCEEDED,
                        "the node cannot return to service unattended")
                .running(StepGuard.TIMED_OUT, StepState.FAILED, "the admin state could not be set");
        table.of(StepKind.AWAIT_STANDBYS)
                .running(StepGuard.STOPPING, StepState.SKIPPED, "the server is left unchanged")
                .running(StepGuard.SAFE_TO_STOP, StepState.SUCCEEDED, "the other standbys can acknowledge writes")
                .running(StepGuard.TIMED_OUT, StepState.FAILED, "stopping this server would block writes");
        table.of(StepKind.SWITCH_OVER)
                .running(StepGuard.SWITCHED_OVER, StepState.SUCCEEDED, "the node is now a standby")
                .running(StepGuard.STOPPING_AS_PRIMARY, StepState.SKIPPED, "the node remains the primary")
                .running(
                        StepGuard.SWITCHOVER_CANCELED, StepState.FAILED, "another attempt would interrupt writes again")
                .running(StepGuard.TIMED_OUT, StepState.FAILED, "no other node became the primary");
        table.of(StepKind.RESTART_SERVER)
                .running(StepGuard.SERVER_RESTARTED, StepState.SUCCEEDED, "the agent reported the restarted server")
                .running(StepGuard.SERVER_RESTART_ABORTED, StepState.FAILED, "the restart is no longer pending")
                .running(StepGuard.BECAME_PRIMARY, StepState.FAILED, "restarting the node now would interrupt writes")
                .running(StepGuard.TIMED_OUT, StepState.FAILED, "the restart request was not accepted");
        table.of(StepKind.AWAIT_REPLICATION)
                .running(StepGuard.IS_REPLICATING, StepState.SUCCEEDED, "the next server can be stopped")
                .running(StepGuard.STOPPING, StepState.SKIPPED, "the node will resume replication when it can")
                .running(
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
            return running(StepGuard.NODE_DELETED, StepState.FAILED, "the step cannot be completed");
        }

        Builder running(StepGuard guard, StepState to, String reason) {
            transitions.add(new StepTransition(kind, guard, to, reason));
            return this;
        }
    }
}
