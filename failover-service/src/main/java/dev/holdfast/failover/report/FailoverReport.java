package dev.holdfast.failover.report;

import dev.holdfast.failover.consistency.CheckResult;
import dev.holdfast.failover.consistency.Findings;
import dev.holdfast.failover.consistency.MemberState;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * One failover, switchover or activation of a spare, as the journal has it.
 *
 * @param id the cluster and the epoch in which it began, such as {@code orders-failover-2}
 * @param kind AUTOMATIC_FAILOVER, MANUAL_FAILOVER, SWITCHOVER or SPARE_ACTIVATION, as it was begun
 * @param operation its kind and why it was begun
 * @param startedBy an operator, or failover-service
 * @param allowDataLoss why an operator allowed it to lose data, which it need not have done; empty when nobody did
 * @param former the primary before; of a spare's activation the node whose place it takes, empty when it is nobody's in particular
 * @param primary the one after, or the spare; empty while there is none, and when it was given up
 * @param attempts how often candidates were sought; more than one when a promotion failed
 * @param suspectedAt when a quorum of observers, or the primary's agent, had noticed the loss; empty for what an operator asked
 *     for
 * @param loss what was lost, in words: nothing; or a bound, until the former primary is back
 * @param lost what was lost with each former primary, as far as that is known; empty when nothing could be
 * @param rejoined former primaries that are back, the first first; or the node whose place a spare took
 * @param verification what was found out after the promotion; empty until then
 * @param phases how long each took, in the order in which they came
 * @param outage from the last time at which the primary was known to accept writes, or from the operator's request, to the
 *     first verified write on the new primary; empty until then, and of a spare's activation, during which other nodes serve
 * @param revisions the journal's events about it
 */
public record FailoverReport(
        String id,
        ClusterId cluster,
        State state,
        String kind,
        String operation,
        String startedBy,
        Optional<String> allowDataLoss,
        Optional<NodeId> former,
        Optional<NodeId> primary,
        int attempts,
        Optional<Instant> suspectedAt,
        Instant startedAt,
        Optional<Instant> endedAt,
        Optional<String> loss,
        List<Lost> lost,
        List<Rejoined> rejoined,
        Optional<Verification> verification,
        List<Phase> phases,
        Optional<Duration> outage,
        List<Long> revisions) {

    public FailoverReport {
        lost = List.copyOf(lost);
        rejoined = List.copyOf(rejoined);
        phases = List.copyOf(phases);
        revisions = List.copyOf(revisions);
    }

    /** With what was lost with one more former primary. */
    FailoverReport losing(Lost found) {
        List<Lost> all = new ArrayList<>(lost);
        all.add(found);
        return with(
                state,
                Optional.of(all.stream().map(Lost::told).collect(Collectors.joining("; "))),
                all,
                rejoined,
                verification);
    }

    /** With one more former primary that is back. */
    FailoverReport rejoining(Rejoined back) {
        List<Rejoined> all = new ArrayList<>(rejoined);
        all.add(back);
        return with(state, loss, lost, all, verification);
    }

    /** With what was found when the cluster was looked through. */
    FailoverReport finding(Findings found, Instant at) {
        Write write = verification.map(Verification::write).orElse(Write.VERIFIED);
        return with(
                state == State.COMPLETED && found.callForALook() ? State.IN_DOUBT : state,
                loss,
                lost,
                rejoined,
                Optional.of(new Verification(write, Optional.of(at), found.members(), found.checks())));
    }

    private FailoverReport with(
            State newState,
            Optional<String> newLoss,
            List<Lost> allLost,
            List<Rejoined> allRejoined,
            Optional<Verification> newVerification) {
        return new FailoverReport(
                id,
                cluster,
                newState,
                kind,
                operation,
                startedBy,
                allowDataLoss,
                former,
                primary,
                attempts,
                suspectedAt,
                startedAt,
                endedAt,
                newLoss,
                allLost,
                allRejoined,
                newVerification,
                phases,
                outage,
                revisions);
    }

    /** The epoch in which it began. */
    long beganIn() {
        return Long.parseLong(id.substring(id.lastIndexOf('-') + 1));
    }

    /** The first revision about it, which no other failover has. */
    Revision began() {
        return new Revision(revisions.getFirst());
    }

    /** The newest revision about it. */
    Revision newest() {
        return new Revision(revisions.getLast());
    }

    /** How it stands. */
    public enum State {
        RUNNING,
        /** It waits for an operator, or for what it lacks. */
        BLOCKED,
        COMPLETED,
        /** Completed, and a declared check of consistency has shown a difference, or could not be run. */
        IN_DOUBT,
        /** Writes were acknowledged again, and the new primary was suspected before every node had recovered. */
        INTERRUPTED,
        CANCELLED,
        GIVEN_UP
    }

    /**
     * What the successor lacks of a former primary's log, found out when that came back.
     *
     * @param bytes of the log; empty when it could not be found out
     * @param transactions that were committed there, whether or not their clients heard of it; empty likewise
     * @param kept the folder on that node that still has them, as long as its agent keeps it
     * @param told the same in words
     * @param revision of the event that tells it
     */
    public record Lost(
            NodeId node,
            Optional<Long> bytes,
            Optional<Long> transactions,
            Optional<String> kept,
            Instant foundAt,
            String told,
            long revision) {}

    /**
     * A former primary that follows its successor.
     *
     * @param how it streams on from where it was, was rewound, or was cloned and why
     * @param bytes of its log that the successor lacks; empty when that could not be read
     * @param transactions that were committed there; where nothing was lost, no standby had acknowledged them
     * @param kept the folder on that node that still has its old data, as long as its agent keeps it
     */
    public record Rejoined(
            NodeId node,
            String how,
            Optional<Long> bytes,
            Optional<Long> transactions,
            Optional<String> kept,
            Instant at) {}

    /** Whether the new primary takes writes. */
    public enum Write {
        /** A row was written through it, acknowledged and read back; of a webhook cluster its service has said as much. */
        VERIFIED,
        FAILED
    }

    /**
     * What was found out after the promotion.
     *
     * @param checkedAt when the cluster was looked through, which is when every node that answers followed, or earlier when a
     *     check has failed; empty until then
     * @param members how each node was; empty until then
     * @param checks what those that the cluster declares have shown; empty until then
     */
    public record Verification(
            Write write, Optional<Instant> checkedAt, List<MemberState> members, List<CheckResult> checks) {

        public Verification {
            members = List.copyOf(members);
            checks = List.copyOf(checks);
        }
    }

    /**
     * A part of it.
     *
     * @param name detect, fence, promote, route, verify or recover
     * @param took from this part's first event to the next part's
     */
    public record Phase(String name, Instant began, Optional<Duration> took) {}
}
