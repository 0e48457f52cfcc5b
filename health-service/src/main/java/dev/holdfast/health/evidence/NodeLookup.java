package dev.holdfast.health.evidence;

import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.store.StateView;

/** Looks up the node that a request names, and fails the request if the node does not exist. */
final class NodeLookup {

    private NodeLookup() {}

    static Node requireNode(StateView view, NodeId id) {
        return view.node(id).orElseThrow(() -> ProblemException.notFound(id));
    }

    static HealthCheck healthCheck(StateView view, Node node) {
        return view.cluster(node.cluster())
                .map(Cluster::spec)
                .orElseThrow(() -> new IllegalStateException("node " + node.id() + " has no cluster"))
                .check()
                .forRegion(node.region());
    }
}
