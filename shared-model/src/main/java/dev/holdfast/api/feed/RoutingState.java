package dev.holdfast.api.feed;

import dev.holdfast.api.gateway.PauseStatus;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.routing.RoutingControl;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Everything that a gateway knows about the system at one revision of the store.
 *
 * @param regionShares the percentage of normal traffic for each region that is on with a reduced share
 * @param globalPause present while automatic failover is paused for all clusters
 */
@RecordBuilder
public record RoutingState(
        Revision revision,
        List<FeedRegion> regions,
        Map<RegionId, Integer> regionShares,
        Map<ClusterId, FeedCluster> clusters,
        Optional<PauseStatus> globalPause)
        implements RoutingStateBuilder.With {

    public static final RoutingState EMPTY =
            new RoutingState(Revision.NONE, List.of(), Map.of(), Map.of(), Optional.empty());

    public RoutingState {
        regions = List.copyOf(regions);
        regionShares = Map.copyOf(regionShares);
        clusters = Map.copyOf(clusters);
    }

    /** Returns the percentage of its normal traffic that the region receives while it is on. */
    public int shareOf(RegionId region) {
        return regionShares.getOrDefault(region, RoutingControl.FULL_SHARE);
    }
}
