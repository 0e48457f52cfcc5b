package dev.holdfast.api.gateway;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The client requests that one gateway has completed in each recent second. Retries and mirrored requests do not count.
 *
 * @param global whether this gateway routes to regional gateways, which count the same requests again
 * @param startedAt time from which the gateway has counted
 * @param now current time on the gateway's clock
 * @param clusters the seconds with requests, oldest first, by cluster
 * @param direct like {@code clusters}, but without the requests that a global gateway has forwarded. Has only the
 *     clusters with such requests. Absent in responses from an older gateway.
 * @param failingNodes the nodes that the gateway avoids, or that have failed a request in those seconds. Absent in
 *     responses from an older gateway.
 */
public record RequestOutcomesView(
        boolean global,
        Instant startedAt,
        Instant now,
        Map<ClusterId, List<OutcomesInSecond>> clusters,
        Optional<Map<ClusterId, List<OutcomesInSecond>>> direct,
        Optional<List<FailingNodeView>> failingNodes) {

    /** How long a gateway keeps the counts of a second. */
    public static final Duration RETENTION = Duration.ofMinutes(5);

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

    /**
     * A node whose requests have recently failed on one gateway.
     *
     * @param cluster cluster ID
     * @param node node ID
     * @param failure the last failure, such as {@code refused}, {@code stalled} or {@code status-503}
     * @param ejected whether the gateway avoids the node, or has yet to see that it has recovered
     */
    public record FailingNodeView(ClusterId cluster, NodeId node, String failure, boolean ejected) {

        /** Returns the failure as the predicate of a sentence, such as "responds with status 503". */
        public String describeFailure() {
            return switch (failure) {
                case "refused" -> "refuses connections";
                case "unreachable" -> "accepts no connection";
                case "stalled", "hedged", "timeout" -> "does not respond to requests";
                case "reset" -> "closes connections without a complete response";
                case "slow" -> "responds too slowly";
                default -> "responds with " + failure.replace('-', ' ');
            };
        }
    }
}
