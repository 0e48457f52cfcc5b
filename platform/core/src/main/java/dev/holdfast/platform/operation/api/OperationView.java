package dev.holdfast.platform.operation.api;

import dev.holdfast.api.Page;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.platform.operation.Operations;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.store.operation.OperationState;
import dev.holdfast.platform.store.operation.StepState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The API representation of an operation.
 *
 * @param id operation ID
 * @param type operation type, such as {@code DRAIN}, {@code MAINTENANCE}, {@code ENABLE}, {@code ROLLING_RESTART},
 *     {@code BACKUP} or {@code RESTORE}
 * @param subject kind and name of the resource that it acts on, such as {@code cluster/shop} or {@code dr-plan/lose-eu}
 * @param cluster cluster ID. Absent if the operation does not act on a cluster.
 * @param node target node. Absent for an operation on a cluster.
 * @param state current state. {@code WAITING_FOR_OPERATOR} requires a confirmation.
 * @param progressPercent percentage of steps completed
 * @param cancellable whether the operation can be canceled now
 * @param parameters options with which the operation was started
 * @param steps steps in execution order
 * @param startedBy user or service that started it
 * @param startedAt start time
 * @param endedAt end time. Absent until it has ended.
 * @param outcome human-readable result
 * @param version revision of the last change to this resource
 */
public record OperationView(
        OperationId id,
        String type,
        String subject,
        Optional<ClusterId> cluster,
        Optional<NodeId> node,
        OperationState state,
        int progressPercent,
        boolean cancellable,
        Map<String, Object> parameters,
        List<Step> steps,
        String startedBy,
        Instant startedAt,
        Optional<Instant> endedAt,
        Optional<String> outcome,
        Revision version) {

    /**
     * One step of an operation.
     *
     * @param id step ID, unique within the operation
     * @param kind action, such as {@code drain}
     * @param node target node, if any
     * @param state current state of the step
     * @param awaitingApproval whether the step waits for a confirmation
     * @param startedAt start time. Absent until the step starts.
     * @param endedAt end time. Absent until it has ended.
     * @param detail human-readable progress
     */
    public record Step(
            String id,
            String kind,
            Optional<NodeId> node,
            StepState state,
            boolean awaitingApproval,
            Optional<Instant> startedAt,
            Optional<Instant> endedAt,
            String detail) {}

    public static OperationView of(Operation operation) {
        long done = operation.steps().stream()
                .filter(step -> step.state() == StepState.SUCCEEDED || step.state() == StepState.SKIPPED)
                .count();
        int progress = operation.steps().isEmpty()
                ? 100
                : (int) (100 * done / operation.steps().size());
        return new OperationView(
                operation.id(),
                operation.type(),
                operation.subject().kind() + "/" + operation.subject().name(),
                operation.subject().cluster(),
                operation.subject().node(),
                operation.state(),
                progress,
                Operations.isCancellable(operation),
                operation.parameters(),
                operation.steps().stream()
                        .map(step -> new Step(
                                step.id(),
                                step.kind(),
                                step.node(),
                                step.state(),
                                step.awaitingApproval(),
                                step.startedAt(),
                                step.endedAt(),
                                step.detail()))
                        .toList(),
                operation.startedBy(),
                operation.startedAt(),
                operation.endedAt(),
                operation.outcome(),
                operation.version());
    }

    /**
     * Returns one page of operations.
     *
     * @param query returns up to {@code limit + 1} operations whose version is below its argument
     */
    public static Page<OperationView> page(
            Optional<String> after, int limit, Function<Optional<Revision>, List<Operation>> query) {
        List<OperationView> found = query.apply(after.map(OperationView::parseRevision)).stream()
                .map(OperationView::of)
                .toList();
        return Page.of(found, limit, operation -> operation.version().toString());
    }

    private static Revision parseRevision(String after) {
        try {
            return new Revision(Long.parseLong(after));
        } catch (IllegalArgumentException e) {
            throw ProblemException.ofField(
                    ProblemCode.MALFORMED_REQUEST, "after", "must be the value of `next` from the previous page");
        }
    }
}
