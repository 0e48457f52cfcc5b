package dev.holdfast.region.deployment.decision;

import dev.holdfast.model.id.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Decides which instances to create and remove next in a region, so that enough of them are always ready. */
final class ReplicaDecider {

    /** Instances that are not serving are removed first, then the newest. */
    private static final Comparator<Replica> REMOVAL_ORDER = Comparator.comparing(Replica::condition)
            .reversed()
            .thenComparing(Comparator.comparing(Replica::since).reversed())
            .thenComparing(Replica::node);

    private ReplicaDecider() {}

    /** The number of instances to create by release, and the instances to drain and stop. */
    record Changes(Map<Long, Integer> create, List<NodeId> remove) {

        Changes {
            create = Map.copyOf(create);
            remove = List.copyOf(remove);
        }
    }

    /** An instance counts toward the availability of the region only if it is ready and has one of these weights. */
    static Changes decide(DesiredReplicas desired, List<Replica> replicas, Map<NodeId, Integer> weights) {
        Predicate<Replica> serves = replica -> replica.isReady() && weights.getOrDefault(replica.node(), 0) > 0;
        return new Changes(missingByRelease(desired, replicas), surplusNodes(desired, replicas, serves));
    }

    private static Map<Long, Integer> missingByRelease(DesiredReplicas desired, List<Replica> replicas) {
        List<Replica> alive =
                replicas.stream().filter(replica -> !replica.isLost()).toList();
        int headroom = desired.maxTotal() - alive.size();
        Map<Long, Integer> missing = new TreeMap<>();
        for (Map.Entry<Long, Integer> release : new TreeMap<>(desired.counts()).entrySet()) {
            int more = Math.min(headroom, release.getValue() - countForRelease(alive, release.getKey()));
            if (more > 0) {
                missing.put(release.getKey(), more);
                headroom -= more;
            }
        }
        return missing;
    }

    private static List<NodeId> surplusNodes(
            DesiredReplicas desired, List<Replica> replicas, Predicate<Replica> serves) {
        Map<Long, Integer> remaining = new TreeMap<>();
        replicas.forEach(replica -> remaining.merge(replica.release(), 1, Integer::sum));
        long serving = replicas.stream().filter(serves).count();
        List<NodeId> surplus = new ArrayList<>();
        for (Replica replica : replicas.stream().sorted(REMOVAL_ORDER).toList()) {
            int ofRelease = remaining.getOrDefault(replica.release(), 0);
            boolean neededForAvailability = serves.test(replica) && serving <= desired.minReady();
            if (ofRelease <= desired.countFor(replica.release()) || neededForAvailability) {
                continue;
            }
            surplus.add(replica.node());
            remaining.put(replica.release(), ofRelease - 1);
            serving -= serves.test(replica) ? 1 : 0;
        }
        return surplus;
    }

    private static int countForRelease(List<Replica> replicas, long release) {
        return Math.toIntExact(replicas.stream()
                .filter(replica -> replica.release() == release)
                .count());
    }
}
