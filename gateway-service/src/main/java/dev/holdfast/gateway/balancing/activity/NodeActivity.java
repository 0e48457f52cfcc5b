package dev.holdfast.gateway.balancing.activity;

import dev.holdfast.api.gateway.GatewayNodeView;
import dev.holdfast.api.gateway.GatewayTrafficView.Forwarded;
import dev.holdfast.api.gateway.NodeTrafficView;
import dev.holdfast.api.gateway.RequestOutcomesView.FailingNodeView;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Per-node routing state and traffic statistics of this gateway. Thread-safe and non-blocking. */
public interface NodeActivity {

    /** Returns the revision of the current routing table, or {@link Revision#NONE} if there is none. */
    Revision tableRevision();

    /**
     * Returns the routing state of a node, which may be unknown to the gateway. Once the reported table revision takes
     * the node out of service, {@code outstanding} and {@code connections} can only decrease.
     */
    GatewayNodeView nodeView(NodeId node);

    /** Returns the traffic forwarded to each node of the cluster, or an empty list for an unknown cluster. */
    List<NodeTrafficView> trafficByNode(ClusterId cluster);

    /** Returns the forwarded traffic by cluster and region. */
    List<Forwarded> trafficByRegion();

    /** Returns the nodes that this gateway avoids, or that have failed an attempt since the given time. */
    List<FailingNodeView> failingNodes(Instant now, Instant since);

    /** Returns the last failure of the node that this gateway has observed since startup. */
    Optional<ObservedFailure> lastFailure(NodeId node);

    /**
     * A failed attempt.
     *
     * @param kind the failure type, such as {@code refused}, {@code reset}, {@code timeout}, {@code status-503} or
     *     {@code grpc-status-13}
     */
    record ObservedFailure(Instant at, String kind) {}
}
