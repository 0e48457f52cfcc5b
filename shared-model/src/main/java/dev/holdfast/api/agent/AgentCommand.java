package dev.holdfast.api.agent;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.FencingToken;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;

/**
 * A command to the agent of one node. Repeating it with the same fencing token and action is idempotent, and is the way
 * to poll for its outcome.
 *
 * @param fencingToken the cluster's fencing token; an agent that has accepted a higher token rejects the command
 */
public record AgentCommand(
        @NotNull ClusterId cluster,
        @NotNull NodeId node,
        @NotNull FencingToken fencingToken,
        @NotNull @Valid CommandAction action) {}
