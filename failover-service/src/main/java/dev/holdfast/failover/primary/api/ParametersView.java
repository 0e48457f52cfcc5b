package dev.holdfast.failover.primary.api;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.NodeParameters;
import dev.holdfast.model.replication.MaintenanceTasks;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The parameter status of the servers in a PostgreSQL cluster.
 *
 * @param cluster cluster ID
 * @param declared declared PostgreSQL parameters, by name
 * @param rollout progress of applying the parameters, if any were declared
 * @param nodes parameter state of each node
 */
public record ParametersView(
        ClusterId cluster,
        Map<String, String> declared,
        Optional<ParameterRollout> rollout,
        List<NodeParameterStatus> nodes) {

    /**
     * The rollout of the declared parameters to the servers.
     *
     * @param stage its progress
     * @param detail why it was stopped, or the restart or override that it last waited for; otherwise empty
     */
    public record ParameterRollout(MaintenanceTasks.Rollout.Stage stage, String detail) {}

    /**
     * The parameter status of one server.
     *
     * @param node node ID
     * @param current whether exactly the declared parameters are configured and in effect
     * @param parameters state reported by the agent. Absent if it is unreachable.
     * @param error error from contacting the node's agent. Absent if it responded.
     */
    public record NodeParameterStatus(
            NodeId node, boolean current, Optional<NodeParameters> parameters, Optional<String> error) {}
}
