package dev.holdfast.region.rollout;

import dev.holdfast.model.deployment.Application;
import dev.holdfast.model.deployment.Deployment;
import dev.holdfast.model.deployment.DeploymentState;
import dev.holdfast.model.deployment.Host;
import dev.holdfast.model.deployment.Instance;
import dev.holdfast.model.deployment.PodSet;
import dev.holdfast.model.deployment.Rollout;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Endpoint;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.NodePhase;
import dev.holdfast.model.topology.RegionId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Decides what becomes of an application's instances and of the nodes that they are: those of new releases are made and get their share of the
 * traffic, and those that go are drained, ended and forgotten.
 */
public final class WorkloadDecider {

    private final WorkloadSnapshot snapshot;
    private final Map<NodeId, Node> nodes;
    private final List<Instance> changedInstances = new ArrayList<>();
    private final List<NodeId> forgotten = new ArrayList<>();
    private final Map<NodeId, Node> changedNodes = new TreeMap<>();
    private final List<NodeId> removedNodes = new ArrayList<>();
    private final Map<RegionId, Integer> homeless = new TreeMap<>();
    private final PodSets pods;

    private WorkloadDecider(WorkloadSnapshot snapshot) {
        this.snapshot = snapshot;
        this.nodes = snapshot.members().stream()
                .flatMap(members -> members.nodes().stream())
                .collect(Collectors.toMap(Node::id, Function.identity()));
        this.pods = new PodSets(snapshot, this::isReady);
    }

    /**
     * What is to be stored in one change.
     *
     * @param deployment as it stands then, if it has changed
     * @param instances new ones, and those with another state
     * @param forgotten instances that have ended
     * @param nodes new ones, and those with another weight or admin state
     * @param removedNodes of instances that end now
     * @param pods of releases that Kubernetes runs: new ones, and those with another number
     * @param endedPods those of which it runs nothing any more
     * @param homeless how many instances no host has room for, by region
     */
    public record Decision(
            Optional<Deployment> deployment,
            List<Instance> instances,
            List<NodeId> forgotten,
            List<Node> nodes,
            List<NodeId> removedNodes,
            List<PodSet> pods,
            List<PodSet> endedPods,
            Map<RegionId, Integer> homeless) {

        /** Whether something is to be stored. */
        public boolean changes() {
            return deployment.isPresent()
                    || !instances.isEmpty()
                    || !forgotten.isEmpty()
                    || !nodes.isEmpty()
                    || !removedNodes.isEmpty()
                    || !pods.isEmpty()
                    || !endedPods.isEmpty();
        }
    }

    /** @param names gives each new instance an id that none has had before */
    public static Decision decide(WorkloadSnapshot snapshot, Function<Long, NodeId> names) {
        return new WorkloadDecider(snapshot).decide(names);
    }

    private Decision decide(Function<Long, NodeId> names) {
        Optional<Deployment> next = snapshot.current().map(current -> deploy(current, names));
        if (snapshot.current().isEmpty()) {
            // Nobody wants any of it.
            snapshot.instances().forEach(instance -> goOn(instance, true));
            pods.removeAll();
        }
        PodSets.Changes podChanges = pods.changes();
        podChanges.nodes().forEach(this::administer);
        return new Decision(
                next.filter(deployment ->
                        !deployment.equals(snapshot.current().orElseThrow().newest())),
                changedInstances,
                forgotten,
                List.copyOf(changedNodes.values()),
                removedNodes,
                podChanges.put(),
                podChanges.deleted(),
                homeless);
    }

    private Deployment deploy(WorkloadSnapshot.Current current, Function<Long, NodeId> names) {
        Map<RegionId, DeploymentSnapshot.InRegion> regions = new HashMap<>();
        Deployment deployment = withAllRegions(current);
        deployment.regions().keySet().forEach(region -> regions.put(region, inRegion(current.application(), region)));
        DeploymentDecider.Decision decision =
                DeploymentDecider.decide(new DeploymentSnapshot(snapshot.now(), deployment, regions));
        decision.weights().forEach(this::weigh);
        snapshot.instances()
                .forEach(instance -> goOn(instance, decision.remove().contains(instance.node())));
        pods.remove(decision.remove());
        make(decision.make(), current, names);
        return decision.next();
    }

    /** A region that the application got after its last deployment goes straight to what the others run. */
    private Deployment withAllRegions(WorkloadSnapshot.Current current) {
        Map<RegionId, Rollout> rollouts = new HashMap<>(current.newest().regions());
        if (current.newest().state().isFinal()) {
            current.application()
                    .settings()
                    .regions()
                    .keySet()
                    .forEach(region -> rollouts.computeIfAbsent(region, _ -> likeOthers(current.newest())));
        }
        return current.newest().with(rollouts);
    }

    /** Where a release has gone back, what ran before is what is known to work. */
    private Rollout likeOthers(Deployment over) {
        Optional<Long> before = over.regions().values().stream()
                .filter(rollout -> rollout.phase() == Rollout.Phase.RETURNED)
                .flatMap(rollout -> rollout.before().stream())
                .max(Comparator.naturalOrder());
        return Rollout.waiting(before, snapshot.now())
                .enters(
                        over.state() == DeploymentState.SUCCEEDED ? Rollout.Phase.DONE : Rollout.Phase.RETURNED,
                        snapshot.now());
    }

    private DeploymentSnapshot.InRegion inRegion(Application application, RegionId region) {
        List<Replica> replicas = new ArrayList<>(pods.replicas(region));
        snapshot.instances().stream()
                .filter(instance -> instance.region().equals(region) && instance.state() == Instance.State.RUNNING)
                .map(instance ->
                        new Replica(instance.node(), instance.release(), condition(instance), instance.since()))
                .forEach(replicas::add);
        return new DeploymentSnapshot.InRegion(
                pods.wanted(application, region),
                replicas,
                snapshot.seen().answered().getOrDefault(region, Map.of()));
    }

    private Replica.Condition condition(Instance instance) {
        if (isReady(instance.node())) {
            // Also when its host doesn't answer here: what observers see of the instance counts.
            return Replica.Condition.READY;
        }
        boolean lost = !nodes.containsKey(instance.node())
                || snapshot.seen().lost().contains(instance.host())
                || snapshot.seen().ended().contains(instance.node());
        return lost ? Replica.Condition.LOST : Replica.Condition.UNREADY;
    }

    private boolean isReady(NodeId id) {
        Node node = nodes.get(id);
        if (node == null || node.adminState() != AdminState.ENABLED) {
            return false;
        }
        ClusterState.Members members = snapshot.members().orElseThrow();
        Optional<NodeHealth> health = members.healthOf(id);
        return node.phase(members.cluster().settings(), health) == NodePhase.SERVING
                && health.filter(NodeHealth::routable).isPresent();
    }

    private void weigh(NodeId id, int weight) {
        Node node = nodes.get(id);
        if (node != null && node.weight() != weight) {
            changedNodes.put(id, node.withWeight(weight));
        }
    }

    private void goOn(Instance instance, boolean removed) {
        switch (instance.state()) {
            case RUNNING -> {
                if (removed) {
                    drain(instance);
                }
            }
            case DRAINING -> {
                if (!snapshot.now().isBefore(instance.since().plus(drainTimeout()))
                        || snapshot.seen().drained().contains(instance.node())) {
                    end(instance);
                }
            }
            case STOPPING -> {
                if (snapshot.seen().ended().contains(instance.node())) {
                    forgotten.add(instance.node());
                }
            }
        }
    }

    private Duration drainTimeout() {
        return snapshot.members()
                .map(members -> members.cluster().settings().drainTimeout())
                .orElse(Duration.ZERO);
    }

    private void drain(Instance instance) {
        changedInstances.add(instance.enters(Instance.State.DRAINING, snapshot.now()));
        administer(instance.node(), AdminState.DRAINING);
    }

    private void administer(NodeId id, AdminState state) {
        Node node = nodes.get(id);
        if (node != null && node.adminState() != state) {
            changedNodes.put(id, changedNodes.getOrDefault(id, node).withAdminState(state));
        }
    }

    private void end(Instance instance) {
        changedInstances.add(instance.enters(Instance.State.STOPPING, snapshot.now()));
        if (nodes.containsKey(instance.node())) {
            changedNodes.remove(instance.node());
            removedNodes.add(instance.node());
        }
    }

    private void make(
            Map<RegionId, Map<Long, Integer>> wanted, WorkloadSnapshot.Current current, Function<Long, NodeId> names) {
        List<Host> answering = snapshot.hosts().stream()
                .filter(host -> !snapshot.seen().lost().contains(host.id()))
                .toList();
        List<Instance> all = new ArrayList<>(snapshot.instances());
        all.addAll(snapshot.others());
        Placement placement = new Placement(answering, all);
        new TreeMap<>(wanted)
                .forEach((region, counts) -> new TreeMap<>(counts).forEach((release, count) -> {
                    if (current.runsOnKubernetes(release)) {
                        pods.make(region, release, count);
                        return;
                    }
                    for (int i = 0; i < count; i++) {
                        Optional<Placement.Place> place = placement.take(snapshot.cluster(), region);
                        if (place.isEmpty()) {
                            homeless.merge(region, 1, Integer::sum);
                        } else {
                            make(names.apply(release), release, place.get());
                        }
                    }
                }));
    }

    private void make(NodeId id, long release, Placement.Place place) {
        Host host = place.host();
        changedInstances.add(new Instance(
                id,
                snapshot.cluster(),
                release,
                host.region(),
                host.id(),
                place.port(),
                Instance.State.RUNNING,
                snapshot.now(),
                Revision.NONE));
        // It gets its share of the traffic with the next decision, which knows how many there are.
        changedNodes.put(
                id,
                new Node(
                        id,
                        snapshot.cluster(),
                        host.region(),
                        host.zone(),
                        new Endpoint(host.address(), place.port()),
                        0,
                        FailoverTraits.DEFAULT,
                        Map.of(Node.RELEASE, Long.toString(release)),
                        AdminState.ENABLED,
                        Optional.empty(),
                        Revision.NONE));
    }
}
