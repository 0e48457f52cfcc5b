package dev.holdfast.platform.operation.api;

import dev.holdfast.model.id.NodeId;
import jakarta.validation.constraints.Size;
import java.util.Optional;

/**
 * Confirms a manual restart or an approval step.
 *
 * @param node the restarted node. Required if several nodes are waiting, and always recommended, so that a repeated
 *     request cannot confirm the next node.
 * @param step the ID of the waiting step; an alternative to {@code node}
 */
public record ConfirmRequest(Optional<NodeId> node, Optional<@Size(min = 1, max = 200) String> step) {

    static final ConfirmRequest EMPTY = new ConfirmRequest(Optional.empty(), Optional.empty());
}
