package dev.holdfast.model.operation;

import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.NodeId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A long-running operation with its completed and pending steps.
 *
 * @param node the affected node; empty if the operation affects the whole cluster
 * @param parameters the request parameters, as received
 * @param outcome a human-readable reason for the result; empty until the operation ends
 * @param version the revision of the last change
 */
public record Operation(
        OperationId id,
        OperationType type,
        ClusterId cluster,
        Optional<NodeId> node,
        OperationState state,
        Map<String, Object> parameters,
        List<OperationStep> steps,
        String startedBy,
        Instant startedAt,
        Optional<Instant> endedAt,
        Optional<String> outcome,
        Revision version) {

    public Operation {
        parameters = Map.copyOf(parameters);
        steps = List.copyOf(steps);
    }

    public Operation withVersion(Revision newVersion) {
        return new Operation(
                id, type, cluster, node, state, parameters, steps, startedBy, startedAt, endedAt, outcome, newVersion);
    }
}
