package dev.holdfast.failover.availability.decision;

import dev.holdfast.model.availability.Incident;
import dev.holdfast.model.availability.Rollup;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.postgres.Lsn;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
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

    /** Longer than a healthy standby takes to confirm WAL, and than WAL pauses while clients write. */
    private static final Duration MAX_WAL_DELAY = Duration.ofSeconds(1);

    private static final String UNOBSERVED_START = " The outage may have begun before it was first observed.";
    private static final String ESTIMATED_START = " The start is estimated from the last WAL that a standby received.";

    /** The time up to which the state is accounted for. */
    private Instant cursor = Instant.EPOCH;

    private Instant sampledAt = Instant.EPOCH;
    private boolean wasWritable;
    private boolean wasSuspended;

    /** Whether evidence has been missing at any time since {@link #cursor}. */
    private boolean hasGap = true;

    private Optional<Lsn> unconfirmed = Optional.empty();
    private Instant reportedAt = Instant.EPOCH;

    private Optional<Instant> replicatedBeforeFirstSample = Optional.empty();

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
            case UNWRITABLE -> onUnwritable(at.isBefore(cursor) ? cursor : at, sample);
            case WRITABLE -> {
                if (at.isAfter(cursor)) {
                    onPrimaryRunning(at, sample);
                }
            }
        }
        return wasDown != ongoing().isPresent();
    }

    @Override
    public boolean suspend() {
        wasSuspended = true;
        return super.suspend();
    }

    /** Returns when a standby last received WAL, if the timeline began during an outage and {@link #backdate} applies. */
    public Optional<Instant> lastReplicatedBeforeFirstSample() {
        return replicatedBeforeFirstSample;
    }

    /**
     * Moves the start of the outage in which the timeline began to when WAL stopped reaching the standbys. Call it before
     * {@link #resume} and the first {@link #drain}.
     *
     * @param observedUntil the end of the last measurement that an earlier observer stored
     */
    public void backdate(Instant observedUntil) {
        Incident first = firstChange();
        estimateStart(replicatedBeforeFirstSample, observedUntil, first.startedAt())
                .ifPresent(start -> replaceFirstChange(
                        Incident.start(
                                        cluster(),
                                        start,
                                        first.uncertainty().plus(Duration.between(start, first.startedAt())),
                                        first.cause().replace(UNOBSERVED_START, ESTIMATED_START))
                                .withUntil(first.until())
                                .withOngoing(first.ongoing()),
                        measure(start, first.startedAt(), false)));
        replicatedBeforeFirstSample = Optional.empty();
    }

    /** WAL that stopped well before the last observation shows only that the cluster was idle. */
    private static Optional<Instant> estimateStart(
            Optional<Instant> replicatedAt, Instant observedUntil, Instant seenAt) {
        return replicatedAt
                .filter(at -> at.isAfter(observedUntil.minus(MAX_WAL_DELAY)))
                .map(at -> at.isAfter(observedUntil) ? at.truncatedTo(ChronoUnit.MILLIS) : observedUntil)
                .filter(at -> at.isBefore(seenAt) && !at.plus(Incident.MAX_GAP).isBefore(seenAt));
    }

    /** A standby that is frozen or cut off stays connected for some seconds, but confirms nothing. */
    private void onPrimaryRunning(Instant at, Writability sample) {
        if (sample.unconfirmed().isEmpty() || !sample.unconfirmed().equals(unconfirmed)) {
            unconfirmed = sample.unconfirmed();
            reportedAt = at;
            onWritable(at);
        } else if (at.isAfter(reportedAt.plus(MAX_WAL_DELAY))) {
            onUnwritable(
                    at, Writability.unwritable(at, "Commits waited, because no synchronous standby confirmed them."));
        }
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

    private void onUnwritable(Instant at, Writability sample) {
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
            // WAL also stops when a cluster is hibernated.
            Optional<Instant> replicatedAt = sample.lastReplicatedAt().filter(_ -> !wasSuspended);
            if (wasWritable && isDetection) {
                Duration delay = (elapsed.compareTo(REPORT_INTERVAL) < 0 ? elapsed : REPORT_INTERVAL).dividedBy(2);
                account(cursor.plusMillis(delay.toMillis()), true);
                startIncident(cursor, elapsed.minus(delay), sample.cause());
            } else if (!hasEvidence()) {
                replicatedBeforeFirstSample = replicatedAt;
                startIncident(at, Duration.ZERO, sample.cause() + UNOBSERVED_START);
            } else {
                Optional<Instant> start = estimateStart(replicatedAt, cursor, at);
                start.ifPresent(from -> measure(from, at, false).forEach(this::add));
                startIncident(
                        start.orElse(at),
                        wasWritable ? elapsed : Duration.ZERO,
                        sample.cause() + (start.isPresent() ? ESTIMATED_START : UNOBSERVED_START));
                cursor = at;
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
        wasSuspended = false;
        hasGap = false;
    }

    /** Counts the time from the cursor to {@code end}. */
    private void account(Instant end, boolean writable) {
        if (cursor.isBefore(end)) {
            measure(cursor, end, writable).forEach(this::add);
            cursor = end;
        }
    }

    /** Splits an interval at whole minutes. */
    private List<Rollup> measure(Instant start, Instant end, boolean writable) {
        List<Rollup> parts = new ArrayList<>();
        Instant from = start;
        while (from.isBefore(end)) {
            Instant nextMinute = Rollup.Resolution.MINUTE.startOf(from).plus(Rollup.Resolution.MINUTE.length());
            Instant until = end.isBefore(nextMinute) ? end : nextMinute;
            long millis = Duration.between(from, until).toMillis();
            parts.add(new Rollup(cluster(), from, until, writable ? millis : 0, writable ? 0 : millis, millis));
            from = until;
        }
        return parts;
    }
}
