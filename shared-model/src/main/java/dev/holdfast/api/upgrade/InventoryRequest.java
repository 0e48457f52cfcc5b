package dev.holdfast.api.upgrade;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import jakarta.validation.constraints.NotNull;

/** Names the node whose server is inspected. */
public record InventoryRequest(
        @NotNull ClusterId cluster, @NotNull NodeId node) {}
