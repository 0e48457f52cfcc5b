package dev.holdfast.gateway.routing;

import dev.holdfast.api.feed.FeedNode;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.network.Endpoint;
import java.util.Map;
import java.util.Objects;

/**
 * A serving node: enabled, synchronized, and with a positive weight.
 *
 * @param weight the current relative weight, above 0; reduced while the node is degraded and during slow start
 * @param healthy the last quorum verdict; an unhealthy node receives requests only in panic mode
 * @param tier the priority level; 0 is used first, and higher tiers receive the spillover
 */
public record Target(
        NodeId id,
        RegionId region,
        ZoneId zone,
        Endpoint address,
        int weight,
        boolean healthy,
        int tier,
        Map<String, String> labels) {

    /** Returns a copy with the given fraction of the weight, but at least 1. */
    public Target withWeightFraction(double fraction) {
        return new Target(id, region, zone, address, Math.max(1, (int) (weight * fraction)), healthy, tier, labels);
    }

    public Locality locality() {
        return new Locality(region, zone);
    }

    /** Returns whether both nodes run the same release, or neither has a release label. */
    public boolean hasSameRelease(Target other) {
        return Objects.equals(labels.get(FeedNode.RELEASE_LABEL), other.labels.get(FeedNode.RELEASE_LABEL));
    }
}
