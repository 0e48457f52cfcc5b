package dev.holdfast.health.probe;

import static java.util.Objects.requireNonNull;

import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.RoutedClusterSpec;
import dev.holdfast.model.traffic.NodeTls;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * A node to check.
 *
 * @param address the node's own address; a node with the same ID at another address is a different node
 * @param tls the TLS settings that gateways use for the node; checks over TLS use them as defaults
 * @param isConfined whether the check may use the observer's own login only on servers of its cluster. That is so if a
 *     team may have declared the address, or if the cluster has agents
 */
public record CheckTarget(
        NodeId node, ClusterId cluster, Endpoint address, HealthCheck check, NodeTls tls, boolean isConfined) {

    public CheckTarget(NodeId node, ClusterId cluster, Endpoint address, HealthCheck check, NodeTls tls) {
        this(node, cluster, address, check, tls, false);
    }

    /** @param check the cluster's check, with values in place of references to secret files */
    static CheckTarget of(Cluster cluster, HealthCheck check, Node node) {
        return new CheckTarget(
                node.id(),
                cluster.id(),
                node.address(),
                check.forRegion(node.region()),
                cluster.spec()
                        .as(RoutedClusterSpec.class)
                        .flatMap(RoutedClusterSpec::tls)
                        .orElse(NodeTls.DEFAULT),
                cluster.spec().hasAgents() || !cluster.spec().labels().isEmpty());
    }

    CheckTarget withTimeout(Duration timeout) {
        return new CheckTarget(node, cluster, address, check.withTimeout(timeout), tls, isConfined);
    }

    /** Returns the node's host with the check's port, which defaults to the node's port. */
    public Endpoint checkAddress() {
        return new Endpoint(address.host(), check.port().orElse(address.port()));
    }

    /** Returns the nodes of the clusters that have an entry in {@code checks}, regardless of their admin state. */
    public static Map<NodeId, CheckTarget> allIn(ClusterState state, Map<ClusterId, HealthCheck> checks) {
        Map<NodeId, CheckTarget> targets = new HashMap<>();
        checks.forEach((id, check) -> {
            ClusterSnapshot snapshot = requireNonNull(state.clusters().get(id));

            for (Node node : snapshot.nodes()) {
                targets.put(node.id(), of(snapshot.cluster(), check, node));
            }
        });
        return Map.copyOf(targets);
    }
}
