package dev.holdfast.failover.consistency;

import dev.holdfast.model.id.NodeId;
import java.util.Optional;

/**
 * The result of one consistency check.
 *
 * @param name the name of the declared check
 * @param standby the standby that was compared with the primary; empty if none was following
 * @param onPrimary the last query result on the primary, if any
 * @param onStandby the last query result on the standby, if any
 * @param detail why the check is undecided or failed
 */
public record ConsistencyCheckResult(
        String name,
        Outcome outcome,
        Optional<NodeId> standby,
        Optional<String> onPrimary,
        Optional<String> onStandby,
        Optional<String> detail) {

    /** The outcome of the comparison. */
    public enum Outcome {
        /** The standby returned the same result after replaying all of the primary's WAL. */
        SAME,
        /** The standby repeatedly returned a different result while the primary's result was stable. */
        DIFFERENT,
        /** Concurrent writes changed the result on every attempt, or no standby is following. */
        UNDECIDED,
        /** The check could not be run. */
        FAILED
    }

    /** Returns whether an operator should investigate. */
    public boolean needsAttention() {
        return outcome == Outcome.DIFFERENT || outcome == Outcome.FAILED;
    }

    static ConsistencyCheckResult withoutComparison(String name, Outcome outcome, String detail) {
        return new ConsistencyCheckResult(
                name, outcome, Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(detail));
    }
}
