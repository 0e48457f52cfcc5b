package dev.holdfast.gateway.balancing;

import dev.holdfast.gateway.routing.Target;
import dev.holdfast.model.id.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Smooth weighted round robin. In each round, every target is selected as many times as its weight, and its selections
 * are spread evenly. Each selection adds the weight of every target to its credit, takes the target with the highest
 * credit, and subtracts the total weight from it.
 */
final class WeightedRoundRobin implements TargetSelector {

    private final Target[] targets;
    private final long[] credit;

    /** @param previous the selector whose credits are carried over for the remaining targets */
    WeightedRoundRobin(List<Target> targets, @Nullable TargetSelector previous) {
        this.targets = targets.toArray(Target[]::new);
        this.credit = new long[this.targets.length];
        if (previous instanceof WeightedRoundRobin before) {
            Map<NodeId, Long> previousCredits = before.credits();
            for (int i = 0; i < credit.length; i++) {
                credit[i] = previousCredits.getOrDefault(this.targets[i].id(), 0L);
            }
        }
    }

    @Override
    public synchronized @Nullable Target pick(long key, Predicate<Target> allowed) {
        int best = -1;
        long sum = 0;
        for (int i = 0; i < targets.length; i++) {
            if (allowed.test(targets[i])) {
                credit[i] += targets[i].weight();
                sum += targets[i].weight();
                if (best < 0 || credit[i] > credit[best]) {
                    best = i;
                }
            }
        }
        if (best < 0) {
            return null;
        }
        credit[best] -= sum;
        return targets[best];
    }

    private synchronized Map<NodeId, Long> credits() {
        Map<NodeId, Long> credits = new HashMap<>();
        for (int i = 0; i < targets.length; i++) {
            credits.put(targets[i].id(), credit[i]);
        }
        return credits;
    }
}
