package dev.holdfast.failover.primary.api;

import dev.holdfast.api.agent.ReloadResponse;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import java.util.List;
import java.util.Optional;

/** The result of a configuration reload on the servers of a PostgreSQL cluster. */
public record ReloadView(ClusterId cluster, List<NodeReloadResult> nodes) {

    /**
     * The result on one server.
     *
     * @param result empty if the agent is unreachable, and for a dry run
     * @param error why the agent could not be called; empty if it responded
     */
    public record NodeReloadResult(NodeId node, Optional<ReloadResponse> result, Optional<String> error) {}
}
