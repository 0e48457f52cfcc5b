package dev.holdfast.api.replication;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.api.agent.PostgresState;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import java.util.List;
import java.util.Optional;

/**
 * The replication lag of the standbys of a PostgreSQL cluster, as reported by the agents.
 *
 * @param cluster cluster ID
 * @param primary node ID of the primary
 * @param region region of the primary
 * @param standbys replication state of each standby
 * @param agents state of the agent of each node
 */
public record ReplicationView(
        ClusterId cluster, NodeId primary, RegionId region, List<Standby> standbys, List<AgentStatus> agents) {

    public ReplicationView {
        agents = requireNonNullElse(agents, List.of());
    }

    /**
     * The state of one node's agent.
     *
     * @param node node ID
     * @param reachable whether the agent has responded
     * @param postgres state of the server. Absent if the agent has not responded.
     * @param finding what is wrong with the node. Absent if nothing is.
     * @param remedy the safest next step. Absent without a finding.
     */
    public record AgentStatus(
            NodeId node,
            boolean reachable,
            Optional<PostgresState> postgres,
            Optional<String> finding,
            Optional<String> remedy) {}

    /**
     * The replication status of one standby.
     *
     * @param node node ID
     * @param region region ID
     * @param lagBytes WAL not yet flushed by the standby, in bytes. Absent if unknown.
     * @param streaming whether the standby is streaming WAL
     */
    public record Standby(NodeId node, RegionId region, Optional<Long> lagBytes, boolean streaming) {}
}
