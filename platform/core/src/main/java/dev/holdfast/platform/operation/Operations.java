package dev.holdfast.platform.operation;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.id.Revision;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.store.operation.OperationState;
import dev.holdfast.platform.store.operation.OperationStep;
import dev.holdfast.platform.store.operation.StepState;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Starts, confirms and cancels operations of any type inside the caller's transaction. The service that has registered
 * the type continues from there. Rejections are thrown as {@link ProblemException}.
 */
public final class Operations {

    /**
     * The parameter of a step whose approval needs checks of its own. It holds the API path that approves the step, in
     * which {@code {id}} stands for the operation's ID.
     */
    public static final String APPROVAL_PATH = "approvalPath";

    /** The command that corresponds to a step's {@link #APPROVAL_PATH}, for messages. Steps stored by 0.1.0 lack it. */
    public static final String APPROVAL_COMMAND = "approvalCommand";

    /** The parameter of an operation that cannot be canceled in its current state. It says what to do instead. */
    public static final String INSTEAD_OF_CANCEL = "insteadOfCancel";

    private Operations() {}

    /** Returns the oldest operation that holds one of the locks. */
    public static Optional<Operation> lockHolder(StateView view, List<String> locks) {
        return view.activeOperations().stream()
                .filter(other -> other.holdsAny(locks))
                .findFirst();
    }

    /**
     * Checks that none of the locks is held.
     *
     * @throws ProblemException with {@code operation-in-progress} if an operation holds one of them
     */
    public static void requireUnlocked(StateView view, List<String> locks) {
        lockHolder(view, locks).ifPresent(other -> {
            throw new ProblemException(
                    ProblemCode.OPERATION_IN_PROGRESS,
                    ("%s %s, started by %s, is in progress on %s (state %s). Run"
                                    + " `holdfast wait operation %s`, or cancel it.")
                            .formatted(
                                    other.type(),
                                    other.id(),
                                    other.startedBy(),
                                    other.subject().name(),
                                    other.state(),
                                    other.id()));
        });
    }

    /**
     * Starts the operation.
     *
     * @throws ProblemException with {@code operation-in-progress} if one of its locks is held
     */
    public static Operation start(
            StateChange change,
            OperationId id,
            OperationDefinition definition,
            Optional<OperationId> parent,
            String startedBy) {
        requireUnlocked(change, definition.locks());
        Operation operation = new Operation(
                id,
                definition.type(),
                definition.subject(),
                definition.locks(),
                parent,
                OperationState.RUNNING,
                definition.parameters(),
                definition.steps(),
                startedBy,
                change.now(),
                Optional.empty(),
                Optional.empty(),
                Revision.NONE);
        change.record(OperationJournal.startedEntry(operation));
        return change.put(operation);
    }

    /**
     * Returns the operation.
     *
     * @throws ProblemException with {@code operation-not-found} if it does not exist or is no longer retained
     */
    public static Operation require(StateView view, OperationId id) {
        return view.operation(id)
                .orElseThrow(() -> new ProblemException(
                        ProblemCode.OPERATION_NOT_FOUND,
                        "Operation " + id + " does not exist; finished operations are retained for a limited time."));
    }

    public static boolean isCancellable(Operation operation) {
        return !operation.state().isFinal()
                && operation.state() != OperationState.CANCELLING
                && !operation.parameters().containsKey(INSTEAD_OF_CANCEL);
    }

    /**
     * Requests a safe stop.
     *
     * @throws ProblemException with {@code operation-not-found} if the operation does not exist, or with
     *     {@code operation-not-waiting} if it has ended, is being canceled or has
     *     {@link #INSTEAD_OF_CANCEL}
     */
    public static Operation cancel(StateChange change, OperationId id, String operator) {
        Operation operation = require(change, id);
        if (!isCancellable(operation)) {
            Object alternative =
                    operation.state().isFinal() ? null : operation.parameters().get(INSTEAD_OF_CANCEL);
            throw notAccepted(operation, alternative == null ? "cancel" : "cancel. " + alternative);
        }
        Operation cancelling = operation.with(OperationState.CANCELLING, operation.steps());
        change.record(OperationJournal.stateChanged(cancelling, operator));
        return change.put(cancelling);
    }

    /**
     * Completes a step that awaits approval.
     *
     * @param stepId empty to confirm the only waiting step
     * @throws ProblemException with {@code operation-not-found} if the operation does not exist, or with
     *     {@code operation-not-waiting} unless exactly one such step is waiting, or if a waiting step has an
     *     {@link #APPROVAL_PATH}
     */
    public static Operation confirm(StateChange change, OperationId id, Optional<String> stepId, String operator) {
        Operation operation = require(change, id);
        for (OperationStep step : operation.steps()) {
            if (step.awaitingApproval() && step.parameters().containsKey(APPROVAL_PATH)) {
                String advice = step.parameters().get(APPROVAL_COMMAND) instanceof String command
                        ? ". Use " + command.replace("{id}", id.toString())
                        : "";
                throw notAccepted(operation, "confirm, because the waiting step has its own approval" + advice);
            }
        }
        return approve(change, operation, stepId, operator);
    }

    /**
     * Completes a step that awaits approval, even one that has an {@link #APPROVAL_PATH}, and stores the operation with
     * any changes that the caller has made.
     *
     * @throws ProblemException with {@code operation-not-waiting} unless exactly one such step is waiting
     */
    public static Operation approve(StateChange change, Operation operation, Optional<String> stepId, String operator) {
        StepGraph graph = new StepGraph(operation);
        List<OperationStep> waiting = graph.running().stream()
                .filter(step ->
                        step.awaitingApproval() && stepId.map(step.id()::equals).orElse(true))
                .toList();
        if (operation.state().isFinal() || waiting.size() != 1) {
            throw notAccepted(operation, "confirm " + stepId.orElse("while " + waiting.size() + " steps are waiting"));
        }
        OperationStep confirmed =
                waiting.getFirst().ended(StepState.SUCCEEDED, change.now(), "Confirmed by " + operator + ".");
        graph.put(confirmed);
        change.record(OperationJournal.stepChanged(operation, confirmed, Map.of(), operator));
        // Only the reconciler ends an operation, because it may have to add compensations first.
        boolean resumes =
                operation.state() == OperationState.WAITING_FOR_OPERATOR && graph.state() != operation.state();
        return change.put(operation.with(resumes ? OperationState.RUNNING : operation.state(), graph.steps()));
    }

    private static ProblemException notAccepted(Operation operation, String request) {
        return new ProblemException(
                ProblemCode.OPERATION_NOT_WAITING,
                "The operation is %s and does not accept the request: %s.".formatted(operation.state(), request));
    }
}
