package dev.holdfast.api.feed;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.api.gateway.PrimaryStatus;
import dev.holdfast.api.gateway.SparesStatus;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A cluster in the routing feed. No field depends on another cluster, because a delta has only the clusters that have
 * changed.
 *
 * @param nodes sorted by ID
 * @param disabledRegions the regions in which routing controls have turned off traffic to this cluster
 * @param spares present if the cluster is N+1
 */
@RecordBuilder
public record FeedCluster(
        ClusterId id,
        ClusterRouting routing,
        List<FeedNode> nodes,
        Set<RegionId> disabledRegions,
        Optional<SpareRouting> spares,
        Status status)
        implements FeedClusterBuilder.With {

    public FeedCluster {
        nodes = List.copyOf(nodes);
        disabledRegions = Set.copyOf(disabledRegions);
    }

    /** Returns whether a routing control has turned off the node's region for this cluster. */
    public boolean isInDisabledRegion(FeedNode node) {
        return disabledRegions.contains(node.region());
    }

    /**
     * What the gateway's status API shows about a cluster. It does not affect routing.
     *
     * @param lacksServingNode whether the cluster has a route that forwards requests, but no node that serves it
     * @param unavailable whether the clusters that depend on this one have lost a dependency
     * @param dependsOn the direct dependencies of its health check
     * @param primary present if the cluster is active-passive and has a primary
     * @param spares present if the cluster is N+1
     * @param labels the declared labels, which decide who may see the cluster
     */
    public record Status(
            boolean lacksServingNode,
            boolean unavailable,
            List<ClusterId> dependsOn,
            Optional<PrimaryStatus> primary,
            Optional<SparesStatus> spares,
            Map<String, String> labels) {

        public Status {
            labels = Map.copyOf(requireNonNullElse(labels, Map.of()));
            dependsOn = List.copyOf(dependsOn);
        }
    }
}
