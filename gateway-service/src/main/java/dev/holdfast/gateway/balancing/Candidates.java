package dev.holdfast.gateway.balancing;

import dev.holdfast.gateway.balancing.ejection.EjectedNodes;
import dev.holdfast.gateway.routing.RoutedCluster;
import dev.holdfast.gateway.routing.Target;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The nodes that are eligible for the next request to a cluster.
 *
 * @param tiers in priority order; empty if no node can accept a request
 * @param panic whether too few nodes are available, so that unhealthy nodes are candidates too
 */
record Candidates(List<Tier> tiers, boolean panic) {

    /** As in Envoy, a tier spills over when less than 100/140 of its weight is available. */
    private static final double OVERPROVISIONING = 1.4;

    /**
     * A priority level of nodes.
     *
     * @param share fraction of the requests; the shares of all tiers sum to 1. A tier with share 0 is used only after
     *     all others have been tried
     * @param targets sorted by ID, never empty
     */
    record Tier(int number, double share, List<Target> targets) {

        Tier {
            targets = List.copyOf(targets);
        }
    }

    Candidates {
        tiers = List.copyOf(tiers);
    }

    /** Returns the healthy nodes that are not excluded. */
    static List<Target> availableTargets(Collection<Target> serving, EjectedNodes ejected) {
        return withoutExcluded(serving.stream().filter(Target::healthy).toList(), ejected);
    }

    /** Ejections, and then failed connections, are ignored if they would leave no node. */
    private static List<Target> withoutExcluded(Collection<Target> targets, EjectedNodes ejected) {
        List<Target> reachable = targets.stream()
                .filter(target -> !ejected.isUnreachable(target.id()))
                .toList();
        List<Target> working = reachable.stream()
                .filter(target -> !ejected.contains(target.id()))
                .toList();
        if (!working.isEmpty()) {
            return working;
        }
        return reachable.isEmpty() ? List.copyOf(targets) : reachable;
    }

    /**
     * Selects the {@code available} nodes, or ignores the verdicts if availability is below the panic threshold.
     * Multiple tiers that together have enough capacity do not panic, however many nodes of one tier are down. Neither does a
     * cluster with an available spare, which shows that the health check is passable.
     */
    static Candidates of(RoutedCluster cluster, List<Target> available, EjectedNodes ejected) {
        Collection<Target> serving = cluster.serving();
        Map<Integer, Integer> totalWeightByTier = cluster.weightByTier();
        Map<Integer, List<Target>> byTier =
                available.stream().collect(Collectors.groupingBy(Target::tier, TreeMap::new, Collectors.toList()));
        double sum = byTier.entrySet().stream()
                .mapToDouble(tier -> tierCapacity(tier, totalWeightByTier))
                .sum();
        List<Target> working = available.stream()
                .filter(target -> !ejected.isExcluded(target.id()))
                .toList();
        boolean enough = totalWeightByTier.size() > 1 && sum >= 1 && !working.isEmpty();
        int threshold = cluster.settings().balancing().panicThreshold();
        boolean hasSpare = !cluster.fallbackSpares().isEmpty()
                || available.stream().anyMatch(target -> cluster.isSpare(target.id()));
        if (!enough && !hasSpare && working.size() * 100 < threshold * serving.size()) {
            return new Candidates(List.of(new Tier(0, 1, withoutExcluded(serving, ejected))), true);
        }
        List<Tier> tiers = new ArrayList<>();
        double remaining = 1;
        for (Map.Entry<Integer, List<Target>> tier : byTier.entrySet()) {
            // If the total capacity is insufficient, distribute the load in proportion to capacity.
            double share = Math.min(remaining, tierCapacity(tier, totalWeightByTier) / Math.min(1, sum));
            tiers.add(new Tier(tier.getKey(), share, tier.getValue()));
            remaining -= share;
        }
        return new Candidates(tiers, false);
    }

    /**
     * Selects one of the available fallback spares for each other node of the cluster. The remaining ones receive only
     * retries.
     *
     * @param spares most preferred first
     */
    static Candidates ofSpares(RoutedCluster cluster, List<Target> spares) {
        int others = cluster.nodes().size() - cluster.fallbackSpares().size();
        int used = Math.min(spares.size(), Math.max(1, others));
        return new Candidates(
                Stream.of(
                                new Tier(0, 1, sortedById(spares.subList(0, used))),
                                new Tier(1, 0, sortedById(spares.subList(used, spares.size()))))
                        .filter(tier -> !tier.targets().isEmpty())
                        .toList(),
                false);
    }

    private static List<Target> sortedById(List<Target> targets) {
        return targets.stream().sorted(Comparator.comparing(Target::id)).toList();
    }

    /** Returns the fraction of all requests that the tier can handle, at most 1. */
    private static double tierCapacity(
            Map.Entry<Integer, List<Target>> available, Map<Integer, Integer> totalWeightByTier) {
        int weight = available.getValue().stream().mapToInt(Target::weight).sum();
        return Math.min(1, OVERPROVISIONING * weight / totalWeightByTier.getOrDefault(available.getKey(), weight));
    }
}
