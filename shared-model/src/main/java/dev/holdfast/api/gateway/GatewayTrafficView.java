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
 * @param global whether the gateway forwards to regional gateways, which count the same requests again
 * @param region the gateway's region; empty if it is not configured
 * @param forwarded cumulative counters since the gateway started
 * @param unforwarded by cluster, the requests since then that reached no node, because none was available or had capacity
 * @param distances measurements for the regions that the gateway has attempted to reach
 * @param startedAt when the gateway started; counters are comparable only between responses with the same value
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
     * @param latency the time to connect; empty if no connection succeeded recently
     * @param lossPercent the percentage of failed connection attempts
     */
    public record Distance(RegionId region, Optional<Duration> latency, double lossPercent) {}

    /**
     * Request counters for one cluster in one region.
     *
     * @param region the region of the nodes or of the regional gateways
     * @param responses the number of responses; a missing response is included and counts as an error
     * @param errors the number of responses with status 500 or higher
     * @param totalLatency the sum of all response times
     */
    public record Forwarded(ClusterId cluster, RegionId region, long responses, long errors, Duration totalLatency) {}
}
