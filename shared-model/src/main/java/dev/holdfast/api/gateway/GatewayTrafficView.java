package dev.holdfast.api.gateway;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The traffic that one gateway has forwarded to each cluster and region, and its network latency to the regions.
 *
 * @param global whether this gateway routes to regional gateways, which count the same requests again
 * @param region region of this gateway, if configured
 * @param forwarded request counters by cluster and region since the gateway started
 * @param unforwarded requests that reached no node since the gateway started, by cluster. None was available or had
 *     capacity.
 * @param distances connection measurements by region
 * @param startedAt start time of the gateway. Counters are comparable only between responses with the same value.
 */
public record GatewayTrafficView(
        boolean global,
        Optional<RegionId> region,
        List<Forwarded> forwarded,
        Map<ClusterId, Long> unforwarded,
        List<Distance> distances,
        Optional<Instant> startedAt) {

    public GatewayTrafficView {
        unforwarded = requireNonNullElse(unforwarded, Map.of());
        distances = requireNonNullElse(distances, List.of());
    }

    /**
     * Connection latency and loss from the gateway to one region.
     *
     * @param region region ID
     * @param latency time to connect. Absent without a recent connection.
     * @param lossPercent percentage of connection attempts that failed
     */
    public record Distance(RegionId region, Optional<Duration> latency, double lossPercent) {}

    /**
     * Request counters for one cluster in one region.
     *
     * @param cluster cluster ID
     * @param region destination region
     * @param responses cumulative number of completed attempts, including those without a response
     * @param errors cumulative number of attempts with a 5xx status, a gRPC server fault, no response or a broken body
     * @param totalLatency cumulative response time of all attempts
     */
    public record Forwarded(ClusterId cluster, RegionId region, long responses, long errors, Duration totalLatency) {}
}
