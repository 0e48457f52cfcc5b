package dev.holdfast.api.feed;

import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.ZoneId;
import java.util.List;

/**
 * A region in the routing feed.
 *
 * @param off whether its routing control is off
 */
public record FeedRegion(RegionId id, String displayName, List<ZoneId> zones, boolean off) {

    public FeedRegion {
        zones = List.copyOf(zones);
    }
}
