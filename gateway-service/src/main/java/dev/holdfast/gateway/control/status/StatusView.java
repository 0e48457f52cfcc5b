package dev.holdfast.gateway.control.status;

import dev.holdfast.api.gateway.PauseStatus;
import dev.holdfast.api.gateway.PrimaryStatus;
import dev.holdfast.api.gateway.SparesStatus;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.NodePhase;
import dev.holdfast.model.topology.NodeRole;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Regions, clusters and nodes as seen by one gateway. A global gateway does not know the in-flight requests and
 * ejections of the nodes behind regional gateways, and reports only whether those nodes are eligible for traffic.
 *
 * @param tableRevision revision of this gateway's routing table
 * @param storeReachable whether the store is reachable. If not, this is the last known state.
 * @param observersSilentSince the last heartbeat of any observer, if that is more than 30 s ago. The health of all
 *     nodes is then {@code UNKNOWN}, and routing uses the last verdicts.
 * @param globalPause pause of automatic failover for all clusters. Absent unless paused.
 * @param regions status of each region
 * @param clusters status of each cluster
 */
@RecordBuilder
public record StatusView(
        Revision tableRevision,
        boolean storeReachable,
        Optional<Instant> observersSilentSince,
        Optional<PauseStatus> globalPause,
        List<RegionStatus> regions,
        List<ClusterStatus> clusters)
        implements StatusViewBuilder.With {

    public StatusView {
        regions = List.copyOf(regions);
        clusters = List.copyOf(clusters);
    }

    /** Returns a copy without the counters that change with every request. */
    StatusView withoutCounts() {
        return withClusters(clusters.stream()
                .map(cluster -> cluster.withMembers(cluster.members().stream()
                        .map(node -> node.withOutstanding(0))
                        .toList()))
                .toList());
    }

    /**
     * The status of a region.
     *
     * @param id region ID
     * @param displayName human-readable name
     * @param zones failure domains within the region
     * @param off whether the region's routing control is off
     * @param share percentage of its normal traffic that the region receives while it is on
     * @param nodes number of nodes in all clusters
     * @param takingTraffic number of nodes to which this gateway routes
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
     * @param id cluster ID
     * @param nodes number of nodes
     * @param healthy number of healthy nodes
     * @param takingTraffic number of nodes to which this gateway routes, directly or through regional gateways
     * @param down whether the cluster has routes, but no node that is eligible for traffic
     * @param panic whether so few nodes are available that this gateway routes to them regardless of health
     * @param primary primary state of an active-passive cluster
     * @param spares spare state of an N+1 cluster
     * @param lostDependency cluster in {@code check.dependsOn} that is down. While present, only refused connections
     *     count as failed checks.
     * @param labels declared labels
     * @param members nodes, sorted by ID
     * @param warnings risks that follow from the other fields
     */
    @RecordBuilder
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
            Map<String, String> labels,
            List<NodeStatus> members,
            List<ClusterWarning> warnings)
            implements StatusViewClusterStatusBuilder.With {

        public ClusterStatus {
            members = List.copyOf(members);
            warnings = List.copyOf(warnings);
        }
    }

    /**
     * The status of a node.
     *
     * @param id node ID
     * @param region region ID
     * @param zone zone ID within the region
     * @param address address of the node, as {@code host:port}
     * @param weight traffic share relative to the other nodes. 0 receives no traffic.
     * @param role current role in the cluster
     * @param adminState administrative state. {@code ENABLED} may receive traffic, {@code DRAINING} only finishes
     *     in-flight requests, and {@code MAINTENANCE} is out of service.
     * @param phase {@code SYNCHRONIZING} while the node joins, then {@code SERVING}
     * @param health verdict of the observer quorum
     * @param degraded whether the observers consider the node degraded, which reduces it to a tenth of its traffic
     *     share
     * @param since time of the last verdict change
     * @param reason human-readable reason for the verdict
     * @param takesTraffic whether this gateway sends new requests to the node. Behind regional gateways, whether it is
     *     eligible.
     * @param outstanding number of in-flight requests from this gateway
     * @param ejectedUntil end of the node's ejection by this gateway. Absent unless ejected.
     */
    @RecordBuilder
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
            Optional<Instant> ejectedUntil)
            implements StatusViewNodeStatusBuilder.With {}
}
