package dev.holdfast.failover.pooler;

import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.PrimaryRecord;
import java.time.Duration;
import java.time.Instant;

/** Decides how long poolers are paused. Has no side effects. */
final class PoolerPlanner {

    private PoolerPlanner() {}

    /**
     * Returns the timeout of each of the two steps, connecting and pausing. Together they leave half of the remaining
     * time for stopping the primary. The lease of an async primary is not renewed during a switchover.
     */
    static Duration stepTimeout(PrimaryRecord record, FailoverPolicy.Timing timing, Instant now) {
        Duration limit = record.primaryState()
                .lease()
                .map(_ -> timing.lease().dividedBy(2))
                .filter(lease -> lease.compareTo(timing.fence()) < 0)
                .orElse(timing.fence());
        Duration remaining = Duration.between(now, record.since().plus(limit));
        return remaining.isNegative() ? Duration.ZERO : remaining.dividedBy(4);
    }

    /** Returns when a switchover in {@code FENCING} has either succeeded or timed out. All replicas agree on it. */
    static Instant expiry(PrimaryRecord record, FailoverPolicy.Timing timing) {
        return record.since().plus(timing.fence()).plus(timing.promote());
    }

    /** Returns whether the switchover of {@code epoch} still needs its pause. {@code record} may be outdated. */
    static boolean needsPause(long epoch, PrimaryRecord record) {
        long current = record.fencingToken().epoch();
        if (current == epoch) {
            return record.phase() == FailoverPhase.FENCING || record.phase() == FailoverPhase.PROMOTING;
        }
        // After a cancellation or an abort, the primary may still be starting, and would reject PgBouncer's login.
        return current < epoch || (current == epoch + 1 && record.phase() == FailoverPhase.REPOINTING);
    }
}
