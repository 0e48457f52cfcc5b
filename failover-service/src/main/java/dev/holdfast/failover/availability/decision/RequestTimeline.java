package dev.holdfast.failover.availability.decision;

import dev.holdfast.api.gateway.RequestOutcomesView.OutcomesInSecond;
import dev.holdfast.model.availability.Incident;
import dev.holdfast.model.availability.Rollup;
import dev.holdfast.model.id.ClusterId;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Turns the requests of an HTTP cluster into counts and outages. A second is down if at least half of its requests are
 * bad. An outage is a run of such seconds, or a time without requests in which no node could serve. Not thread-safe.
 */
public final class RequestTimeline extends ClusterTimeline {

    /** The cause until a health check fails, which takes longer than the first requests. */
    public static final String NO_NODE_AT_FAULT = "Most requests failed, although no node was found unhealthy.";

    /** One failed request of a quiet service is no outage. */
    private static final int MIN_DOWN_SECONDS = 2;

    /** Failed requests that are further apart are separate events, unless no node can serve. */
    private static final Duration MAX_SILENCE = Duration.ofSeconds(10);

    private Optional<OutcomesInSecond> previous = Optional.empty();

    /** The run of down seconds that is too short yet to be an incident. */
    private Optional<Incident> suspected = Optional.empty();

    private int downSeconds;

    public RequestTimeline(ClusterId cluster) {
        super(cluster);
    }

    /**
     * Adds the next second.
     *
     * @param counts summed over the gateways that have reported
     * @param complete whether all gateways have
     * @param unserved whether no node could serve in this second
     * @param cause describes the cluster's state; used until an outage has a node at fault
     */
    public void add(OutcomesInSecond counts, boolean complete, boolean unserved, String cause) {
        Instant start = Instant.ofEpochSecond(counts.second());
        Instant end = start.plusSeconds(1);
        long total = counts.good() + counts.bad();
        add(new Rollup(cluster(), start, end, counts.good(), counts.bad(), complete ? 1000 : 0));
        if (total == 0 ? unserved : counts.bad() >= counts.good()) {
            onDown(counts, start, cause);
        } else if (total > 0 || hasBeenSilent(start)) {
            markAvailable(start);
            ongoing().map(incident -> endOf(incident, counts, start)).ifPresent(this::update);
            suspected = Optional.empty();
            downSeconds = 0;
        }
        previous = total > 0 || unserved ? Optional.of(counts) : previous;
    }

    private boolean hasBeenSilent(Instant now) {
        return ongoing()
                .or(() -> suspected)
                .filter(run -> now.isBefore(run.until().plus(MAX_SILENCE)))
                .isEmpty();
    }

    private void onDown(OutcomesInSecond counts, Instant start, String cause) {
        Incident run = ongoing().or(() -> suspected).orElseGet(() -> startRun(counts, start, cause));
        Incident extended = run.withUntil(start.plusSeconds(1))
                .withFailedRequests(run.failedRequests() + counts.bad())
                .withCause(run.cause().equals(NO_NODE_AT_FAULT) ? cause : run.cause());
        downSeconds++;
        if (ongoing().isPresent()) {
            update(extended);
        } else if (downSeconds >= MIN_DOWN_SECONDS
                || (counts.bad() >= MIN_DOWN_SECONDS && extended.duration().toSeconds() >= MIN_DOWN_SECONDS)) {
            Incident started = startIncident(extended.startedAt(), extended.uncertainty(), extended.cause());
            update(started.withUntil(extended.until())
                    .withFailedRequests(started.failedRequests() + extended.failedRequests()));
            suspected = Optional.empty();
        } else {
            suspected = Optional.of(extended);
        }
    }

    /** Under a steady load, the share of bad requests in the first second is the part of it that was down. */
    private Incident startRun(OutcomesInSecond counts, Instant start, String cause) {
        Instant estimate = start.plusMillis(1000 - badMillis(counts));
        Optional<OutcomesInSecond> adjacent = previous.filter(last -> last.second() == counts.second() - 1);
        if (adjacent.isPresent() && counts.good() == 0) {
            estimate = estimate.minusMillis(badMillis(adjacent.get()));
        } else if (adjacent.isEmpty() && counts.waitedMillis() > 1000) {
            // Nothing has ended since these requests began to hang.
            Instant lastResponse = Instant.ofEpochSecond(
                    previous.map(last -> last.second() + 1).orElse(0L));
            Instant sent = start.plusMillis(500 - counts.waitedMillis());
            estimate = sent.isAfter(lastResponse) ? sent : lastResponse;
        }
        return Incident.start(cluster(), estimate, Duration.ofMillis(500), cause);
    }

    private static Incident endOf(Incident incident, OutcomesInSecond counts, Instant start) {
        boolean served = counts.good() > 0;
        Incident last = incident.withFailedRequests(incident.failedRequests() + counts.bad())
                .withUncertainty(incident.uncertainty().plusMillis(500));
        return served && incident.until().equals(start)
                ? last.withUntil(start.plusMillis(badMillis(counts))).withOngoing(false)
                : last.endBy(served ? start : incident.until());
    }

    private static long badMillis(OutcomesInSecond counts) {
        long total = counts.good() + counts.bad();
        return total == 0 ? 1000 : 1000 * counts.bad() / total;
    }
}
