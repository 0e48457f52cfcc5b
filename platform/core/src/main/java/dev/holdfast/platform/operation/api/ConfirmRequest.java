package dev.holdfast.platform.operation.api;

import dev.holdfast.model.id.NodeId;
import jakarta.validation.constraints.Size;
import java.util.Optional;

/**
 * Confirms a manual restart or an approval step.
 *
 * @param node node that was restarted. Required if several are waiting; recommended so that a retry cannot confirm the
 *     next node.
 * @param step ID of the waiting step, such as an approval of a DR plan. An alternative to {@code node}.
 */
public record ConfirmRequest(Optional<NodeId> node, Optional<@Size(min = 1, max = 200) String> step) {

    static final ConfirmRequest EMPTY = new ConfirmRequest(Optional.empty(), Optional.empty());
}
