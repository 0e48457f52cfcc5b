package dev.holdfast.api;

import dev.holdfast.api.replication.ReplicationView;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.id.RegionId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Connectivity and replication between regions.
 *
 * @param links recent measurements by regional gateways; gateways without a configured region are omitted
 * @param reachability the reachability of each region from each observer
 * @param replication databases that have a standby in a different region from the primary
 */
public record RegionMatrixView(List<Link> links, List<Reachability> reachability, List<ReplicationView> replication) {

    /**
     * The network link between two regions.
     *
     * @param latency the lowest connect time among the gateways in {@code from}; empty if none can connect
     * @param lossPercent the highest percentage of failed connection attempts among those gateways
     */
    public record Link(RegionId from, RegionId to, Optional<Duration> latency, double lossPercent) {}

    /**
     * The reachability of one region from one observer.
     *
     * @param location the location of the observer
     * @param votes whether the observer's opinions currently count
     * @param nodes the number of nodes in the region that the observer may check
     * @param down how many of those nodes the observer considers down
     */
    public record Reachability(
            ObserverId observer, String location, boolean votes, RegionId region, int nodes, int down) {}
}
