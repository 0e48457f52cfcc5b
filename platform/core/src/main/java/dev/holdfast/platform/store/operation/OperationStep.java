package dev.holdfast.platform.store.operation;

import dev.holdfast.model.id.Identity;
import dev.holdfast.model.id.NodeId;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One step of an operation.
 *
 * @param id unique within the operation
 * @param kind selects the step's handler, such as {@code drain}
 * @param parameters the step's own options, as JSON values
 * @param dependsOn the IDs of the steps that must finish first
 * @param compensation whether the step was added to undo the step that it depends on
 * @param attempts how often the step has started; the times are those of the latest attempt
 * @param awaitingApproval whether the step is running until an operator confirms it
 * @param detail a human-readable status
 */
@RecordBuilder
public record OperationStep(
        @Identity String id,
        String kind,
        Optional<NodeId> node,
        Map<String, Object> parameters,
        List<String> dependsOn,
        boolean compensation,
        StepState state,
        int attempts,
        boolean awaitingApproval,
        Optional<Instant> startedAt,
        Optional<Instant> endedAt,
        String detail)
        implements OperationStepBuilder.With {

    public OperationStep {
        parameters = Map.copyOf(parameters);
        dependsOn = List.copyOf(dependsOn);
    }

    public static OperationStep pending(
            String id, String kind, Optional<NodeId> node, Map<String, Object> parameters, List<String> dependsOn) {
        return new OperationStep(
                id,
                kind,
                node,
                parameters,
                dependsOn,
                false,
                StepState.PENDING,
                0,
                false,
                Optional.empty(),
                Optional.empty(),
                "");
    }

    public OperationStep compensating(OperationStep undone) {
        return with().dependsOn(List.of(undone.id))
                .compensation(true)
                .awaitingApproval(false)
                .build();
    }

    /** Returns a copy in which these parameters are added or replaced. */
    public OperationStep withMergedParameters(Map<String, ?> values) {
        Map<String, Object> merged = new HashMap<>(parameters);
        merged.putAll(values);
        return with().parameters(merged).build();
    }

    /** Returns the step as running. A pending step starts a new attempt; a running step keeps its start time. */
    public OperationStep running(Instant now, boolean approval, String status) {
        boolean starts = state == StepState.PENDING;
        return with().state(StepState.RUNNING)
                .attempts(starts ? attempts + 1 : attempts)
                .awaitingApproval(approval)
                .startedAt(starts ? Optional.of(now) : startedAt)
                .endedAt(Optional.empty())
                .detail(status)
                .build();
    }

    /** Ends the current attempt, if any. The state {@code PENDING} leaves the step to be retried. */
    public OperationStep ended(StepState to, Instant now, String status) {
        return with().state(to)
                .awaitingApproval(false)
                .endedAt(Optional.of(now))
                .detail(status)
                .build();
    }
}
