package dev.holdfast.failover.primary.api;

import dev.holdfast.api.agent.ReloadResponse;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * The result of a configuration reload on the servers of a PostgreSQL cluster.
 *
 * @param cluster cluster ID
 * @param nodes result for each node
 */
public record ReloadView(ClusterId cluster, List<NodeReloadResult> nodes) {

    /**
     * The result on one server.
     *
     * @param node node ID
     * @param result reload result. Absent in a dry run or if the agent is unreachable.
     * @param error error from contacting the node's agent. Absent if it responded.
     */
    public record NodeReloadResult(NodeId node, Optional<ReloadResponse> result, Optional<String> error) {}
}
