package dev.holdfast.region.deployment.decision;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.region.deployment.decision.Replica.Condition;
import dev.holdfast.region.model.deployment.Application;
import dev.holdfast.region.model.deployment.PodSet;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides how many pods of each release Kubernetes must run, and which are removed first. Kubernetes creates, replaces
 * and terminates the pods. A pod becomes a node when it has an address, and the node is deleted when the pod has
 * terminated.
 */
final class PodSetPlanner {

    private final WorkloadSnapshot snapshot;
    private final Predicate<NodeId> isReady;
    private final Map<Key, PodSet> sets = new TreeMap<>();

    /** A release in a region. */
    private record Key(RegionId region, long release) implements Comparable<Key> {

        static Key of(PodSet pods) {
            return new Key(pods.region(), pods.release());
        }

        @Override
        public int compareTo(Key other) {
            int byRegion = region.compareTo(other.region);
            return byRegion == 0 ? Long.compare(release, other.release) : byRegion;
        }
    }

    /**
     * The changes to store.
     *
     * @param put new pod sets, and those whose replica count or draining nodes have changed
     * @param deleted pod sets that are no longer desired and no longer exist in Kubernetes
     * @param nodes the desired admin state by node
     */
    record Changes(List<PodSet> put, List<PodSet> deleted, Map<NodeId, AdminState> nodes) {}

    PodSetPlanner(WorkloadSnapshot snapshot, Predicate<NodeId> isReady) {
        this.snapshot = snapshot;
        this.isReady = isReady;
        snapshot.pods().forEach(pods -> {
            OptionalInt autoscaled = autoscaledReplicas(pods);
            sets.put(Key.of(pods), autoscaled.isPresent() ? pods.with(autoscaled.getAsInt(), pods.draining()) : pods);
        });
    }

    /** Returns the last known count that the Kubernetes autoscaler chose, or empty if it is not in control. */
    private OptionalInt autoscaledReplicas(PodSet pods) {
        if (snapshot.deployedApplication()
                .filter(deployed -> deployed.isAutoscaledByKubernetes(pods))
                .isEmpty()) {
            return OptionalInt.empty();
        }
        return OptionalInt.of(observedPods(pods)
                .filter(status -> status.exists() && status.replicas() > 0)
                .map(ObservedPods::replicas)
                .orElse(pods.replicas()));
    }

    /** Returns the count of the Kubernetes autoscaler if it controls the region, otherwise the application's. */
    int desiredReplicas(Application application, RegionId region) {
        return snapshot.pods().stream()
                .filter(pods -> pods.region().equals(region))
                .map(this::autoscaledReplicas)
                .flatMapToInt(OptionalInt::stream)
                .findFirst()
                .orElseGet(() -> application.settings().nodeCountIn(region));
    }

    private Optional<ObservedPods> observedPods(PodSet pods) {
        return Optional.ofNullable(
                snapshot.observed().pods().getOrDefault(pods.region(), Map.of()).get(pods.release()));
    }

    private List<Node> nodes(PodSet pods) {
        return snapshot.nodes().stream()
                .filter(node -> node.region().equals(pods.region())
                        && node.releaseNumber().equals(Optional.of(pods.release())))
                .toList();
    }

    /**
     * Returns the nodes that are not draining, ready ones first. Capped at the desired count, because Kubernetes
     * creates and removes surge pods by itself.
     */
    private List<Node> activeNodes(PodSet pods) {
        return nodes(pods).stream()
                .filter(node -> node.adminState() != AdminState.DRAINING)
                .sorted(Comparator.comparing(node -> !isReady.test(node.id())))
                .limit(pods.replicas())
                .toList();
    }

    /** Returns the region's desired replicas, with placeholders for pods that Kubernetes has not yet created. */
    List<Replica> replicas(RegionId region) {
        List<Replica> replicas = new ArrayList<>();
        sets.values().stream().filter(pods -> pods.region().equals(region)).forEach(pods -> {
            List<Node> active = activeNodes(pods);
            active.forEach(node -> replicas.add(new Replica(
                    node.id(),
                    pods.release(),
                    isReady.test(node.id()) ? Condition.READY : Condition.UNREADY,
                    node.weight() > 0,
                    Instant.EPOCH)));
            for (int i = active.size(); i < pods.replicas(); i++) {
                replicas.add(
                        new Replica(placeholderId(pods, i), pods.release(), Condition.UNREADY, false, snapshot.now()));
            }
        });
        return replicas;
    }

    /** Returns an ID for a pod that does not have a name yet. */
    private static NodeId placeholderId(PodSet pods, int number) {
        return new NodeId(pods.name() + "-unmade-" + number);
    }

    /** Increases the replica count of a release. */
    void addReplicas(RegionId region, long release, int count) {
        sets.merge(
                new Key(region, release),
                new PodSet(snapshot.cluster(), region, release, count, Set.of(), Revision.NONE),
                (pods, _) -> pods.with(pods.replicas() + count, pods.draining()));
    }

    /** Reduces the replica counts, and marks the given nodes to be removed first. */
    void removeReplicas(Collection<NodeId> removed) {
        sets.replaceAll((_, pods) -> {
            List<Node> active = activeNodes(pods);
            Set<NodeId> draining = active.stream()
                    .map(Node::id)
                    .filter(removed::contains)
                    .collect(Collectors.toCollection(HashSet::new));
            int placeholders = 0;
            for (int i = active.size(); i < pods.replicas(); i++) {
                placeholders += removed.contains(placeholderId(pods, i)) ? 1 : 0;
            }
            if (draining.isEmpty() && placeholders == 0) {
                return pods;
            }
            int count = pods.replicas() - draining.size() - placeholders;
            draining.addAll(pods.draining());
            if (placeholders > 0) {
                // The removed placeholders were replacements for the nodes that are already draining.
                nodes(pods).stream()
                        .filter(node -> node.adminState() == AdminState.DRAINING)
                        .map(Node::id)
                        .forEach(draining::add);
            }
            return pods.with(count, draining);
        });
    }

    /** Scales all pod sets to zero. */
    void removeAll() {
        sets.replaceAll((_, pods) -> pods.with(0, pods.draining()));
    }

    private PodSet storedPodSet(PodSet pods) {
        return snapshot.pods().stream()
                .filter(known -> Key.of(known).equals(Key.of(pods)))
                .findFirst()
                .orElseGet(() -> pods.with(0, Set.of()));
    }

    Changes changes() {
        List<PodSet> put = new ArrayList<>();
        List<PodSet> deleted = new ArrayList<>();
        Map<NodeId, AdminState> nodes = new TreeMap<>();
        sets.forEach((_, pods) -> {
            Optional<ObservedPods> status = observedPods(pods);
            if (pods.replicas() == 0
                    && status.filter(current -> !current.exists()).isPresent()) {
                if (!pods.version().equals(Revision.NONE)) {
                    deleted.add(pods);
                }
                return;
            }
            Set<NodeId> surviving = status.map(ObservedPods::survivingNodes).orElse(Set.of());
            Set<NodeId> draining = new HashSet<>();
            for (Node node : nodes(pods)) {
                if (pods.draining().contains(node.id())) {
                    boolean survives = surviving.contains(node.id());
                    nodes.put(node.id(), survives ? AdminState.ENABLED : AdminState.DRAINING);
                    if (!survives) {
                        draining.add(node.id());
                    }
                }
            }
            PodSet stored = storedPodSet(pods);
            // Terminated pods do not have to be removed from the draining set immediately.
            if (pods.replicas() != stored.replicas()
                    || !stored.draining().containsAll(draining)
                    || pods.draining().stream().anyMatch(surviving::contains)) {
                put.add(pods.with(pods.replicas(), draining));
            }
        });
        return new Changes(put, deleted, nodes);
    }
}
