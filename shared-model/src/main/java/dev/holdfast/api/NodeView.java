package dev.holdfast.api;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.ClusterSettings;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodePhase;
import dev.holdfast.model.topology.NodeRole;
import dev.holdfast.model.topology.Redundancy;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * The API representation of a node.
 *
 * @param id node ID
 * @param cluster cluster ID
 * @param region region ID
 * @param zone zone ID within the region
 * @param address address of the node, as {@code host:port}
 * @param weight traffic share relative to the other nodes. 0 receives no traffic.
 * @param tier traffic tier. Tier 0 is used first.
 * @param role current role in the cluster
 * @param labels free-form key-value labels
 * @param adminState administrative state. {@code ENABLED} may receive traffic, {@code DRAINING} only finishes in-flight
 *     requests, and {@code MAINTENANCE} is out of service.
 * @param phase {@code SYNCHRONIZING} while the node joins, then {@code SERVING}
 * @param health verdict of the observer quorum
 * @param degraded whether the observers consider the node degraded, which reduces it to a tenth of its traffic share
 * @param takesTraffic whether the node is eligible for traffic. A gateway may still have ejected it.
 * @param healthSince time of the last verdict change
 * @param agent address of the agent, as {@code host:port}. PostgreSQL nodes only.
 * @param priority promotion priority. Active-passive clusters only.
 * @param nofailover whether the node is excluded from promotion. Active-passive clusters only.
 * @param spare whether the node is declared as a spare, even if it is active now. N+1 clusters only.
 * @param version revision of the last change to this resource
 */
public record NodeView(
        NodeId id,
        ClusterId cluster,
        RegionId region,
        ZoneId zone,
        Endpoint address,
        int weight,
        int tier,
        NodeRole role,
        Map<String, String> labels,
        AdminState adminState,
        NodePhase phase,
        HealthStatus health,
        Boolean degraded,
        boolean takesTraffic,
        Optional<Instant> healthSince,
        Optional<Endpoint> agent,
        Optional<Integer> priority,
        Optional<Boolean> nofailover,
        Optional<Boolean> spare,
        Revision version) {

    public NodeView {
        degraded = requireNonNullElse(degraded, false); // Absent in responses from an older version.
    }

    /** Returns the view of a node of {@code cluster}. */
    public static NodeView of(Node node, ClusterState.ClusterSnapshot cluster) {
        ClusterSettings settings = cluster.cluster().settings();
        Optional<NodeHealth> health = cluster.healthOf(node.id());
        NodePhase phase = node.phase(settings, health);
        Optional<FailoverTraits> failover = settings.failoverPolicy().map(any -> node.failover());
        return new NodeView(
                node.id(),
                node.cluster(),
                node.region(),
                node.zone(),
                node.address(),
                node.weight(),
                node.failover().tier(),
                cluster.roleOf(node.id()),
                node.labels(),
                node.adminState(),
                phase,
                health.map(NodeHealth::status).orElse(HealthStatus.UNKNOWN),
                health.filter(NodeHealth::degraded).isPresent(),
                cluster.takesTraffic(node),
                health.map(NodeHealth::since),
                failover.flatMap(FailoverTraits::agent),
                failover.map(FailoverTraits::priority),
                failover.map(FailoverTraits::nofailover),
                Optional.of(node.failover().spare()).filter(_ -> settings.redundancy() == Redundancy.N_PLUS_ONE),
                node.version());
    }
}
