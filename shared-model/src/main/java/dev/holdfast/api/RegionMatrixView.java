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
 * @param links connectivity between regions, measured by regional gateways
 * @param reachability reachability of each region from each observer
 * @param replication replication state of databases that span regions
 */
public record RegionMatrixView(List<Link> links, List<Reachability> reachability, List<ReplicationView> replication) {

    /**
     * The network link between two regions.
     *
     * @param from source region
     * @param to destination region
     * @param latency lowest time to connect among the source region's gateways. Absent if none can connect.
     * @param lossPercent highest percentage of failed connection attempts among those gateways
     */
    public record Link(RegionId from, RegionId to, Optional<Duration> latency, double lossPercent) {}

    /**
     * The reachability of one region from one observer.
     *
     * @param observer observer ID
     * @param location location from which the observer runs its checks
     * @param votes whether the observer's opinions count, which requires that it is live and not isolated
     * @param region observed region
     * @param nodes number of nodes in the region that the observer may check
     * @param down number of those nodes that it considers down
     */
    public record Reachability(
            ObserverId observer, String location, boolean votes, RegionId region, int nodes, int down) {}
}
