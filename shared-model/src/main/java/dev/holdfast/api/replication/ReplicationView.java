package dev.holdfast.api.replication;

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
 */
public record ReplicationView(ClusterId cluster, NodeId primary, RegionId region, List<Standby> standbys) {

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
