package dev.holdfast.gateway.routing;

import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Endpoint;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.model.topology.ZoneId;
import java.util.Map;

/**
 * A serving node: enabled, synchronised, and of some weight.
 *
 * @param weight its share of requests relative to its peers now, above 0 (see {@link ClusterState.Members#share}), or the part of that
 *     which the node can bear
 * @param healthy by the last decision of a quorum; only in panic does an unhealthy one get requests
 * @param tier 0 is asked first, others when those before them don't suffice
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

    /** In the first tier and without labels. */
    public Target(NodeId id, RegionId region, ZoneId zone, Endpoint address, int weight, boolean healthy) {
        this(id, region, zone, address, weight, healthy, 0, Map.of());
    }

    /** The target with this part of its weight, and at least with the least there is. */
    public Target bearing(double part) {
        return new Target(id, region, zone, address, Math.max(1, (int) (weight * part)), healthy, tier, labels);
    }

    public Place place() {
        return new Place(region, zone);
    }
}
