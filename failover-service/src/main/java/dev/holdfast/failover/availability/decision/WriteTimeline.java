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

    private static final String UNCONFIRMED = "Commits waited for a synchronous standby to confirm them.";

    private record Held(Instant now, Writability sample) {}

    /** The samples that wait for {@link #begin}. */
    private final List<Held> held = new ArrayList<>();

    /** The time up to which the state is accounted for, by this timeline or an earlier one. */
    private Instant cursor = Instant.EPOCH;

    private Instant sampledAt = Instant.EPOCH;
    private boolean wasWritable;
    private boolean wasSuspended;

    /** Whether evidence has been missing at any time since {@link #cursor}. */
    private boolean hasGap = true;

    private Optional<Lsn> unconfirmed = Optional.empty();
    private Instant reportedAt = Instant.EPOCH;

    public WriteTimeline(ClusterId cluster) {
        super(cluster);
    }

    /** Adds a sample that was taken at {@code now}. Returns whether an outage has started or ended, or may have. */
    public boolean add(Instant now, Writability sample) {
        if (cursor.equals(Instant.EPOCH) && (awaitsBegin() || !sample.past().equals(Writability.Past.NONE))) {
            held.add(new Held(now, sample));
            return held.size() == 1;
        }
        if (Duration.between(sampledAt, now).abs().compareTo(MAX_SAMPLE_GAP) > 0) {
            hasGap = true;
            cursor = cursor.isAfter(now) ? now : cursor;
        }
        sampledAt = now;
        boolean wasDown = ongoing().isPresent();
        Optional<Writability.Period> missed = sample.past().stall().filter(this::wasMissed);
        missed.ifPresent(outage -> addMissedOutage(outage, describeUnconfirmed(sample)));
        Instant at = sample.at().truncatedTo(ChronoUnit.MILLIS);
        switch (sample.state()) {
            case UNKNOWN -> hasGap = true;
            case UNWRITABLE -> onUnwritable(latestOf(at, cursor), sample);
            case WRITABLE -> {
                if (at.isAfter(cursor)) {
                    onPrimaryRunning(at, sample);
                }
            }
        }
        return missed.isPresent() || wasDown != ongoing().isPresent();
    }

    /** Returns whether the first sample has evidence about the past, of which an earlier observer may have stored a part. */
    public boolean awaitsBegin() {
        return !held.isEmpty();
    }

    /**
     * Processes the samples of a timeline that {@link #awaitsBegin}.
     *
     * @param observedUntil the end of the last stored measurement; empty if there is none
     */
    public void begin(Optional<Instant> observedUntil) {
        List<Held> samples = List.copyOf(held);
        held.clear();
        Held first = samples.getFirst();
        cursor = observedUntil
                .or(() -> first.sample().past().stall().map(Writability.Period::from))
                .orElse(first.now().truncatedTo(ChronoUnit.MILLIS));
        samples.forEach(each -> add(each.now(), each.sample()));
    }

    @Override
    public boolean suspend() {
        wasSuspended = true;
        return super.suspend();
    }

    private boolean wasMissed(Writability.Period outage) {
        return !wasSuspended
                && outage.until().isAfter(cursor.plus(MAX_WAL_DELAY))
                && (ongoing().isEmpty() || !outage.from().isAfter(cursor));
    }

    /** Adds the part of an outage that lies in time without evidence. */
    private void addMissedOutage(Writability.Period outage, String cause) {
        cursor = latestOf(outage.from(), cursor);
        // An agent notices a stall with some delay, during which its reports were counted as writable.
        Instant start = wasWritable ? outage.from() : cursor;
        Incident incident = ongoing().orElseGet(() -> startIncident(start, MAX_WAL_DELAY, cause));
        account(outage.until(), false);
        // The same incident is reopened if the sample shows that the outage goes on.
        update(incident.withUntil(cursor).withOngoing(false));
        advance(cursor, false);
        hasGap = true;
    }

    private static String describeUnconfirmed(Writability sample) {
        return sample.state() == Writability.State.WRITABLE ? sample.cause() + UNCONFIRMED : UNCONFIRMED;
    }

    /** A standby that is frozen or cut off stays connected for some seconds, but confirms nothing. */
    private void onPrimaryRunning(Instant at, Writability sample) {
        if (sample.unconfirmed().isEmpty() || !sample.unconfirmed().equals(unconfirmed)) {
            unconfirmed = sample.unconfirmed();
            reportedAt = at;
            onWritable(at);
        } else if (at.isAfter(reportedAt.plus(MAX_WAL_DELAY))) {
            onUnwritable(at, Writability.unwritable(at, describeUnconfirmed(sample)));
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
        boolean isNew = ongoing().isEmpty();
        if (isNew) {
            startOutage(at, sample, isDetection);
        }
        if (isNew || isDetection) {
            account(at, false);
        }
        Incident incident = ongoing().orElseThrow().withUntil(at);
        // A later sample can name the standbys at fault.
        update(incident.cause().equals(UNCONFIRMED) ? incident.withCause(sample.cause()) : incident);
        advance(at, false);
    }

    /** Estimates the start of an outage that is first seen at this time, and moves the cursor there. */
    private void startOutage(Instant at, Writability sample, boolean isDetection) {
        Duration elapsed = Duration.between(cursor, at);
        if (wasWritable && isDetection) {
            Duration delay = (elapsed.compareTo(REPORT_INTERVAL) < 0 ? elapsed : REPORT_INTERVAL).dividedBy(2);
            account(cursor.plusMillis(delay.toMillis()), true);
            startIncident(cursor, elapsed.minus(delay), sample.cause());
        } else {
            // WAL that stopped well before the last observation shows only that the cluster was idle.
            Optional<Instant> replicatedAt = sample.past()
                    .lastReplicatedAt()
                    .filter(time -> !wasSuspended && time.isAfter(cursor.minus(MAX_WAL_DELAY)) && time.isBefore(at));
            cursor = latestOf(replicatedAt.orElse(at), cursor);
            startIncident(
                    cursor,
                    wasWritable ? elapsed : Duration.between(cursor, at),
                    sample.cause()
                            + (replicatedAt.isPresent()
                                    ? " The start is estimated from the last WAL that a standby received."
                                    : " The outage may have begun before it was first observed."));
        }
    }

    private static Instant latestOf(Instant first, Instant second) {
        return first.isAfter(second) ? first : second;
    }

    private void advance(Instant at, boolean writable) {
        cursor = at;
        wasWritable = writable;
        wasSuspended = false;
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
