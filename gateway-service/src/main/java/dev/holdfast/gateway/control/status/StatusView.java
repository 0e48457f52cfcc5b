package dev.holdfast.gateway.control.status;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.NodePhase;
import dev.holdfast.model.topology.NodeRole;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Regions, clusters and nodes as seen by one gateway. A global gateway does not know the in-flight requests and
 * ejections of the nodes behind regional gateways, and reports only whether those nodes are eligible for traffic.
 *
 * @param tableRevision the revision of the current routing table
 * @param storeReachable whether a control service that reaches the store responds; if not, this is the last known state
 * @param observersSilentSince the last heartbeat of any observer, if none is running. All nodes are then UNKNOWN, and
 *     routing uses the last verdicts
 * @param globalPause if present, automatic failover is paused for all clusters
 */
public record StatusView(
        Revision tableRevision,
        boolean storeReachable,
        Optional<Instant> observersSilentSince,
        Optional<ClusterPrimary.Pause> globalPause,
        List<RegionStatus> regions,
        List<ClusterStatus> clusters) {

    public StatusView {
        regions = List.copyOf(regions);
        clusters = List.copyOf(clusters);
    }

    /** Returns a copy without the counters that change with every request. */
    StatusView withoutCounts() {
        return new StatusView(
                tableRevision,
                storeReachable,
                observersSilentSince,
                globalPause,
                regions,
                clusters.stream()
                        .map(cluster -> cluster.withMembers(cluster.members().stream()
                                .map(node -> node.withOutstanding(0))
                                .toList()))
                        .toList());
    }

    /**
     * The status of a region.
     *
     * @param off whether its routing control is off
     * @param share the percentage of its normal traffic that it receives while it is on
     * @param nodes the number of nodes, over all clusters
     * @param takingTraffic the number of nodes that receive requests from this gateway
     */
    public record RegionStatus(
            RegionId id,
            String displayName,
            List<ZoneId> zones,
            boolean off,
            int share,
            int nodes,
            int takingTraffic) {}

    /**
     * The status of a cluster.
     *
     * @param healthy the number of nodes that a quorum of observers considers healthy
     * @param takingTraffic the number of nodes that receive requests from this gateway
     * @param down whether it has routes but no node that is eligible for traffic
     * @param panic whether so few nodes are available that this gateway routes to all of them
     * @param primary the primary of an active-passive cluster, if known
     * @param spares the spares of an N+1 cluster
     * @param lostDependency a dependency that is down; while it is, failed checks do not mark nodes unhealthy
     * @param members sorted by ID
     */
    public record ClusterStatus(
            ClusterId id,
            int nodes,
            int healthy,
            int takingTraffic,
            boolean down,
            boolean panic,
            Optional<PrimaryStatus> primary,
            Optional<SparesStatus> spares,
            Optional<ClusterId> lostDependency,
            List<NodeStatus> members) {

        public ClusterStatus {
            members = List.copyOf(members);
        }

        ClusterStatus withMembers(List<NodeStatus> newMembers) {
            return new ClusterStatus(
                    id, nodes, healthy, takingTraffic, down, panic, primary, spares, lostDependency, newMembers);
        }
    }

    /**
     * The status of a node.
     *
     * @param health the verdict of the observers
     * @param since when the verdict last changed; empty if there is none
     * @param reason a human-readable reason for the verdict; empty if there is none
     * @param takesTraffic whether this gateway sends new requests to the node
     * @param outstanding in-flight requests from this gateway
     * @param ejectedUntil present while outlier detection on this gateway has ejected the node
     */
    public record NodeStatus(
            NodeId id,
            RegionId region,
            ZoneId zone,
            Endpoint address,
            int weight,
            NodeRole role,
            AdminState adminState,
            NodePhase phase,
            HealthStatus health,
            boolean degraded,
            Optional<Instant> since,
            Optional<String> reason,
            boolean takesTraffic,
            int outstanding,
            Optional<Instant> ejectedUntil) {

        NodeStatus withOutstanding(int newOutstanding) {
            return new NodeStatus(
                    id,
                    region,
                    zone,
                    address,
                    weight,
                    role,
                    adminState,
                    phase,
                    health,
                    degraded,
                    since,
                    reason,
                    takesTraffic,
                    newOutstanding,
                    ejectedUntil);
        }
    }
}
