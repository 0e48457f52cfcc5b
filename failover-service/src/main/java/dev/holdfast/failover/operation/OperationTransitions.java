package dev.holdfast.failover.operation;

import static dev.holdfast.failover.operation.Trigger.Kind.CANCEL;
import static dev.holdfast.failover.operation.Trigger.Kind.CONFIRM;
import static dev.holdfast.failover.operation.Trigger.Kind.TICK;

import dev.holdfast.model.operation.OperationState;
import dev.holdfast.model.operation.StepState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The transition table for operations and their steps. From each state, the first transition whose guard holds is
 * applied.
 *
 * <p>The constructor rejects duplicates, self-transitions and transitions out of a final state.
 */
final class OperationTransitions {

    static final OperationTransitions TABLE = new OperationTransitions(operationTransitions(), stepTransitions());

    private final List<OperationTransition> operations;
    private final List<StepTransition> steps;
    private final Map<StepKind, List<StepTransition>> byKind;

    OperationTransitions(List<OperationTransition> operations, List<StepTransition> steps) {
        this.operations = List.copyOf(operations);
        this.steps = List.copyOf(steps);
        this.byKind = this.steps.stream().collect(Collectors.groupingBy(StepTransition::kind));
        Set<List<Object>> seen = new HashSet<>();
        for (OperationTransition transition : operations) {
            requireValid(
                    transition,
                    !transition.from().isFinal() && transition.from() != transition.to(),
                    seen.add(List.of(transition.from(), transition.trigger(), transition.guard())));
        }
        for (StepTransition transition : steps) {
            requireValid(
                    transition,
                    !StepContext.isFinished(transition.from()) && transition.from() != transition.to(),
                    seen.add(List.of(transition.kind(), transition.from(), transition.trigger(), transition.guard())));
        }
    }

    List<OperationTransition> operations() {
        return operations;
    }

    List<StepTransition> steps() {
        return steps;
    }

    List<StepTransition> stepsOf(StepKind kind) {
        return byKind.getOrDefault(kind, List.of());
    }

    private static void requireValid(Object transition, boolean changesActiveState, boolean isUnique) {
        if (!changesActiveState) {
            throw new IllegalArgumentException(
                    "transition leaves a final state or does not change the state: " + transition);
        }
        if (!isUnique) {
            throw new IllegalArgumentException("duplicate transition for the same guard: " + transition);
        }
    }

    private static List<OperationTransition> operationTransitions() {
        return List.of(
                new OperationTransition(
                        OperationState.RUNNING,
                        CANCEL,
                        OperationGuard.ALWAYS,
                        OperationState.CANCELLING,
                        "an operator requested cancellation"),
                new OperationTransition(
                        OperationState.WAITING_FOR_OPERATOR,
                        CANCEL,
                        OperationGuard.ALWAYS,
                        OperationState.CANCELLING,
                        "an operator requested cancellation"),
                new OperationTransition(
                        OperationState.RUNNING,
                        TICK,
                        OperationGuard.OPERATOR_NEEDED,
                        OperationState.WAITING_FOR_OPERATOR,
                        "the next step requires an operator"),
                new OperationTransition(
                        OperationState.WAITING_FOR_OPERATOR,
                        TICK,
                        OperationGuard.OPERATOR_NOT_NEEDED,
                        OperationState.RUNNING,
                        "the operator confirmed, or the wait ended for another reason"),
                new OperationTransition(
                        OperationState.RUNNING,
                        TICK,
                        OperationGuard.FINISHED_WITH_FAILURE,
                        OperationState.FAILED,
                        "a step failed, and the affected nodes were left in the safest possible state"),
                new OperationTransition(
                        OperationState.RUNNING,
                        TICK,
                        OperationGuard.FINISHED,
                        OperationState.SUCCEEDED,
                        "all steps completed"),
                new OperationTransition(
                        OperationState.CANCELLING,
                        TICK,
                        OperationGuard.FINISHED_WITH_FAILURE,
                        OperationState.FAILED,
                        "a step failed during cancellation"),
                new OperationTransition(
                        OperationState.CANCELLING,
                        TICK,
                        OperationGuard.FINISHED,
                        OperationState.CANCELLED,
                        "every node is in a safe state"));
    }

    private static List<StepTransition> stepTransitions() {
        Builder table = new Builder();
        for (StepKind kind : StepKind.values()) {
            table.of(kind).pending(StepGuard.NODE_DELETED, StepState.SKIPPED, "the node no longer exists");
            if (kind != StepKind.WITHDRAW) {
                table.pending(StepGuard.NOT_NEEDED, StepState.SKIPPED, "no further steps are started");
            }
            table.pending(StepGuard.CAN_START, StepState.RUNNING, "the preceding steps have finished")
                    .running(StepGuard.NODE_DELETED, StepState.FAILED, "the step cannot be completed");
        }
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
                .confirmed(StepGuard.CONFIRMED, StepState.SUCCEEDED, "the operator restarted the node")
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
            return this;
        }

        Builder pending(StepGuard guard, StepState to, String reason) {
            transitions.add(new StepTransition(kind, StepState.PENDING, TICK, guard, to, reason));
            return this;
        }

        Builder running(StepGuard guard, StepState to, String reason) {
            transitions.add(new StepTransition(kind, StepState.RUNNING, TICK, guard, to, reason));
            return this;
        }

        Builder confirmed(StepGuard guard, StepState to, String reason) {
            transitions.add(new StepTransition(kind, StepState.RUNNING, CONFIRM, guard, to, reason));
            return this;
        }
    }
}
