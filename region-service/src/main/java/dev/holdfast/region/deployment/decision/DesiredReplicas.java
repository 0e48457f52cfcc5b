package dev.holdfast.region.deployment.decision;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The desired instance count of each release in a region, and the limits that apply while converging.
 *
 * @param counts the count by release; 0 for a release that is not listed
 * @param maxTotal the maximum total number of instances, excluding lost ones
 * @param minReady the minimum number of ready instances with traffic, across all releases; no removal goes below it
 */
record DesiredReplicas(Map<Long, Integer> counts, int maxTotal, int minReady) {

    DesiredReplicas {
        counts = Map.copyOf(counts);
    }

    /** Retains the current live instances and does not replace lost ones. */
    static DesiredReplicas unchanged(List<Replica> replicas) {
        Map<Long, Integer> alive = countLive(replicas);
        int count = alive.values().stream().mapToInt(Integer::intValue).sum();
        return new DesiredReplicas(alive, count, count);
    }

    /** Retains the current live instances, and adds instances of {@code release} to reach the given minimum. */
    static DesiredReplicas atLeast(int minimum, long release, List<Replica> replicas) {
        DesiredReplicas current = unchanged(replicas);
        Map<Long, Integer> counts = new TreeMap<>(current.counts());
        counts.merge(release, Math.max(0, minimum - current.maxTotal()), Integer::sum);
        return new DesiredReplicas(counts, Math.max(current.maxTotal(), minimum), current.minReady());
    }

    private static Map<Long, Integer> countLive(List<Replica> replicas) {
        return replicas.stream()
                .filter(replica -> !replica.isLost())
                .collect(Collectors.groupingBy(Replica::release, TreeMap::new, Collectors.summingInt(replica -> 1)));
    }

    int countFor(long release) {
        return counts.getOrDefault(release, 0);
    }
}
