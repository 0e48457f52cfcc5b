package dev.holdfast.api.agent;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import jakarta.validation.constraints.NotNull;

/** A request to reload the configuration files of an agent's server. It changes no role and does not block commands. */
public record ReloadRequest(
        @NotNull ClusterId cluster, @NotNull NodeId node) {}
