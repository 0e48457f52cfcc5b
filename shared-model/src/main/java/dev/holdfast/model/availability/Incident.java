package dev.holdfast.model.availability;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.DnsLabel;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An outage of a cluster. Times are estimates on the store's clock.
 *
 * @param id the cluster and the start in UTC, such as {@code db-20260301-120000}
 * @param until the end, or while the outage is ongoing, when it was last observed
 * @param uncertainty the most by which the true duration can differ
 * @param cause a sentence that names the component at fault
 * @param failedRequests 0 for PostgreSQL
 */
@RecordBuilder
public record Incident(
        String id,
        ClusterId cluster,
        Instant startedAt,
        Instant until,
        boolean ongoing,
        Duration uncertainty,
        String cause,
        long failedRequests)
        implements IncidentBuilder.With {

    public static final Duration RETENTION = Duration.ofDays(400);

    /** The longest time without an observation that an outage can be assumed to span. */
    public static final Duration MAX_GAP = Duration.ofMinutes(5);

    private static final DateTimeFormatter ID_TIME =
            DateTimeFormatter.ofPattern("-yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final Pattern ID = Pattern.compile("(" + DnsLabel.PATTERN + ")-\\d{8}-\\d{6}");

    public Incident {
        startedAt = startedAt.truncatedTo(ChronoUnit.MILLIS);
        until = until.isBefore(startedAt) ? startedAt : until.truncatedTo(ChronoUnit.MILLIS);
        uncertainty = uncertainty.truncatedTo(ChronoUnit.MILLIS);
    }

    /** Returns an outage that has just begun. */
    public static Incident start(ClusterId cluster, Instant at, Duration uncertainty, String cause) {
        return new Incident(cluster + ID_TIME.format(at), cluster, at, at, true, uncertainty, cause, 0);
    }

    /** Returns the cluster of an incident; empty if the ID is malformed. */
    public static Optional<ClusterId> parseClusterId(String id) {
        return Optional.of(ID.matcher(id)).filter(Matcher::matches).map(match -> new ClusterId(match.group(1)));
    }

    public Duration duration() {
        return Duration.between(startedAt, until);
    }

    /** Returns whether the outage was last observed so long before this time that it says nothing about it. */
    public boolean lapsesBefore(Instant time) {
        return until.plus(MAX_GAP).isBefore(time);
    }

    /** Ends the outage at an unknown time between its last observation and {@code latest}. */
    public Incident endBy(Instant latest) {
        Duration gap = latest.isAfter(until) ? Duration.between(until, latest) : Duration.ZERO;
        Duration assumed = lapsesBefore(latest) ? Duration.ZERO : gap.dividedBy(2);
        return with().until(until.plus(assumed))
                .ongoing(false)
                .uncertainty(uncertainty.plus(gap.minus(assumed)))
                .build();
    }
}
