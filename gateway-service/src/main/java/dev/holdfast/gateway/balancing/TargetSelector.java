package dev.holdfast.gateway.balancing;

import dev.holdfast.gateway.routing.Target;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A load balancing algorithm over a fixed list of targets. Thread-safe. */
sealed interface TargetSelector permits WeightedRoundRobin, LeastRequest, ConsistentHash, ZoneAwareRouting {

    /**
     * Returns one of the allowed targets, or null if there is none.
     *
     * @param key the hash key of the request, for consistent hashing
     */
    @Nullable
    Target pick(long key, Predicate<Target> allowed);
}
