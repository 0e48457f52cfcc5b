package dev.holdfast.region.deployment.decision;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.topology.Node;
import dev.holdfast.region.model.deployment.Rollout;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Splits the traffic of a region between releases by setting node weights. */
public final class TrafficWeights {

    /** The weight of a node with an equal share. Allows 1% shares, and one node to carry the traffic of ten. */
    public static final int BASE_WEIGHT = 100;

    private static final int FULL_SHARE = 100;

    private TrafficWeights() {}

    /** @param otherRegionServes whether a region that is on, and is not catching up, has a serving instance */
    static Map<NodeId, Integer> compute(RegionRolloutSnapshot region, boolean otherRegionServes) {
        Rollout rollout = region.rollout();
        if (rollout.catchingUp()) {
            return catchUpWeights(region, otherRegionServes);
        }
        if (region.shiftsTrafficInSteps() && !rollout.hasEnded()) {
            return splitWeights(region);
        }
        boolean newReleaseServes =
                rollout.phase() == Rollout.Phase.DEPLOYING || region.lacksPreviousReleaseToRollBackTo();
        // An instance that is to be replaced keeps its traffic until then, but gets none if it has none.
        return equalWeights(
                region,
                replica -> replica.hasWeight()
                        || isOfServingRelease(replica, region)
                        || (newReleaseServes && replica.release() == region.release()));
    }

    private static Map<NodeId, Integer> catchUpWeights(RegionRolloutSnapshot region, boolean otherRegionServes) {
        Predicate<Replica> isCurrent = replica -> region.rollout().hasEnded() && isOfServingRelease(replica, region);
        if (otherRegionServes
                || region.replicas().stream().filter(Replica::isReady).anyMatch(isCurrent)) {
            return equalWeights(region, isCurrent);
        }
        // An outdated release is better than none. A new release that runs beside it may not have been approved.
        return equalWeights(
                region,
                isCurrent.or(replica -> replica.release() != region.release() || !region.shiftsTrafficInSteps()));
    }

    /**
     * Returns the percentage of the traffic that these weights send to the new release. While no instance is ready, the
     * traffic has not moved away from it, so it keeps its last share.
     */
    static int actualShare(RegionRolloutSnapshot region, Map<NodeId, Integer> weights) {
        long all = 0;
        long ofNewRelease = 0;
        for (Replica replica : region.replicas()) {
            int weight = replica.isReady() ? weights.getOrDefault(replica.node(), 0) : 0;
            all += weight;
            ofNewRelease += replica.release() == region.release() ? weight : 0;
        }
        if (all > 0) {
            return (int) Math.round((double) FULL_SHARE * ofNewRelease / all);
        }
        boolean hasWeight = region.replicas().stream()
                .anyMatch(replica ->
                        replica.release() == region.release() && weights.getOrDefault(replica.node(), 0) > 0);
        return hasWeight ? region.rollout().actualShare() : 0;
    }

    /** In a region that has no known release, every instance qualifies. */
    private static boolean isOfServingRelease(Replica replica, RegionRolloutSnapshot region) {
        return region.rollout().servingRelease(region.release()).orElse(replica.release()) == replica.release();
    }

    private static Map<NodeId, Integer> equalWeights(RegionRolloutSnapshot region, Predicate<Replica> receivesTraffic) {
        return region.replicas().stream()
                .collect(Collectors.toMap(Replica::node, replica -> receivesTraffic.test(replica) ? BASE_WEIGHT : 0));
    }

    private static Map<NodeId, Integer> splitWeights(RegionRolloutSnapshot region) {
        List<Replica> candidates = region.replicas().stream()
                .filter(replica -> replica.release() == region.release())
                .toList();
        List<Replica> others = region.replicas().stream()
                .filter(replica -> replica.release() != region.release())
                .filter(replica -> replica.hasWeight() || !region.isSuperseded(replica))
                .toList();
        int share = effectiveShare(region, candidates, others);
        int all = region.nodes() * BASE_WEIGHT;
        Map<NodeId, Integer> weights = new HashMap<>(equalWeights(region, _ -> false));
        candidates.forEach(replica -> weights.put(replica.node(), weightPerNode(all, share, candidates.size())));
        others.forEach(replica -> weights.put(replica.node(), weightPerNode(all, FULL_SHARE - share, others.size())));
        return weights;
    }

    /** Moves all traffic to the release that has ready instances: always to the previous one, to the new one on request. */
    private static int effectiveShare(RegionRolloutSnapshot region, List<Replica> candidates, List<Replica> others) {
        int share = region.rollout().share();
        boolean candidatesServe = candidates.stream().anyMatch(Replica::isReady);
        boolean othersServe = others.stream().anyMatch(Replica::isReady);
        if (share == 0
                && candidatesServe
                && !othersServe
                && region.plan().strategy().fallbackToNewRelease()) {
            return FULL_SHARE;
        }
        return share == FULL_SHARE && othersServe && !candidatesServe ? 0 : share;
    }

    /** Divides {@code percent} of {@code all} among the nodes. Each gets at least 1 unless the percentage is 0. */
    private static int weightPerNode(int all, int percent, int count) {
        return percent == 0 ? 0 : Math.clamp((long) all * percent / FULL_SHARE / count, 1, Node.MAX_WEIGHT);
    }
}
