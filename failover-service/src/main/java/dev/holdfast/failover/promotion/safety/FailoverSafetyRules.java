package dev.holdfast.failover.promotion.safety;

import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.model.replication.PrimaryState;
import dev.holdfast.model.replication.SyncQuorum;
import java.time.Instant;
import java.util.Optional;

/**
 * The rules on which failover safety depends. They are overridable so that a test can break one and verify that the
 * others do not mask the fault.
 */
public class FailoverSafetyRules {

    public static final FailoverSafetyRules DEFAULT = new FailoverSafetyRules();

    protected FailoverSafetyRules() {}

    /** Returns how many standbys must be detached before a promotion. */
    public int requiredDetachCount(SyncQuorum guaranteed) {
        return guaranteed.standbysToDetach();
    }

    /**
     * Returns whether the desired quorum can be guaranteed: it is in effect, and enough of its standbys have all
     * earlier WAL.
     */
    public boolean canGuaranteeDesiredQuorum(PrimaryState primaryState, NodeObservation primary) {
        return primary.acceptedToken().step() >= primaryState.desiredSinceStep()
                && primary.sender()
                        .filter(sender -> sender.effective().equals(primaryState.desired())
                                && primaryState.desired().standbys().stream()
                                                .flatMap(node ->
                                                        Optional.ofNullable(
                                                                sender.flushed().get(node))
                                                                .stream())
                                                .filter(flushed -> !flushed.isBefore(sender.since()))
                                                .count()
                                        >= primaryState.desired().required())
                        .isPresent();
    }

    /** Returns the quorum to guarantee while PostgreSQL changes to {@code next}, given the current guarantee. */
    public SyncQuorum guaranteeDuringChange(SyncQuorum next, SyncQuorum guaranteed) {
        return next.implies(guaranteed) ? guaranteed : next;
    }

    /** Returns whether a lease that ends no later than {@code end} on any clock has expired. */
    public boolean isLeaseExpired(Instant end, Instant now) {
        return !now.isBefore(end);
    }

    /** Returns whether a node that may be on another timeline with the same ID must be reinitialized. */
    public boolean reinitializesAmbiguousTimelines() {
        return true;
    }
}
