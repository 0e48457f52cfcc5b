package dev.holdfast.failover.maintenance.api;

import dev.holdfast.failover.maintenance.decision.OperationType;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.platform.store.operation.Operation;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The plan of an operation, returned by a dry run.
 *
 * @param type operation type
 * @param cluster cluster ID
 * @param node target node. Absent for an operation on a cluster.
 * @param parameters options that the operation would use
 * @param steps planned steps in execution order
 */
public record OperationPlanView(
        OperationType type,
        ClusterId cluster,
        Optional<NodeId> node,
        Map<String, Object> parameters,
        List<PlannedStep> steps) {

    /**
     * One step of a plan.
     *
     * @param kind action, such as {@code drain}
     * @param node target node, if any
     */
    public record PlannedStep(String kind, Optional<NodeId> node) {}

    static OperationPlanView of(Operation planned) {
        return new OperationPlanView(
                OperationType.valueOf(planned.type()),
                planned.subject().cluster().orElseThrow(),
                planned.subject().node(),
                planned.parameters(),
                planned.steps().stream()
                        .map(step -> new PlannedStep(step.kind(), step.node()))
                        .toList());
    }
}
