package dev.holdfast.failover.operation;

import dev.holdfast.model.operation.OperationType;
import dev.holdfast.model.topology.NodeId;
import java.util.Optional;

/**
 * A requested operation.
 *
 * @param node the target node; empty for the whole cluster
 */
public record OperationSpec(OperationType type, Optional<NodeId> node, OperationParameters parameters) {}
