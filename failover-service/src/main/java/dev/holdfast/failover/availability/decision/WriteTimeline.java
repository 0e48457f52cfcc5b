package dev.holdfast.failover.availability.decision;

import dev.holdfast.model.availability.Incident;
import dev.holdfast.model.availability.Rollup;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.postgres.Lsn;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Turns samples of a PostgreSQL cluster into writable time and outages. Time counts only between two samples, so time
 * without evidence is neither good nor bad. Not thread-safe.
 */
public final class WriteTimeline extends ClusterTimeline {

    /** Exceeds the 5 s for which an idle cluster of a large installation is not sampled. */
    private static final Duration MAX_SAMPLE_GAP = Duration.ofSeconds(7);

    /** A node that falls silent has most likely failed before its next report was due. */
    private static final Duration REPORT_INTERVAL = Duration.ofMillis(250);

    /** The time up to which the state is accounted for. */
    private Instant cursor = Instant.EPOCH;

    private Instant sampledAt = Instant.EPOCH;
    private boolean wasWritable;

    /** Whether evidence has been missing at any time since {@link #cursor}. */
    private boolean hasGap = true;

    private Optional<Lsn> unconfirmed = Optional.empty();
    private Instant reportedAt = Instant.EPOCH;

    public WriteTimeline(ClusterId cluster) {
        super(cluster);
    }

    /** Adds a sample that was taken at {@code now}. Returns whether an outage has started or ended. */
    public boolean add(Instant now, Writability sample) {
        if (Duration.between(sampledAt, now).abs().compareTo(MAX_SAMPLE_GAP) > 0) {
            hasGap = true;
            cursor = cursor.isAfter(now) ? now : cursor;
        }
        sampledAt = now;
        boolean wasDown = ongoing().isPresent();
        Instant at = sample.at().truncatedTo(ChronoUnit.MILLIS);
        switch (sample.state()) {
            case UNKNOWN -> hasGap = true;
            case UNWRITABLE -> onUnwritable(at.isBefore(cursor) ? cursor : at, sample.cause());
            case WRITABLE -> {
                if (at.isAfter(cursor) && confirmsCommits(at, sample)) {
                    onWritable(at);
                }
            }
        }
        return wasDown != ongoing().isPresent();
    }

    /** A frozen standby stays connected for some seconds, but confirms nothing. */
    private boolean confirmsCommits(Instant at, Writability sample) {
        if (sample.unconfirmed().isPresent() && sample.unconfirmed().equals(unconfirmed)) {
            hasGap |= at.isAfter(reportedAt.plus(REPORT_INTERVAL.multipliedBy(4)));
            return false;
        }
        unconfirmed = sample.unconfirmed();
        reportedAt = at;
        return true;
    }

    private void onWritable(Instant at) {
        markAvailable(at);
        Optional<Incident> ended = ongoing().map(incident -> incident.endBy(at));
        ended.ifPresent(this::update);
        if (!hasGap) {
            ended.ifPresent(incident -> account(incident.until(), false));
            account(at, true);
        }
        advance(at, true);
    }

    private void onUnwritable(Instant at, String cause) {
        Duration elapsed = Duration.between(cursor, at);
        boolean isDetection = elapsed.compareTo(Writability.DETECTION_TIME) <= 0;
        if (!isDetection) {
            // Whether the outage went on meanwhile is unknown.
            ongoing()
                    .map(incident -> incident.lapsesBefore(at)
                            ? incident.endBy(at)
                            : incident.withUncertainty(incident.uncertainty().plus(elapsed)))
                    .ifPresent(this::update);
        }
        if (ongoing().isEmpty()) {
            if (wasWritable && isDetection) {
                Duration delay = (elapsed.compareTo(REPORT_INTERVAL) < 0 ? elapsed : REPORT_INTERVAL).dividedBy(2);
                account(cursor.plusMillis(delay.toMillis()), true);
                startIncident(cursor, elapsed.minus(delay), cause);
            } else {
                startIncident(
                        at,
                        wasWritable ? elapsed : Duration.ZERO,
                        wasWritable ? cause : cause + " The outage may have begun before it was first observed.");
            }
        }
        if (isDetection) {
            account(at, false);
        }
        update(ongoing().orElseThrow().withUntil(at));
        advance(at, false);
    }

    private void advance(Instant at, boolean writable) {
        cursor = at;
        wasWritable = writable;
        hasGap = false;
    }

    /** Counts the time from the cursor to {@code end}, split at whole minutes. */
    private void account(Instant end, boolean writable) {
        while (cursor.isBefore(end)) {
            Instant nextMinute = Rollup.Resolution.MINUTE.startOf(cursor).plus(Rollup.Resolution.MINUTE.length());
            Instant until = end.isBefore(nextMinute) ? end : nextMinute;
            long millis = Duration.between(cursor, until).toMillis();
            add(new Rollup(cluster(), cursor, until, writable ? millis : 0, writable ? 0 : millis, millis));
            cursor = until;
        }
    }
}
