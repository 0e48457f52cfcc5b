package dev.holdfast.gateway.balancing;

import dev.holdfast.gateway.routing.Target;
import dev.holdfast.model.id.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Maps a key to the same target on every gateway, by weighted rendezvous hashing. When a target is added or removed,
 * only its own keys move. With a balance factor, a target is skipped if it would exceed its share of the in-flight
 * requests by that factor (consistent hashing with bounded loads, Mirrokni et al., 2016). Its requests stay within its
 * release, so that they do not add to the share of a canary.
 */
final class ConsistentHash implements TargetSelector {

    /** The load bound is never lower than this, so that concurrent requests of one user stay on the same node. */
    static final int MIN_LOAD_BOUND = 10;

    private final Target[] targets;
    private final NodeLoad[] loads;
    private final Optional<Integer> balanceFactor;

    /** @param balanceFactor the load bound as a percentage of a target's share; empty for no bound */
    ConsistentHash(List<Target> targets, Function<Target, NodeLoad> loads, Optional<Integer> balanceFactor) {
        this.targets = targets.toArray(Target[]::new);
        this.loads = targets.stream().map(loads).toArray(NodeLoad[]::new);
        this.balanceFactor = balanceFactor;
    }

    @Override
    public @Nullable Target pick(long key, Predicate<Target> allowed) {
        Target best = highestScoring(key, i -> allowed.test(targets[i]));
        if (best == null || balanceFactor.isEmpty()) {
            return best;
        }
        Target bounded = pickWithinBound(key, allowed.and(best::hasSameRelease), balanceFactor.get());
        // At least one target has capacity, unless requests have arrived since the count.
        return bounded == null ? best : bounded;
    }

    private @Nullable Target pickWithinBound(long key, Predicate<Target> allowed, int percent) {
        double totalWeight = 0;
        int totalRequests = 1; // Include this request.
        for (int i = 0; i < targets.length; i++) {
            if (allowed.test(targets[i])) {
                totalWeight += targets[i].weight();
                totalRequests += loads[i].outstanding();
            }
        }
        double totalBound = percent / 100.0 * totalRequests;
        double weights = totalWeight;
        return highestScoring(
                key,
                i -> allowed.test(targets[i])
                        && loads[i].outstanding()
                                < Math.max(MIN_LOAD_BOUND, totalBound * targets[i].weight() / weights));
    }

    private @Nullable Target highestScoring(long key, IntPredicate eligible) {
        Target best = null;
        double highest = 0;
        for (int i = 0; i < targets.length; i++) {
            Target target = targets[i];
            double score = eligible.test(i) ? -target.weight() / Math.log(unitHash(key, target.id())) : 0;
            if (score > highest) {
                best = target;
                highest = score;
            }
        }
        return best;
    }

    /** Hashes the key to a value between 0 and 1, equal in every process and independent of the node scores. */
    static double unitHash(long key) {
        return toUnitInterval(mix(~mix(key)));
    }

    /** Returns a second, independent hash, for a further choice among the keys that the first hash selected. */
    static double secondUnitHash(long key) {
        return unitHash(mix(key));
    }

    /** Hashes the key and the node to a value between 0 and 1. */
    private static double unitHash(long key, NodeId node) {
        return toUnitInterval(mix(mix(key) + node.value().hashCode()));
    }

    /** Maps the bits to the open interval (0, 1). */
    private static double toUnitInterval(long bits) {
        return ((bits >>> 11) + 0.5) * 0x1.0p-53;
    }

    /** Mixes the bits with the SplitMix64 finalizer. */
    private static long mix(long value) {
        long bits = value + 0x9e3779b97f4a7c15L;
        bits = (bits ^ (bits >>> 30)) * 0xbf58476d1ce4e5b9L;
        bits = (bits ^ (bits >>> 27)) * 0x94d049bb133111ebL;
        return bits ^ (bits >>> 31);
    }
}
