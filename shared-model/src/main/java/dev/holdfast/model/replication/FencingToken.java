package dev.holdfast.model.replication;

import java.util.Comparator;

/**
 * The fencing token of a command. An agent persists the highest token that it has accepted and rejects lower ones.
 *
 * <p>The epoch alone is not sufficient: within one epoch, a delayed {@code Synchronize} could undo a newer one.
 *
 * @param epoch counter that increases whenever the primary may change
 * @param step counter that increases with each change of the primary state, across epochs
 */
public record FencingToken(long epoch, long step) implements Comparable<FencingToken> {

    private static final Comparator<FencingToken> COMPARATOR =
            Comparator.comparingLong(FencingToken::epoch).thenComparingLong(FencingToken::step);

    @Override
    public int compareTo(FencingToken other) {
        return COMPARATOR.compare(this, other);
    }
}
