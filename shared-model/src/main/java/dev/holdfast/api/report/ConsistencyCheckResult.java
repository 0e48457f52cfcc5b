package dev.holdfast.api.report;

import dev.holdfast.model.id.NodeId;
import java.util.Optional;

/**
 * The result of one consistency check.
 *
 * @param name name of the consistency check
 * @param outcome comparison result. {@code UNDECIDED} means that concurrent writes changed the result or no standby was
 *     streaming.
 * @param standby standby compared with the primary
 * @param onPrimary last query result on the primary
 * @param onStandby last query result on the standby
 * @param detail reason that the check failed or was undecided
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

    public static ConsistencyCheckResult withoutComparison(String name, Outcome outcome, String detail) {
        return new ConsistencyCheckResult(
                name, outcome, Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(detail));
    }
}
