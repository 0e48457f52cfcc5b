package dev.holdfast.api.replication;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import java.util.List;
import java.util.Optional;

/**
 * The replication lag of the standbys of a PostgreSQL cluster, as reported by the agents.
 *
 * @param primary the primary node, which is located in {@code region}
 */
public record ReplicationView(ClusterId cluster, NodeId primary, RegionId region, List<Standby> standbys) {

    /**
     * The replication status of one standby.
     *
     * @param lagBytes bytes of WAL not yet flushed; empty if the agent of the standby or primary does not report it
     * @param streaming whether the standby is currently streaming WAL
     */
    public record Standby(NodeId node, RegionId region, Optional<Long> lagBytes, boolean streaming) {}
}
