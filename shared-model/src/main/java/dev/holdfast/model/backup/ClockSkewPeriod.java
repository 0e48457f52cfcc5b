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

    /** Returns when an event with this timestamp happened if it is from this period, or empty if it cannot be. */
    public Optional<Instant> trueTimeOf(Instant timestamp) {
        return Optional.of(timestamp.minus(offset)).filter(this::contains);
    }

    /** Returns whether an event of this period can be on one side of the time, and its timestamp on the other. */
    public boolean affects(Instant time) {
        Instant dated = time.minus(offset);
        Instant earlier = offset.isNegative() ? time : dated;
        Instant later = offset.isNegative() ? dated : time;
        return !later.isBefore(from) && until.filter(earlier::isAfter).isEmpty();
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
