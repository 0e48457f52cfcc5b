package dev.holdfast.failover.promotion.safety;

import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.PrimaryState;
import dev.holdfast.model.replication.PrimaryState.Lease;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Decides the lease of a primary whose writes need no acknowledgment from a standby.
 *
 * <p>The store holds the lease duration, not each expiry time, so a renewal does not write to the store. A lease is
 * granted only from a record of the same epoch, and from an agent clock reading taken no later than the record was
 * read. A controller that finds a newer epoch in the store therefore knows that the last lease expires at most the
 * maximum duration after that moment, regardless of which controller granted it or how late it arrives.
 */
public final class PrimaryLeasePolicy {

    private PrimaryLeasePolicy() {}

    /** Returns the lease that the current primary needs, given the declared durability and the guaranteed quorum. */
    public static Optional<Lease> requiredLease(FailoverConditions conditions) {
        PrimaryState primaryState = conditions.primaryState();
        boolean required = conditions.isDeclaredAsync()
                || (primaryState.lease().isPresent()
                        && primaryState.guaranteed().guaranteesNothing());
        if (!required) {
            return Optional.empty();
        }
        Duration declared = conditions.policy().timing().lease();
        Duration maxDuration = primaryState
                .lease()
                .map(Lease::maxDuration)
                .filter(known -> known.compareTo(declared) > 0)
                .orElse(declared);
        boolean acquired = primaryState.lease().filter(Lease::acquired).isPresent()
                || conditions
                        .freshReportInEpoch(conditions.primary())
                        .filter(NodeObservation::hasLease)
                        .isPresent();
        return Optional.of(new Lease(maxDuration, acquired, Optional.empty()));
    }

    /** Returns the lease for a candidate, which is promoted only after its agent has acquired the lease. */
    public static Optional<Lease> candidateLease(FailoverConditions conditions) {
        return conditions.isDeclaredAsync()
                ? Optional.of(new Lease(conditions.policy().timing().lease(), true, Optional.empty()))
                : Optional.empty();
    }

    /**
     * Clears the expiry time. Once the new epoch is stored, the old leases are no longer renewed, and their expiry can
     * be computed.
     */
    public static PrimaryState inNewEpoch(PrimaryState primaryState) {
        return primaryState.withLease(
                primaryState.lease().map(lease -> new Lease(lease.maxDuration(), lease.acquired(), Optional.empty())));
    }

    /** Returns when the last lease expires, if {@code before} had the new epoch and no expiry is recorded yet. */
    public static Optional<Instant> latestExpiry(PrimaryRecord before, PrimaryRecord record, Instant now) {
        boolean isStored = before.phase() == FailoverPhase.FENCING
                && record.phase() == FailoverPhase.FENCING
                && before.fencingToken().epoch() == record.fencingToken().epoch();
        return record.primaryState()
                .lease()
                .filter(lease -> isStored && lease.until().isEmpty())
                .map(lease -> now.plus(lease.maxDuration()));
    }
}
