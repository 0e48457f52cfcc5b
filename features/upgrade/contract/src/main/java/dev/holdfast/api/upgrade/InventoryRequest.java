package dev.holdfast.api.upgrade;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import jakarta.validation.constraints.NotNull;
import java.util.Optional;
import java.util.Set;

/**
 * Names the node whose server is inspected.
 *
 * @param probedExtensions the extensions to create in a transaction that is rolled back, in order to report their columns
 */
public record InventoryRequest(
        @NotNull ClusterId cluster, @NotNull NodeId node, Optional<Set<String>> probedExtensions) {

    public InventoryRequest(ClusterId cluster, NodeId node) {
        this(cluster, node, Optional.empty());
    }
}
