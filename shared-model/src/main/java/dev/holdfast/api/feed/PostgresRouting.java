package dev.holdfast.api.feed;

import dev.holdfast.model.policy.Listeners;
import java.util.Optional;

/**
 * The TCP listeners of a PostgreSQL cluster, and the primary from which their routes follow.
 *
 * @param primary empty until the cluster has been bootstrapped
 */
public record PostgresRouting(Listeners listeners, Optional<PostgresPrimary> primary) implements ClusterRouting {}
