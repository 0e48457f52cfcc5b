package dev.holdfast.platform.feed;

import dev.holdfast.api.RoutingPoll;
import dev.holdfast.api.RoutingUpdate;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.id.Revision;
import io.swagger.v3.oas.annotations.Hidden;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.LongSupplier;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves the routing feed. It is not in the OpenAPI document, because the API proxy does not forward it. */
@Hidden
@RestController
@RequestMapping(path = RoutingUpdate.PATH, produces = MediaType.APPLICATION_JSON_VALUE)
final class RoutingFeedController {

    static final int MAX_GATEWAYS = 1_000;
    private static final int MAX_GATEWAY_ID_LENGTH = 300;

    private final RoutingFeed feed;
    private final LongSupplier nanoClock;

    /** The last poll of each gateway, oldest first. */
    private final SequencedMap<String, LastPoll> polls = new LinkedHashMap<>();

    private record LastPoll(Revision applied, long atNanos) {}

    /**
     * The last acknowledgment from a gateway.
     *
     * @param revision the revision that the gateway routed by
     * @param age the time since the acknowledgment
     */
    record Acknowledgment(String gateway, Revision revision, Duration age) {}

    RoutingFeedController(RoutingFeed feed, LongSupplier nanoClock) {
        this.feed = feed;
        this.nanoClock = nanoClock;
    }

    @GetMapping
    RoutingUpdate poll(
            @RequestParam String gateway,
            @RequestParam(defaultValue = "0") long applied,
            @RequestParam(defaultValue = "") String stream,
            @RequestParam(defaultValue = "0") long after)
            throws InterruptedException {
        if (gateway.isEmpty() || gateway.length() > MAX_GATEWAY_ID_LENGTH) {
            throw ProblemException.ofField(
                    ProblemCode.VALIDATION_FAILED,
                    "gateway",
                    "must have 1 to " + MAX_GATEWAY_ID_LENGTH + " characters (got " + gateway.length() + ")");
        }
        RoutingPoll poll = new RoutingPoll(gateway, revision("applied", applied), stream, revision("after", after));
        acknowledge(poll);
        return feed.poll(poll);
    }

    /** Lists the gateways that have polled this replica, most recent first. */
    @GetMapping("/gateways")
    synchronized List<Acknowledgment> acknowledgments() {
        long now = nanoClock.getAsLong();
        return polls.reversed().entrySet().stream()
                .map(poll -> new Acknowledgment(
                        poll.getKey(),
                        poll.getValue().applied(),
                        Duration.ofMillis((now - poll.getValue().atNanos()) / 1_000_000)))
                .toList();
    }

    synchronized void acknowledge(RoutingPoll poll) {
        polls.putLast(poll.gateway(), new LastPoll(poll.applied(), nanoClock.getAsLong()));
        if (polls.size() > MAX_GATEWAYS) {
            polls.pollFirstEntry();
        }
    }

    private static Revision revision(String parameter, long value) {
        if (value < 0) {
            throw ProblemException.ofField(
                    ProblemCode.VALIDATION_FAILED, parameter, "must not be negative (got " + value + ")");
        }
        return new Revision(value);
    }
}
