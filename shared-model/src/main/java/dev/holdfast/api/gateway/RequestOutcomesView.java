package dev.holdfast.api.gateway;

import dev.holdfast.model.id.ClusterId;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The client requests that one gateway has completed in each recent second. Retries and mirrored requests do not count.
 *
 * @param global whether this gateway routes to regional gateways, which count the same requests again
 * @param startedAt time from which the gateway has counted
 * @param now current time on the gateway's clock
 * @param clusters the seconds with requests, oldest first, by cluster
 */
public record RequestOutcomesView(
        boolean global, Instant startedAt, Instant now, Map<ClusterId, List<OutcomesInSecond>> clusters) {

    /**
     * The requests that ended in one second.
     *
     * @param second seconds since 1970 on the gateway's clock
     * @param good requests with a complete response below 500
     * @param bad requests with a 5xx status, a gRPC server fault, a broken body or no response
     * @param waitedMillis longest duration of a bad request, in milliseconds
     */
    public record OutcomesInSecond(long second, long good, long bad, long waitedMillis) {

        public OutcomesInSecond plus(OutcomesInSecond other) {
            return new OutcomesInSecond(
                    second, good + other.good, bad + other.bad, Math.max(waitedMillis, other.waitedMillis));
        }
    }
}
