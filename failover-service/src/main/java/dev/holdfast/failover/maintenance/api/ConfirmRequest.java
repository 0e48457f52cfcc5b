package dev.holdfast.failover.maintenance.api;

import dev.holdfast.model.id.NodeId;
import java.util.Optional;

/**
 * Confirms a manual restart.
 *
 * @param node the restarted node. Required if several nodes are waiting, and always recommended, so that a repeated
 *     request cannot confirm the next node.
 */
public record ConfirmRequest(Optional<NodeId> node) {

    static final ConfirmRequest EMPTY = new ConfirmRequest(Optional.empty());
}
