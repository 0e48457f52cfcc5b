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
 * @param declared the parameters in the cluster declaration
 * @param rollout the rollout progress; empty if no parameters were ever declared or there is no primary
 */
public record ParametersView(
        ClusterId cluster,
        Map<String, String> declared,
        Optional<MaintenanceTasks.Rollout> rollout,
        List<NodeParameterStatus> nodes) {

    /**
     * The parameter status of one server.
     *
     * @param current whether exactly the declared parameters are configured and in effect
     * @param parameters as reported by the agent; empty if it is unreachable
     * @param error why the agent could not be queried; empty if it responded
     */
    public record NodeParameterStatus(
            NodeId node, boolean current, Optional<NodeParameters> parameters, Optional<String> error) {}
}
