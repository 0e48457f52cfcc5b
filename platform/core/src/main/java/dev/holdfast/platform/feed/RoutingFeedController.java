package dev.holdfast.platform.feed;

import dev.holdfast.api.feed.RoutingPoll;
import dev.holdfast.api.feed.RoutingUpdate;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.api.version.ProcessView;
import dev.holdfast.api.version.Version;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.platform.signal.ProcessSource;
import io.swagger.v3.oas.annotations.Hidden;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.json.JsonMapper;

/** Serves the routing feed. It is not in the OpenAPI document, because the API proxy does not forward it. */
@Hidden
@RestController
@RequestMapping(RoutingUpdate.PATH)
final class RoutingFeedController implements ApplicationListener<ContextClosedEvent>, ProcessSource {

    private static final Logger log = LoggerFactory.getLogger(RoutingFeedController.class);

    static final int MAX_GATEWAYS = 1_000;
    private static final int MAX_GATEWAY_ID_LENGTH = 300;

    /** Longer than the {@link UpdateStream} that responds to one poll. */
    static final Duration UNREACHABLE_AFTER = Duration.ofSeconds(30);

    /** Gateways are not declared, so one that was stopped cannot be told from one that is cut off. */
    static final Duration LISTED_FOR = Duration.ofMinutes(5);

    private final RoutingFeed feed;
    private final JsonMapper mapper;
    private final LongSupplier nanoClock;
    private volatile boolean stopping;

    /** The last poll of each gateway, oldest first. */
    private final SequencedMap<String, LastPoll> polls = new LinkedHashMap<>();

    private record LastPoll(Revision applied, Optional<Version> version, long atNanos) {}

    /**
     * The last acknowledgment from a gateway.
     *
     * @param revision the revision that the gateway routed by
     * @param age the time since the acknowledgment
     */
    record Acknowledgment(String gateway, Revision revision, Duration age) {}

    RoutingFeedController(RoutingFeed feed, JsonMapper mapper, LongSupplier nanoClock) {
        this.mapper = HoldfastJson.writingSecrets(mapper, Secret::storedForm);
        this.feed = feed;
        this.nanoClock = nanoClock;
    }

    /** Responds with an {@link UpdateStream} if the gateway accepts one, and otherwise with its first line. */
    @GetMapping
    void poll(
            @RequestParam String gateway,
            @RequestParam(defaultValue = "0") long applied,
            @RequestParam(defaultValue = "") String stream,
            @RequestParam(defaultValue = "0") long after,
            @RequestParam(defaultValue = "true") boolean filters,
            @RequestHeader(name = HttpHeaders.ACCEPT, defaultValue = "") String accept,
            @RequestHeader(name = Version.HEADER, defaultValue = "") String version,
            HttpServletResponse response)
            throws InterruptedException {
        if (gateway.isEmpty() || gateway.length() > MAX_GATEWAY_ID_LENGTH) {
            throw ProblemException.ofField(
                    ProblemCode.VALIDATION_FAILED,
                    "gateway",
                    "must have 1 to " + MAX_GATEWAY_ID_LENGTH + " characters (got " + gateway.length() + ")");
        }
        RoutingPoll poll = new RoutingPoll(gateway, revision("applied", applied), stream, revision("after", after));
        acknowledge(poll, Version.parse(version));
        RoutingUpdate first = next(poll, filters);
        boolean streaming = accept.contains(MediaType.APPLICATION_NDJSON_VALUE);
        response.setContentType(streaming ? MediaType.APPLICATION_NDJSON_VALUE : MediaType.APPLICATION_JSON_VALUE);
        UpdateStream.Source rest = () -> streaming && !stopping ? Optional.of(next(poll, filters)) : Optional.empty();
        try {
            UpdateStream.write(poll, first, rest, mapper, response.getOutputStream());
        } catch (IOException e) {
            log.debug("Gateway {} has closed its routing feed: {}", gateway, e.getMessage());
        }
    }

    private RoutingUpdate next(RoutingPoll poll, boolean filters) throws InterruptedException {
        RoutingUpdate update = feed.poll(poll);
        return filters ? update : update.withoutFilters();
    }

    /** Ends the streams, because a graceful shutdown waits for them. */
    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
        stopping = true;
    }

    /** Lists the gateways that have polled this replica, most recent first. */
    @GetMapping(path = "/gateways", produces = MediaType.APPLICATION_JSON_VALUE)
    synchronized List<Acknowledgment> acknowledgments() {
        long now = nanoClock.getAsLong();
        return polls.reversed().entrySet().stream()
                .map(poll -> new Acknowledgment(
                        poll.getKey(),
                        poll.getValue().applied(),
                        Duration.ofMillis((now - poll.getValue().atNanos()) / 1_000_000)))
                .toList();
    }

    @Override
    public synchronized List<ProcessView> processes(Instant now) {
        List<ProcessView> gateways = new ArrayList<>();
        polls.forEach((gateway, poll) -> {
            Duration age = Duration.ofNanos(nanoClock.getAsLong() - poll.atNanos());
            if (age.compareTo(LISTED_FOR) < 0) {
                boolean reachable = age.compareTo(UNREACHABLE_AFTER) < 0;
                gateways.add(
                        ProcessView.observed(ProcessView.GATEWAY, gateway, reachable, poll.version(), now.minus(age)));
            }
        });
        return gateways;
    }

    synchronized void acknowledge(RoutingPoll poll, Optional<Version> version) {
        polls.putLast(poll.gateway(), new LastPoll(poll.applied(), version, nanoClock.getAsLong()));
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
