package dev.holdfast.region.deployment.decision;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.topology.Node;
import dev.holdfast.region.deployment.model.Rollout;
import dev.holdfast.region.deployment.model.Strategy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Splits the traffic of a region between releases by setting node weights. */
public final class TrafficWeights {

    /** The weight of a node with an equal share. Allows 1% shares, and one node to carry the traffic of ten. */
    public static final int BASE_WEIGHT = 100;

    private static final int FULL_SHARE = 100;

    private TrafficWeights() {}

    static Map<NodeId, Integer> compute(Rollout rollout, RegionRolloutSnapshot region) {
        Map<Boolean, List<Replica>> byIsNewRelease = region.replicas().stream()
                .collect(Collectors.partitioningBy(replica -> replica.release() == region.release()));
        List<Replica> candidates = byIsNewRelease.getOrDefault(true, List.of());
        List<Replica> others = byIsNewRelease.getOrDefault(false, List.of());
        Map<NodeId, Integer> weights = new HashMap<>();
        if (!isSplit(rollout, region)) {
            region.replicas().forEach(replica -> weights.put(replica.node(), BASE_WEIGHT));
            return weights;
        }
        int share = effectiveShare(rollout.share(), candidates, others);
        int all = region.nodes() * BASE_WEIGHT;
        candidates.forEach(replica -> weights.put(replica.node(), weightPerNode(all, share, candidates.size())));
        others.forEach(replica -> weights.put(replica.node(), weightPerNode(all, FULL_SHARE - share, others.size())));
        return weights;
    }

    private static boolean isSplit(Rollout rollout, RegionRolloutSnapshot region) {
        return region.plan().strategy().type() != Strategy.Type.ROLLING
                && rollout.previousRelease().isPresent()
                && !rollout.hasEnded();
    }

    /** Adjusts the new release's share so that traffic never goes only to unready instances if others are ready. */
    private static int effectiveShare(int share, List<Replica> candidates, List<Replica> others) {
        boolean candidatesServe = candidates.stream().anyMatch(Replica::isReady);
        boolean othersServe = others.stream().anyMatch(Replica::isReady);
        if (share == 0 && candidatesServe && !othersServe) {
            return FULL_SHARE;
        }
        return share == FULL_SHARE && othersServe && !candidatesServe ? 0 : share;
    }

    /** Divides {@code percent} of {@code all} among the nodes. Each gets at least 1 unless the percentage is 0. */
    private static int weightPerNode(int all, int percent, int count) {
        return percent == 0 ? 0 : Math.clamp((long) all * percent / FULL_SHARE / count, 1, Node.MAX_WEIGHT);
    }
}
