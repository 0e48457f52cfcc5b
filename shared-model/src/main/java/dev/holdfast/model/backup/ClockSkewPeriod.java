package dev.holdfast.model.backup;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.ClockSkew;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A period in which the primary's clock differed from the store's, so that its commits have wrong timestamps.
 *
 * @param node the primary
 * @param from time of the last measurement without this offset, by the store's clock
 * @param until time of the first measurement without it again. Absent while it lasts.
 * @param offset how far the primary's clock was ahead. Negative if it was behind.
 */
public record ClockSkewPeriod(NodeId node, Instant from, Optional<Instant> until, Duration offset) {

    /** Returns whether the time, by the store's clock, is in this period. */
    public boolean contains(Instant time) {
        return !time.isBefore(from) && until.filter(time::isAfter).isEmpty();
    }

    /** Returns whether the time is in this period, or a commit of this period can have it as its timestamp. */
    public boolean affects(Instant time) {
        return contains(time) || contains(time.minus(offset));
    }

    /** Returns a sentence that names the node, the offset and the period. */
    public String describe() {
        return "The clock of the primary %s was %s from %s %s."
                .formatted(
                        node,
                        ClockSkew.describe(offset),
                        from,
                        until.map(end -> "to " + end).orElse("on"));
    }
}
