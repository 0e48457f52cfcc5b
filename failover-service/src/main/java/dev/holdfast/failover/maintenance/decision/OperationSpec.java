package dev.holdfast.failover.maintenance.decision;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * A requested operation.
 *
 * @param node the target node; empty for the whole cluster
 */
public record OperationSpec(OperationType type, Optional<NodeId> node, OperationParameters parameters) {

    /** Returns the lock of operations that change the cluster's nodes. It also excludes switchovers by operators. */
    public static List<String> locks(ClusterId cluster) {
        return List.of("nodes/" + cluster);
    }
}
