package dev.holdfast.failover.operation;

import dev.holdfast.model.operation.Operation;
import dev.holdfast.model.operation.OperationState;
import dev.holdfast.model.operation.OperationStep;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Node;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/** Aborts an operation that cannot be reconciled and would otherwise block other operations on its cluster. */
public final class OperationAbort {

    private OperationAbort() {}

    /**
     * Returns the operation in the FAILED state.
     *
     * @param nodes the nodes of the cluster
     */
    public static Operation abort(Operation operation, List<Node> nodes, Instant now, String cause) {
        String remedies = nodes.stream()
                .filter(node -> node.adminState() != AdminState.ENABLED
                        && operation.steps().stream().anyMatch(step -> hasModified(step, node)))
                .map(node -> " %s is %s; when it is ready, enable it with POST /api/v1/nodes/%s/enable."
                        .formatted(node.id(), node.adminState(), node.id()))
                .collect(Collectors.joining());
        return OperationCopies.ended(
                operation,
                OperationState.FAILED,
                now,
                "Aborted after repeated unexpected errors (see the failover-service log); last error: " + cause + "."
                        + remedies);
    }

    private static boolean hasModified(OperationStep step, Node node) {
        return step.startedAt().isPresent()
                && step.node().filter(node.id()::equals).isPresent();
    }
}
