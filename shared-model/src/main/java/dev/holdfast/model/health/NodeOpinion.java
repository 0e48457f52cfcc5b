package dev.holdfast.model.health;

import dev.holdfast.model.check.FlapDamping;
import dev.holdfast.model.id.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * The opinion of one observer on one node.
 *
 * @param since when the opinion last changed, on the observer's clock
 * @param evidence the check that changed the opinion
 * @param falls the recent transitions to DOWN, oldest first, on the observer's clock; as many as {@link FlapDamping}
 *     needs
 * @param failedFor the time from the start of the first consecutive failed check to {@code since}, in whole
 *     milliseconds; zero if the opinion is UP or the time is unknown
 */
public record NodeOpinion(
        ObserverId observer,
        NodeId node,
        Opinion opinion,
        Instant since,
        ProbeResult evidence,
        List<Instant> falls,
        Duration failedFor) {

    public NodeOpinion {
        falls = List.copyOf(falls);
        failedFor = failedFor.truncatedTo(ChronoUnit.MILLIS);
    }

    /** Returns whether the node is UP but degraded. */
    public boolean degraded() {
        return opinion == Opinion.UP && evidence.outcome() == ProbeOutcome.DEGRADED;
    }
}
