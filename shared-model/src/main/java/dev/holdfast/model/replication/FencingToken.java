package dev.holdfast.model.replication;

import java.util.Comparator;

/**
 * The fencing token of a command. An agent persists the highest token that it has accepted and rejects lower ones.
 *
 * <p>The epoch alone is not sufficient: within one epoch, a delayed {@code Synchronize} could undo a newer one.
 *
 * @param epoch increases whenever the primary may change
 * @param step increases with each change to the cluster's record, across all epochs
 */
public record FencingToken(long epoch, long step) implements Comparable<FencingToken> {

    private static final Comparator<FencingToken> COMPARATOR =
            Comparator.comparingLong(FencingToken::epoch).thenComparingLong(FencingToken::step);

    @Override
    public int compareTo(FencingToken other) {
        return COMPARATOR.compare(this, other);
    }
}
