package dev.holdfast.model.health;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Optional;

/**
 * The health verdict on a node.
 *
 * @param decided the last quorum decision; retained while the status is UNKNOWN, and empty until the first decision
 * @param incarnation incremented each time a quorum decides UNHEALTHY, so a recovered node is a new incarnation
 * @param since when the status last changed, on the store's clock
 * @param reason a human-readable description of the rule and the vote counts
 * @param version the revision of the last change
 * @param degraded whether a quorum considers the node degraded although it was last decided HEALTHY; it then receives
 *     10% of its share
 */
@RecordBuilder
public record NodeHealth(
        NodeId node,
        HealthStatus status,
        Optional<HealthStatus> decided,
        long incarnation,
        Instant since,
        String reason,
        Revision version,
        boolean degraded)
        implements NodeHealthBuilder.With {

    /** The reason that is shown while no observer runs. */
    public static final String UNOBSERVED_REASON = "no observer is running; the last decision is retained";

    public NodeHealth {
        if (decided.filter(HealthStatus.UNKNOWN::equals).isPresent()) {
            throw new IllegalArgumentException("a quorum decision must be HEALTHY or UNHEALTHY (got UNKNOWN)");
        }
    }

    /**
     * Returns whether routing treats the node as healthy. Uses the last quorum decision, even while the status is
     * UNKNOWN.
     */
    public boolean routable() {
        return decided.filter(HealthStatus.HEALTHY::equals).isPresent();
    }

    /** Returns the verdict to show while no observer runs: UNKNOWN, with the decision that routing still uses. */
    public NodeHealth unobservedSince(Instant lastHeartbeat) {
        return with().status(HealthStatus.UNKNOWN)
                .since(lastHeartbeat)
                .reason(UNOBSERVED_REASON)
                .build();
    }

    /** Returns the status name, or DEGRADED if the node is healthy and degraded. */
    public String displayStatus() {
        return status == HealthStatus.HEALTHY && degraded ? "DEGRADED" : status.name();
    }
}
