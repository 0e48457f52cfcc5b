package dev.holdfast.gateway.control.status;

import dev.holdfast.api.access.ClusterSelection;
import dev.holdfast.api.feed.FeedCluster;
import dev.holdfast.api.feed.FeedNode;
import dev.holdfast.api.feed.RoutingState;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.platform.authentication.TokenIntrospector;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.security.core.Authentication;

/** The clusters that the caller of one of the gateway's endpoints may see. */
record VisibleClusters(ClusterSelection selection, Supplier<RoutingState> state) {

    static VisibleClusters of(Authentication caller, ServerHttpRequest request, Supplier<RoutingState> state) {
        return new VisibleClusters(
                TokenIntrospector.holderOf(caller)
                        .map(holder -> holder.clustersFor(
                                "GET", request.getPath().pathWithinApplication().value()))
                        .orElse(ClusterSelection.NONE),
                state);
    }

    boolean includes(ClusterId id) {
        FeedCluster cluster = selection.all() ? null : state.get().clusters().get(id);
        return selection.all()
                || (cluster != null && selection.includes(cluster.status().labels()));
    }

    /** @throws ProblemException with {@code forbidden} unless the cluster is visible */
    void require(ClusterId id) {
        if (!includes(id)) {
            throw selection.denial("cluster " + id);
        }
    }

    /** @throws ProblemException with {@code forbidden} unless the node's cluster is visible */
    void require(NodeId id) {
        if (!selection.all() && nodes().noneMatch(id::equals)) {
            throw selection.denial("node " + id);
        }
    }

    Stream<NodeId> nodes() {
        return state.get().clusters().values().stream()
                .filter(cluster -> selection.includes(cluster.status().labels()))
                .flatMap(cluster -> cluster.nodes().stream())
                .map(FeedNode::id);
    }
}
