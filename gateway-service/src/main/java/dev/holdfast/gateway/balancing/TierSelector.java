package dev.holdfast.gateway.balancing;

import dev.holdfast.gateway.routing.Target;
import java.util.List;
import java.util.function.LongToDoubleFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Selects a tier by its share, then a target in that tier by the balancing policy. A retry stays in its tier while the
 * tier has an untried target that the caller accepts.
 */
final class TierSelector {

    private final List<Entry> entries;
    private final WeightedChoice weightedChoice;
    private final LongToDoubleFunction sampler;

    /** A tier and its target selector. */
    record Entry(Candidates.Tier tier, TargetSelector selector) {}

    /**
     * @param entries empty if no node can accept a request
     * @param sampler maps the request key to a value from 0 to 1
     */
    TierSelector(List<Entry> entries, LongToDoubleFunction sampler) {
        this.entries = List.copyOf(entries);
        this.weightedChoice = new WeightedChoice(
                entries.stream().map(entry -> entry.tier().share()).toList());
        this.sampler = sampler;
    }

    /** Returns an untried target with capacity, preferably in an untried zone, or null if there is none. */
    @Nullable
    Target pick(long key, AttemptedNodes attempted, Predicate<Target> hasCapacity) {
        if (entries.isEmpty()) {
            return null;
        }
        int index = weightedChoice.isAlwaysFirst() ? 0 : weightedChoice.indexAt(sampler.applyAsDouble(key));
        Target picked = pickUntried(entries.get(index).selector(), key, attempted, hasCapacity);
        for (int i = 0; picked == null && i < entries.size(); i++) {
            picked = pickUntried(entries.get(i).selector(), key, attempted, hasCapacity);
        }
        return picked;
    }

    private static @Nullable Target pickUntried(
            TargetSelector selector, long key, AttemptedNodes attempted, Predicate<Target> hasCapacity) {
        if (attempted.targets().isEmpty()) {
            return selector.pick(key, hasCapacity);
        }
        Target inOtherZone = selector.pick(key, hasCapacity.and(target -> !attempted.includesZoneOf(target)));
        return inOtherZone != null
                ? inOtherZone
                : selector.pick(key, hasCapacity.and(target -> !attempted.includesNodeOf(target)));
    }

    /** Returns whether any target that matches the predicate is untried. */
    boolean hasUntried(AttemptedNodes attempted, Predicate<Target> among) {
        for (Entry entry : entries) {
            for (Target target : entry.tier().targets()) {
                if (!attempted.includesNodeOf(target) && among.test(target)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns the selector of the tier, or null if there is no such tier. */
    @Nullable
    TargetSelector selectorForTier(int tier) {
        for (Entry entry : entries) {
            if (entry.tier().number() == tier) {
                return entry.selector();
            }
        }
        return null;
    }
}
