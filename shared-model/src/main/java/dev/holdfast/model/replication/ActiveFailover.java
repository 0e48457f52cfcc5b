package dev.holdfast.model.replication;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.Lsn;
import java.time.Instant;
import java.util.Optional;

/**
 * The failover or switchover in progress.
 *
 * @param formerPrimary the primary when it started
 * @param target the candidate that the operator requested, if any
 * @param allowDataLoss the operator's reason for accepting possible data loss; applies to this failover only
 * @param lastFailedCandidate the last candidate that did not become primary in time
 * @param catchingUp the candidate that streams missing WAL before promotion; empty if an eligible node has all WAL
 * @param awaitingPoolers true until a switchover has attempted to pause the cluster's poolers; otherwise empty
 */
public record ActiveFailover(
        Kind kind,
        NodeId formerPrimary,
        Instant startedAt,
        String cause,
        Optional<NodeId> target,
        Optional<String> allowDataLoss,
        Optional<NodeId> lastFailedCandidate,
        Optional<CatchingUp> catchingUp,
        Optional<Boolean> awaitingPoolers) {

    /** Creates a failover in which no candidate needs to catch up. */
    public ActiveFailover(
            Kind kind,
            NodeId formerPrimary,
            Instant startedAt,
            String cause,
            Optional<NodeId> target,
            Optional<String> allowDataLoss,
            Optional<NodeId> lastFailedCandidate) {
        this(
                kind,
                formerPrimary,
                startedAt,
                cause,
                target,
                allowDataLoss,
                lastFailedCandidate,
                Optional.empty(),
                Optional.empty());
    }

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
     * @param source the standby to stream from; empty once the node must detach again for promotion
     * @param end a node that has WAL up to this LSN has every acknowledged write
     */
    public record CatchingUp(NodeId node, Optional<NodeId> source, Lsn end) {

        public CatchingUp withoutSource() {
            return new CatchingUp(node, Optional.empty(), end);
        }
    }

    public ActiveFailover withFailedCandidate(NodeId candidate) {
        // The record has already replaced the old primary, so a switchover continues as a failover.
        Kind next = kind == Kind.SWITCHOVER ? Kind.MANUAL_FAILOVER : kind;
        return new ActiveFailover(
                next, formerPrimary, startedAt, cause, Optional.empty(), allowDataLoss, Optional.of(candidate));
    }

    public ActiveFailover withCatchingUp(Optional<CatchingUp> next) {
        return new ActiveFailover(
                kind,
                formerPrimary,
                startedAt,
                cause,
                target,
                allowDataLoss,
                lastFailedCandidate,
                next,
                awaitingPoolers);
    }

    public ActiveFailover withAwaitingPoolers(boolean awaiting) {
        return new ActiveFailover(
                kind,
                formerPrimary,
                startedAt,
                cause,
                target,
                allowDataLoss,
                lastFailedCandidate,
                catchingUp,
                awaiting ? Optional.of(true) : Optional.empty());
    }
}
