package dev.holdfast.api.feed;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.policy.Listeners;
import java.time.Instant;
import java.util.Optional;

/**
 * The TCP listeners of a PostgreSQL cluster, and the primary from which their routes follow.
 *
 * @param primary empty until the cluster has been bootstrapped
 * @param redirect present if an upgrade holds the listeners, or has moved them to another cluster
 */
public record PostgresRouting(Listeners listeners, Optional<PostgresPrimary> primary, Optional<Redirect> redirect)
        implements ClusterRouting {

    /**
     * Where the listeners lead.
     *
     * @param to the cluster whose nodes receive the connections; may be this one
     * @param heldSince present while new read-write connections wait, for at most {@code holdTimeout}
     */
    public record Redirect(ClusterId to, Optional<Instant> heldSince) {}
}
