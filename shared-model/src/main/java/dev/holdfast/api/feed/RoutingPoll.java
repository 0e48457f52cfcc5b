package dev.holdfast.api.feed;

import dev.holdfast.model.id.Revision;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * The query parameters of a request to the routing feed.
 *
 * @param gateway identifies the gateway process
 * @param applied acknowledges the revision that the gateway routes by, which may have come from another replica
 * @param stream the stream of the last update from this replica; an empty string requests a snapshot
 * @param after the revision of the last update from this replica
 */
public record RoutingPoll(String gateway, Revision applied, String stream, Revision after) {

    /** How long a replica holds a poll while nothing changes. It is short so that a frozen replica is noticed. */
    public static final Duration HOLD = Duration.ofMillis(500);

    /** Returns the encoded query string, without the leading question mark. */
    public String query() {
        return "gateway=" + URLEncoder.encode(gateway, StandardCharsets.UTF_8) + "&applied=" + applied + "&stream="
                + URLEncoder.encode(stream, StandardCharsets.UTF_8) + "&after=" + after;
    }
}
