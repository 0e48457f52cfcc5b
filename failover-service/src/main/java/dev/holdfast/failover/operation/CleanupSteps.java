package dev.holdfast.failover.operation;

import dev.holdfast.model.operation.OperationState;
import dev.holdfast.model.operation.OperationStep;
import dev.holdfast.model.operation.OperationType;
import dev.holdfast.model.operation.StepState;
import dev.holdfast.model.topology.NodeId;
import java.util.List;
import java.util.Optional;

/** Adds unplanned steps that are needed to leave a node in a safe state. */
final class CleanupSteps {

    private CleanupSteps() {}

    /**
     * Adds the steps that the node now needs. A canceled drain or maintenance enables it again, and a restarted node
     * that does not return to service is withdrawn.
     */
    static void add(OperationProgress progress, NodeId node) {
        List<OperationStep> steps = progress.stepsOf(node);
        for (OperationStep step : steps) {
            cleanupStep(progress, step)
                    .filter(kind -> steps.stream().noneMatch(any -> StepKind.of(any) == kind))
                    .ifPresent(kind -> progress.add(OperationStep.pending(kind.externalName(), node)));
        }
    }

    private static Optional<StepKind> cleanupStep(OperationProgress progress, OperationStep step) {
        StepKind kind = StepKind.of(step);
        if (kind == StepKind.DRAIN && step.startedAt().isPresent() && progress.state() == OperationState.CANCELLING) {
            return Optional.of(StepKind.ENABLE);
        }
        if (kind == StepKind.AWAIT_TRAFFIC
                && step.state() == StepState.FAILED
                && progress.snapshot().operation().type() == OperationType.ROLLING_RESTART) {
            return Optional.of(StepKind.WITHDRAW);
        }
        return Optional.empty();
    }
}
