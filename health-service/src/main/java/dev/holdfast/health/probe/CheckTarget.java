package dev.holdfast.health.probe;

import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.Endpoint;
import dev.holdfast.model.topology.HealthCheck;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.NodeTls;
import java.util.HashMap;
import java.util.Map;

/**
 * A node to be checked.
 *
 * @param address the node's own; at another one it is another node, whatever its id
 * @param tls by what gateways know the node; checks over TLS go by it where they don't say otherwise
 */
public record CheckTarget(NodeId node, ClusterId cluster, Endpoint address, HealthCheck check, NodeTls tls) {

    /** Of a cluster that declares no TLS. */
    public CheckTarget(NodeId node, ClusterId cluster, Endpoint address, HealthCheck check) {
        this(node, cluster, address, check, NodeTls.DEFAULT);
    }

    public static CheckTarget of(Cluster cluster, Node node) {
        return new CheckTarget(
                node.id(),
                cluster.id(),
                node.address(),
                cluster.settings().check().in(node.region()),
                cluster.settings().tls().orElse(NodeTls.DEFAULT));
    }

    /** Where it is checked: at its own address, on the port that the check names. */
    public Endpoint where() {
        return new Endpoint(address.host(), check.port().orElse(address.port()));
    }

    /** All nodes of all clusters, whatever their admin state. */
    public static Map<NodeId, CheckTarget> allIn(ClusterState state) {
        Map<NodeId, CheckTarget> targets = new HashMap<>();
        for (ClusterState.Members members : state.clusters().values()) {
            for (Node node : members.nodes()) {
                targets.put(node.id(), of(members.cluster(), node));
            }
        }
        return Map.copyOf(targets);
    }
}
