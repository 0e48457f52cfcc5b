package dev.holdfast.model.topology;

import dev.holdfast.model.network.Endpoint;
import java.util.Optional;

/**
 * The node attributes that determine which node is promoted, and which nodes receive traffic, when others fail.
 *
 * @param agent the address of the node's agent; required for a PostgreSQL node
 * @param priority 0 to 1000; nodes with a higher priority are preferred for promotion
 * @param nofailover whether the node is excluded from promotion
 * @param spare whether the node receives traffic only when needed; N+1 clusters only
 * @param tier 0 to 9; a higher tier receives traffic only if lower tiers have too few available nodes
 */
public record FailoverTraits(Optional<Endpoint> agent, int priority, boolean nofailover, boolean spare, int tier) {

    public static final int DEFAULT_PRIORITY = 100;

    public static final int MAX_PRIORITY = 1000;

    /** More tiers would make routing too difficult to understand. */
    public static final int MAX_TIER = 9;

    public static final FailoverTraits DEFAULT = new FailoverTraits(Optional.empty(), DEFAULT_PRIORITY, false);

    public FailoverTraits {
        if (priority < 0 || priority > MAX_PRIORITY) {
            throw new IllegalArgumentException(
                    "a priority must be between 0 and " + MAX_PRIORITY + " (got " + priority + ")");
        }
        if (tier < 0 || tier > MAX_TIER) {
            throw new IllegalArgumentException("a tier must be between 0 and " + MAX_TIER + " (got " + tier + ")");
        }
    }

    /** Creates the attributes of a node in tier 0 that is not a spare. */
    public FailoverTraits(Optional<Endpoint> agent, int priority, boolean nofailover) {
        this(agent, priority, nofailover, false, 0);
    }
}
