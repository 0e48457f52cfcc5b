package dev.holdfast.api.report;

import dev.holdfast.model.availability.Incident;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.replication.ActiveFailover;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The report of one failover, switchover or spare activation, derived from the journal.
 *
 * @param id failover ID, formed from the cluster ID and the starting epoch, such as {@code db-failover-2}
 * @param cluster cluster ID
 * @param state current state. {@code CONSISTENCY_CHECK_FAILED} means that the failover completed, but a check differed
 *     or failed.
 * @param kind one of {@code AUTOMATIC_FAILOVER}, {@code MANUAL_FAILOVER}, {@code SWITCHOVER} and
 *     {@code SPARE_ACTIVATION}
 * @param operation human-readable kind and cause
 * @param startedBy user or service that started it
 * @param allowDataLoss operator's reason for allowing data loss, whether or not any occurred. Absent unless allowed.
 * @param formerPrimary previous primary, or the node that a spare replaces
 * @param primary new primary or activated spare, once there is one
 * @param attempts number of candidate selections. More than 1 if a promotion failed.
 * @param suspectedAt time at which the failure was detected. Absent for manual requests.
 * @param startedAt start time
 * @param endedAt end time. Absent until it has ended.
 * @param dataLossSummary human-readable data loss, or its upper bound until the former primary rejoins. {@code None}
 *     if no acknowledged write was lost.
 * @param dataLoss measured data loss for each former primary. Empty if no loss was possible.
 * @param rejoined replaced nodes that have rejoined, oldest first
 * @param verification results of the checks after promotion
 * @param phases phases in chronological order
 * @param outage time for which no commit was acknowledged. Absent until the first verified write on the new primary, and
 *     for a spare activation. Without an {@code incident}, it is an upper bound: the time from when the primary was last
 *     known to accept writes, or from the operator's request.
 * @param outageUncertainty the most by which {@code outage} can differ from the true time. Absent without an
 *     {@code incident}.
 * @param preparation time from the operator's request until writes stopped. Absent for an automatic failover.
 * @param incident ID of the incident in which the outage was measured
 * @param outcome why the failover was aborted or canceled. Absent otherwise.
 * @param revisions revisions of the related journal events
 */
@RecordBuilder
@RecordBuilder.Options(suffix = "Copy") // FailoverReportBuilder builds reports from journal events.
public record FailoverReport(
        String id,
        ClusterId cluster,
        State state,
        String kind,
        String operation,
        String startedBy,
        Optional<String> allowDataLoss,
        Optional<NodeId> formerPrimary,
        Optional<NodeId> primary,
        int attempts,
        Optional<Instant> suspectedAt,
        Instant startedAt,
        Optional<Instant> endedAt,
        Optional<String> dataLossSummary,
        List<DataLoss> dataLoss,
        List<RejoinedNode> rejoined,
        Optional<Verification> verification,
        List<Phase> phases,
        Optional<Duration> outage,
        Optional<Duration> outageUncertainty,
        Optional<Duration> preparation,
        Optional<String> incident,
        Optional<String> outcome,
        List<Long> revisions)
        implements FailoverReportCopy.With {

    /** The {@link #dataLossSummary} of a failover that lost no acknowledged write. */
    public static final String NO_DATA_LOSS = "None";

    public FailoverReport {
        dataLoss = List.copyOf(dataLoss);
        rejoined = List.copyOf(rejoined);
        phases = List.copyOf(phases);
        revisions = List.copyOf(revisions);
    }

    /** Adds the data loss of another former primary. */
    FailoverReport withDataLoss(DataLoss found) {
        List<DataLoss> all = new ArrayList<>(dataLoss);
        all.add(found);
        String summary = all.stream().map(DataLoss::message).collect(Collectors.joining("; "));
        return withDataLoss(all).withDataLossSummary(Optional.of(summary));
    }

    /** Adds another former primary that has rejoined. */
    FailoverReport withRejoined(RejoinedNode node) {
        List<RejoinedNode> all = new ArrayList<>(rejoined);
        all.add(node);
        return withRejoined(all);
    }

    FailoverReport withFindings(ConsistencyFindings found, Instant at) {
        WriteStatus write = verification.map(Verification::write).orElse(WriteStatus.VERIFIED);
        return withState(state == State.COMPLETED && found.needsAttention() ? State.CONSISTENCY_CHECK_FAILED : state)
                .withVerification(
                        Optional.of(new Verification(write, Optional.of(at), found.members(), found.checks())));
    }

    /** Returns whether the incident was ongoing at any time between the start of this failover and its verification. */
    public boolean overlaps(Incident other) {
        Instant end = phases.stream()
                .filter(phase -> phase.name().equals("recover"))
                .map(Phase::startedAt)
                .findFirst()
                .or(() -> endedAt)
                .orElse(Instant.MAX);
        return other.cluster().equals(cluster)
                && !other.startedAt().isAfter(end)
                && (other.ongoing() || !other.until().isBefore(startedAt));
    }

    public Optional<Duration> preparationBefore(Incident other) {
        return Optional.of(Duration.between(startedAt, other.startedAt()).truncatedTo(ChronoUnit.MILLIS))
                .filter(time -> suspectedAt.isEmpty() && !time.isNegative());
    }

    /** Replaces the bound from the journal by the measured outage, if one of the incidents has it. */
    public FailoverReport measuredBy(List<Incident> incidents) {
        return incidents.stream()
                .filter(this::overlaps)
                .max(Comparator.comparing(Incident::duration))
                .map(found -> with(copy -> {
                    copy.incident(Optional.of(found.id())).preparation(preparationBefore(found));
                    if (!found.ongoing() && !kind.equals(ActiveFailover.Kind.SPARE_ACTIVATION.name())) {
                        copy.outage(Optional.of(found.duration())).outageUncertainty(Optional.of(found.uncertainty()));
                    }
                }))
                .orElse(this);
    }

    /** Returns the epoch in which the failover started. */
    long startEpoch() {
        return Long.parseLong(id.substring(id.lastIndexOf('-') + 1));
    }

    /** Returns the revision of the first event, which is unique to this failover. */
    public Revision firstRevision() {
        return new Revision(revisions.getFirst());
    }

    /** Returns the revision of the latest event. */
    public Revision lastRevision() {
        return new Revision(revisions.getLast());
    }

    /** The state of a failover. */
    public enum State {
        RUNNING,
        /** Waiting for an operator or for a precondition. */
        BLOCKED,
        COMPLETED,
        /** Completed, but a declared consistency check found a difference or could not be run. */
        CONSISTENCY_CHECK_FAILED,
        /** Writes had resumed, but the new primary was suspected before every node had recovered. */
        INTERRUPTED,
        CANCELLED,
        ABORTED
    }

    /**
     * The WAL of a former primary that the new primary lacks, measured when the former primary returned.
     *
     * @param node former primary
     * @param bytes WAL missing from the new primary, in bytes. Absent if unknown.
     * @param transactions number of commits and prepares in that WAL, acknowledged or not. Absent if unknown.
     * @param retainedDirectory directory on the node that holds the old data while the agent retains it
     * @param foundAt time of the measurement
     * @param message human-readable summary
     * @param revision revision of the journal event
     */
    public record DataLoss(
            NodeId node,
            Optional<Long> bytes,
            Optional<Long> transactions,
            Optional<String> retainedDirectory,
            Instant foundAt,
            String message,
            long revision) {}

    /**
     * A former primary that now follows the new primary.
     *
     * @param node node ID
     * @param rejoinMethod whether the node resumed streaming, was rewound or was cloned
     * @param bytes WAL that the new primary lacks, in bytes. Absent if it could not be read.
     * @param transactions number of commits and prepares in the diverged WAL. In a lossless failover, none of them was acknowledged.
     * @param retainedDirectory directory on the node that holds the old data while the agent retains it
     * @param at time at which the node rejoined
     */
    public record RejoinedNode(
            NodeId node,
            String rejoinMethod,
            Optional<Long> bytes,
            Optional<Long> transactions,
            Optional<String> retainedDirectory,
            Instant at) {}

    /** Whether the new primary accepts writes. */
    public enum WriteStatus {
        /**
         * A test row was written, acknowledged and read back, or the service of a webhook cluster confirmed that writes
         * work.
         */
        VERIFIED,
        FAILED
    }

    /**
     * The results of the checks after the promotion.
     *
     * @param write result of the test write through the new primary
     * @param checkedAt time of the cluster-wide check, which runs once every reachable node follows the new primary or
     *     a check has failed. Absent until then.
     * @param members state of each node at that time
     * @param checks results of the declared consistency checks
     */
    public record Verification(
            WriteStatus write,
            Optional<Instant> checkedAt,
            List<MemberState> members,
            List<ConsistencyCheckResult> checks) {

        public Verification {
            members = List.copyOf(members);
            checks = List.copyOf(checks);
        }
    }

    /**
     * One phase of a failover.
     *
     * @param name one of {@code detect}, {@code fence}, {@code promote}, {@code route}, {@code verify} and
     *     {@code recover}
     * @param startedAt start time
     * @param duration time from the first event of this phase to that of the next. Absent while the phase is in
     *     progress.
     */
    public record Phase(String name, Instant startedAt, Optional<Duration> duration) {}
}
