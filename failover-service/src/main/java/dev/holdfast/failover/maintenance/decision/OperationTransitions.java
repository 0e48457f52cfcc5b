package dev.holdfast.failover.maintenance.decision;

import static dev.holdfast.platform.store.operation.StepState.FAILED;
import static dev.holdfast.platform.store.operation.StepState.SKIPPED;
import static dev.holdfast.platform.store.operation.StepState.SUCCEEDED;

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
                .add(StepGuard.STOPPING, SKIPPED, "the node is left unchanged")
                .add(StepGuard.ENOUGH_PEERS, SUCCEEDED, "the other nodes can handle the load")
                .add(StepGuard.TIMED_OUT, FAILED, "removing this node would reduce availability");
        table.of(StepKind.DRAIN)
                .add(StepGuard.CHANGED_EXTERNALLY, FAILED, "the user who took the node out of service must enable it")
                .add(StepGuard.IS_DRAINING, SUCCEEDED, "the admin state is stored")
                .add(StepGuard.TIMED_OUT, FAILED, "the admin state could not be set");
        table.of(StepKind.AWAIT_IDLE)
                .add(StepGuard.STOPPING, SKIPPED, "the node returns to service")
                .add(StepGuard.CHANGED_EXTERNALLY, FAILED, "the node was enabled again or is already in maintenance")
                .add(StepGuard.GATEWAYS_IDLE, SUCCEEDED, "the node has no in-flight requests")
                .add(StepGuard.DRAIN_TIMEOUT_ELAPSED, SUCCEEDED, "remaining requests may be interrupted")
                .add(StepGuard.TIMED_OUT_WITHOUT_GATEWAYS, FAILED, "the drain cannot be verified")
                .add(StepGuard.TIMED_OUT, FAILED, "a gateway may still send requests to the node");
        table.of(StepKind.MAINTENANCE)
                .add(StepGuard.CHANGED_EXTERNALLY, FAILED, "the node was enabled again")
                .add(StepGuard.IS_IN_MAINTENANCE, SUCCEEDED, "the admin state is stored")
                .add(StepGuard.TIMED_OUT, FAILED, "the admin state could not be set");
        table.of(StepKind.RESTART)
                .add(StepGuard.CHANGED_EXTERNALLY, FAILED, "the node could receive requests during the restart")
                .add(StepGuard.RESTART_COMPLETED, SUCCEEDED, "further responses come from the new process")
                .add(StepGuard.RESTART_REJECTED, FAILED, "a retry would not succeed")
                .add(
                        StepGuard.STOPPING_BEFORE_CONFIRMATION,
                        SKIPPED,
                        "the restart is unconfirmed, so the health checks decide")
                .add(StepGuard.TIMED_OUT, FAILED, "the node was not restarted in time");
        table.of(StepKind.AWAIT_HEALTHY)
                .add(StepGuard.CHANGED_EXTERNALLY, FAILED, "the node could receive requests before it is healthy")
                .add(StepGuard.CHECKS_PASSED, SUCCEEDED, "the restarted node is healthy")
                .add(StepGuard.TIMED_OUT, FAILED, "the restarted node is not healthy");
        table.of(StepKind.ENABLE)
                .add(StepGuard.IS_ENABLED, SUCCEEDED, "the admin state is stored")
                .add(StepGuard.TIMED_OUT, FAILED, "the admin state could not be set");
        table.of(StepKind.AWAIT_TRAFFIC)
                .add(StepGuard.CHANGED_EXTERNALLY, FAILED, "another user took the node out of service")
                .add(StepGuard.IS_READY, SUCCEEDED, "the node is serving again")
                .add(StepGuard.STOPPING, SKIPPED, "the node will serve when it passes its health checks")
                .add(StepGuard.TIMED_OUT, FAILED, "the node did not return to service");
        table.of(StepKind.WITHDRAW)
                .add(StepGuard.IS_READY, SKIPPED, "the node is serving, so it stays enabled")
                .add(StepGuard.IS_IN_MAINTENANCE, SUCCEEDED, "the node cannot return to service unattended")
                .add(StepGuard.TIMED_OUT, FAILED, "the admin state could not be set");
        table.of(StepKind.AWAIT_STANDBYS)
                .add(StepGuard.STOPPING, SKIPPED, "the server is left unchanged")
                .add(StepGuard.SAFE_TO_STOP, SUCCEEDED, "the other standbys can acknowledge writes")
                .add(StepGuard.TIMED_OUT, FAILED, "stopping this server would block writes");
        table.of(StepKind.SWITCH_OVER)
                .add(StepGuard.SWITCHED_OVER, SUCCEEDED, "the node is now a standby")
                .add(StepGuard.STOPPING_AS_PRIMARY, SKIPPED, "the node remains the primary")
                .add(StepGuard.SWITCHOVER_CANCELED, FAILED, "another attempt would interrupt writes again")
                .add(StepGuard.TIMED_OUT, FAILED, "no other node became the primary");
        table.of(StepKind.RESTART_SERVER)
                .add(StepGuard.SERVER_RESTARTED, SUCCEEDED, "the agent reported the restarted server")
                .add(StepGuard.SERVER_RESTART_ABORTED, FAILED, "the restart is no longer pending")
                .add(StepGuard.BECAME_PRIMARY, FAILED, "restarting the node now would interrupt writes")
                .add(StepGuard.TIMED_OUT, FAILED, "the restart request was not accepted");
        table.of(StepKind.EXTERNAL_RESTART)
                .add(StepGuard.BECAME_PRIMARY, FAILED, "restarting the node now would interrupt writes")
                .add(StepGuard.TIMED_OUT, FAILED, "the restart was not confirmed in time");
        table.of(StepKind.AWAIT_REPLICATION)
                .add(StepGuard.IS_REPLICATING, SUCCEEDED, "the next server can be stopped")
                .add(StepGuard.STOPPING, SKIPPED, "the node will resume replication when it can")
                .add(StepGuard.TIMED_OUT, FAILED, "no other server may be stopped until this one recovers");
        return table.transitions;
    }

    /** Collects transitions, one step kind at a time. */
    private static final class Builder {

        private final List<StepTransition> transitions = new ArrayList<>();
        private StepKind kind = StepKind.AWAIT_PEERS;

        Builder of(StepKind next) {
            kind = next;
            return add(StepGuard.NODE_DELETED, FAILED, "the step cannot be completed");
        }

        Builder add(StepGuard guard, StepState to, String reason) {
            transitions.add(new StepTransition(kind, guard, to, reason));
            return this;
        }
    }
}
