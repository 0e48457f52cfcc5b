package dev.holdfast.failover.report;

import dev.holdfast.failover.consistency.ConsistencyCheckResult;
import dev.holdfast.failover.consistency.ConsistencyFindings;
import dev.holdfast.failover.consistency.MemberState;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The report of one failover, switchover or spare activation, derived from the journal.
 *
 * @param id the cluster and the epoch in which it started, such as {@code orders-failover-2}
 * @param kind AUTOMATIC_FAILOVER, MANUAL_FAILOVER, SWITCHOVER or SPARE_ACTIVATION, as of its start
 * @param operation its kind and cause
 * @param startedBy an operator, or failover-service
 * @param allowDataLoss the operator's reason for allowing data loss, whether or not any occurred; empty if it was not
 *     allowed
 * @param formerPrimary the previous primary; for a spare activation, the replaced node, or empty if there is no specific one
 * @param primary the new primary or the spare; empty while there is none, or if the failover was aborted
 * @param attempts the number of candidate selections; more than one if a promotion failed
 * @param suspectedAt when the observers or the agents detected the failure; empty for an operator
 *     request
 * @param dataLossSummary a summary of the data loss; an estimate until the former primary returns
 * @param dataLoss the measured data loss of each former primary; empty if no loss was possible
 * @param rejoined the former primaries that have rejoined, in order, or the node that a spare replaced
 * @param verification the results of the checks after the promotion; empty until then
 * @param phases the phases and their durations, in chronological order
 * @param outage the time from the last known write availability, or from the operator's request, to the first verified
 *     write on the new primary; empty until then, and for a spare activation, during which other nodes keep serving
 * @param revisions the revisions of its journal events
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
        List<Long> revisions)
        implements FailoverReportCopy.With {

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

    /** Returns the epoch in which the failover started. */
    long startEpoch() {
        return Long.parseLong(id.substring(id.lastIndexOf('-') + 1));
    }

    /** Returns the revision of the first event, which is unique to this failover. */
    Revision firstRevision() {
        return new Revision(revisions.getFirst());
    }

    /** Returns the revision of the latest event. */
    Revision lastRevision() {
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
     * @param bytes bytes of lost WAL; empty if unknown
     * @param transactions transactions committed in that WAL, whether or not clients were notified; empty if unknown
     * @param retainedDirectory the directory on the node that still has the data, for as long as the agent retains it
     * @param message a human-readable description
     * @param revision the revision of the event that reported the loss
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
     * @param rejoinMethod whether it resumed streaming, was rewound, or was cloned and why
     * @param bytes bytes of its WAL that the new primary lacks; empty if the WAL could not be read
     * @param transactions transactions committed in that WAL; in a lossless failover, no standby had acknowledged them
     * @param retainedDirectory the directory on the node that still has its old data, for as long as the agent retains it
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
     * @param checkedAt when the cluster was checked: once every reachable node was following, or earlier if a check
     *     failed; empty until then
     * @param members the state of each node; empty until then
     * @param checks the results of the declared consistency checks; empty until then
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
     * @param name detect, fence, promote, route, verify or recover
     * @param duration time from the first event of this phase to that of the next
     */
    public record Phase(String name, Instant startedAt, Optional<Duration> duration) {}
}
