package dev.holdfast.api.feed;

import dev.holdfast.model.id.ClusterId;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A response of the routing feed: a snapshot, or a delta from the revision that the poll named.
 * Its only secrets are those of routes.
 *
 * @param stream identifies the sequence of states that this update belongs to; the next poll names it
 * @param snapshot whether {@code state} has all clusters. A snapshot includes every change that was committed before
 *     the poll arrived, so a lower revision than the gateway's means that the store was rolled back
 * @param state the new state; in a delta, it has only the clusters that changed
 * @param deleted the clusters that were deleted; empty in a snapshot
 * @param observersSilentSince the last heartbeat of any observer, if none is known to run. It does not affect routing
 */
public record RoutingUpdate(
        String stream,
        boolean snapshot,
        RoutingState state,
        Set<ClusterId> deleted,
        Optional<Instant> observersSilentSince) {

    /** The path of the feed on every control service. */
    public static final String PATH = "/api/v1/routing-feed";

    public RoutingUpdate {
        deleted = Set.copyOf(deleted);
    }

    /** Returns the update for a global gateway, which runs no filters and therefore must not receive their secrets. */
    public RoutingUpdate withoutFilters() {
        Map<ClusterId, FeedCluster> clusters = new HashMap<>(state.clusters());
        clusters.replaceAll((_, cluster) -> cluster.routing() instanceof HttpRouting http
                ? cluster.withRouting(http.withRoutes(http.routes().stream()
                        .map(route -> route.withFilters(List.of()))
                        .toList()))
                : cluster);
        return new RoutingUpdate(stream, snapshot, state.withClusters(clusters), deleted, observersSilentSince);
    }
}
