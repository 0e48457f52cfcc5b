package dev.holdfast.model.replication;

import dev.holdfast.model.id.Identity;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.Lsn;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Optional;

/**
 * The failover or switchover in progress.
 *
 * @param kind kind of role change
 * @param formerPrimary primary at the start
 * @param startedAt start time
 * @param cause human-readable cause
 * @param target candidate requested by the operator, if any
 * @param allowDataLoss operator's reason for allowing data loss in this failover. Absent unless allowed.
 * @param lastFailedCandidate last candidate whose promotion timed out
 * @param catchingUp candidate that is fetching missing WAL before promotion, if any
 * @param awaitingPoolers true while a switchover has yet to pause the declared poolers. Otherwise absent.
 */
@RecordBuilder
public record ActiveFailover(
        Kind kind,
        @Identity NodeId formerPrimary,
        @Identity Instant startedAt,
        String cause,
        Optional<NodeId> target,
        Optional<String> allowDataLoss,
        Optional<NodeId> lastFailedCandidate,
        Optional<CatchingUp> catchingUp,
        Optional<Boolean> awaitingPoolers)
        implements ActiveFailoverBuilder.With {

    /**
     * The {@code dataLossSummary} in the evidence of a promotion that is proven to be lossless. It is stored, and other
     * versions compare it, so reports replace it with their own text.
     */
    public static final String NO_DATA_LOSS = "no acknowledged write";

    public enum Kind {
        AUTOMATIC_FAILOVER,
        MANUAL_FAILOVER,
        SWITCHOVER,
        /** A spare replaces a failed node in an N+1 cluster. No primary changes. */
        SPARE_ACTIVATION
    }

    /**
     * A standby that streams missing WAL from another standby. Stored once both nodes, and enough others, have detached
     * that the old primary can no longer acknowledge writes. That remains true for the rest of the epoch.
     *
     * @param node node ID of the candidate
     * @param source standby that supplies the WAL. Absent once the candidate must detach.
     * @param end LSN that covers every acknowledged write
     */
    public record CatchingUp(@Identity NodeId node, Optional<NodeId> source, Lsn end) {

        public CatchingUp withoutSource() {
            return new CatchingUp(node, Optional.empty(), end);
        }
    }

    public ActiveFailover withFailedCandidate(NodeId candidate) {
        // The record has already replaced the old primary, so a switchover continues as a failover.
        Kind next = kind == Kind.SWITCHOVER ? Kind.MANUAL_FAILOVER : kind;
        return new ActiveFailover(
                next,
                formerPrimary,
                startedAt,
                cause,
                Optional.empty(),
                allowDataLoss,
                Optional.of(candidate),
                Optional.empty(),
                Optional.empty());
    }

    public ActiveFailover withAwaitingPoolers(boolean awaiting) {
        return withAwaitingPoolers(awaiting ? Optional.of(true) : Optional.empty());
    }
}
