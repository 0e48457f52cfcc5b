package dev.holdfast.failover.availability.decision;

import dev.holdfast.api.gateway.RequestOutcomesView.OutcomesInSecond;
import dev.holdfast.model.availability.Incident;
import dev.holdfast.model.availability.Rollup;
import dev.holdfast.model.id.ClusterId;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Turns the requests of an HTTP cluster into counts and outages. A second is down if at least half of its requests are
 * bad. An outage is a run of such seconds, or a time without requests in which no node could serve. Outages are one
 * incident unless the cluster was stable between them. Not thread-safe.
 */
public final class RequestTimeline extends ClusterTimeline {

    /** Why requests fail. An incident keeps the first cause with the best evidence. */
    public record Cause(String text, Evidence evidence) {

        public static final Cause UNKNOWN =
                new Cause("Most requests failed, although no node was found at fault.", Evidence.NONE);

        /** The sources of a cause, weakest first. Health checks take longer to fail than the first requests. */
        public enum Evidence {
            NONE,
            REQUESTS,
            VERDICTS
        }
    }

    /** For this long, less than {@link #UNSTABLE_PERCENT} of the requests must fail before another incident starts. */
    private static final Duration STABLE_PERIOD = Duration.ofSeconds(30);

    private static final int UNSTABLE_PERCENT = 10;

    /** One failed request of a quiet service is no outage. */
    private static final int MIN_DOWN_SECONDS = 2;

    /** Failed requests that are further apart are separate events, unless no node can serve. */
    private static final Duration MAX_SILENCE = Duration.ofSeconds(10);

    private Optional<OutcomesInSecond> previous = Optional.empty();

    /** The run of down seconds that is too short yet to be an incident. */
    private Optional<Incident> suspected = Optional.empty();

    private int downSeconds;
    private Cause cause = Cause.UNKNOWN;

    /** Until when an outage continues the latest incident, and the requests that have failed since that one ended. */
    private Instant unstableUntil = Instant.EPOCH;

    private long failedSinceEnd;

    /** The requests since {@link #unstableUntil} was set. */
    private long recentRequests;

    private long recentFailures;

    public RequestTimeline(ClusterId cluster) {
        super(cluster);
    }

    /**
     * Adds the next second.
     *
     * @param counts summed over the gateways that have reported
     * @param complete whether all gateways have
     * @param unserved whether no node could serve in this second
     * @param current describes the cluster's state
     */
    public void add(OutcomesInSecond counts, boolean complete, boolean unserved, Cause current) {
        Instant start = Instant.ofEpochSecond(counts.second());
        Instant end = start.plusSeconds(1);
        long total = counts.good() + counts.bad();
        add(new Rollup(cluster(), start, end, counts.good(), counts.bad(), complete ? 1000 : 0));
        if (total == 0 ? unserved : counts.bad() >= counts.good()) {
            onDown(counts, start, current);
        } else if (total > 0 || hasBeenSilent(start)) {
            markAvailable(start);
            failedSinceEnd = ongoing().isPresent()
                    ? 0
                    : failedSinceEnd
                            + counts.bad()
                            + suspected.map(Incident::failedRequests).orElse(0L);
            ongoing().map(incident -> endOf(incident, counts, start)).ifPresent(this::update);
            suspected = Optional.empty();
            downSeconds = 0;
        }
        recentRequests += total;
        recentFailures += counts.bad();
        boolean remainsUnstable = end.equals(unstableUntil)
                && recentFailures > 0
                && 100 * recentFailures >= UNSTABLE_PERCENT * recentRequests;
        if ((ongoing().isPresent() && (total > 0 || unserved)) || remainsUnstable) {
            startUnstablePeriod(end);
        }
        previous = total > 0 || unserved ? Optional.of(counts) : previous;
    }

    private void startUnstablePeriod(Instant at) {
        unstableUntil = at.truncatedTo(ChronoUnit.SECONDS).plus(STABLE_PERIOD);
        recentRequests = 0;
        recentFailures = 0;
    }

    @Override
    Duration stablePeriod() {
        return STABLE_PERIOD;
    }

    /** Also keeps the cause of the stored outage, and continues it if it returns soon. */
    @Override
    public void resume(Incident stored) {
        super.resume(stored);
        latest().filter(last -> last.id().equals(stored.id())).ifPresent(last -> {
            if (!stored.cause().equals(Cause.UNKNOWN.text())) {
                cause = new Cause(stored.cause(), Cause.Evidence.VERDICTS);
            }
            if (unstableUntil.equals(Instant.EPOCH)) {
                startUnstablePeriod(last.until());
            }
        });
    }

    /** Adds the counts of earlier seconds that a gateway has reported late, before the given second. */
    public void addLate(long second, OutcomesInSecond counts) {
        Instant at = Instant.ofEpochSecond(second);
        add(new Rollup(cluster(), at, at, counts.good(), counts.bad(), 0));
    }

    /** Passes over a second in which the cluster is not meant to be available. */
    public void skip(long second) {
        Instant start = Instant.ofEpochSecond(second);
        add(new Rollup(cluster(), start, start.plusSeconds(1), 0, 0, 0));
        markAvailable(start);
        suspend();
        suspected = Optional.empty();
        downSeconds = 0;
        unstableUntil = Instant.EPOCH;
    }

    private boolean hasBeenSilent(Instant now) {
        return ongoing()
                .or(() -> suspected)
                .filter(run -> now.isBefore(run.until().plus(MAX_SILENCE)))
                .isEmpty();
    }

    private void onDown(OutcomesInSecond counts, Instant start, Cause current) {
        boolean isNew = ongoing().isEmpty() && suspected.isEmpty() && !start.isBefore(unstableUntil);
        if (isNew || current.evidence().compareTo(cause.evidence()) > 0) {
            cause = current;
        }
        Incident run = ongoing().or(() -> suspected).orElseGet(() -> startRun(counts, start, cause.text()));
        Incident extended = run.withUntil(start.plusSeconds(1))
                .withFailedRequests(run.failedRequests() + counts.bad())
                .withCause(cause.text());
        downSeconds++;
        if (ongoing().isPresent()) {
            update(extended);
        } else if (downSeconds >= MIN_DOWN_SECONDS
                || (counts.bad() >= MIN_DOWN_SECONDS && extended.duration().toSeconds() >= MIN_DOWN_SECONDS)) {
            Optional<Incident> continued = extended.startedAt().isBefore(unstableUntil) ? latest() : Optional.empty();
            update(continued
                    .map(incident -> incident.with()
                            .until(extended.until())
                            .ongoing(true)
                            .cause(cause.text())
                            .failedRequests(incident.failedRequests() + failedSinceEnd + extended.failedRequests())
                            .build())
                    .orElse(extended));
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
