package dev.holdfast.region.deployment.decision;

import dev.holdfast.model.deployment.HostId;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodePhase;
import dev.holdfast.region.deployment.decision.DeploymentSnapshot.RegionState;
import dev.holdfast.region.deployment.decision.InstanceScheduler.Assignment;
import dev.holdfast.region.deployment.decision.Replica.Condition;
import dev.holdfast.region.deployment.decision.WorkloadSnapshot.DeployedApplication;
import dev.holdfast.region.model.deployment.Deployment;
import dev.holdfast.region.model.deployment.DeploymentState;
import dev.holdfast.region.model.deployment.ForcedRestart;
import dev.holdfast.region.model.deployment.Host;
import dev.holdfast.region.model.deployment.Instance;
import dev.holdfast.region.model.deployment.PodSet;
import dev.holdfast.region.model.deployment.Rollout;
import dev.holdfast.region.model.deployment.Rollout.Phase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides the lifecycle of the instances of an application and their nodes. Instances of new releases are created and
 * given their traffic share; obsolete instances are drained, stopped and deleted.
 */
public final class WorkloadDecider {

    private final WorkloadSnapshot snapshot;
    private final Map<NodeId, Node> nodes;
    private final List<Instance> changedInstances = new ArrayList<>();
    private final List<NodeId> deletedInstances = new ArrayList<>();
    private final Map<NodeId, Node> changedNodes = new TreeMap<>();
    private final List<NodeId> removedNodes = new ArrayList<>();
    private final Map<RegionId, Integer> unschedulable = new TreeMap<>();
    private final PodSetPlanner pods;
    private final InstanceScheduler scheduler;

    private WorkloadDecider(WorkloadSnapshot snapshot) {
        this.snapshot = snapshot;
        this.nodes = snapshot.nodes().stream().collect(Collectors.toMap(Node::id, Function.identity()));
        this.pods = new PodSetPlanner(snapshot, this::isReady);
        this.scheduler = newScheduler(snapshot);
    }

    /**
     * The changes to store in one transaction.
     *
     * @param deployment the updated deployment, if it has changed
     * @param instances new instances and those whose state has changed
     * @param deletedInstances instances that have stopped
     * @param nodes new nodes and those whose weight or admin state has changed
     * @param removedNodes the nodes of instances that are being stopped
     * @param pods new pod sets and those whose replica count has changed
     * @param deletedPods pod sets that no longer exist in Kubernetes
     * @param restarts unhealthy instances and pods to restart
     * @param unschedulable the number of instances for which no host has capacity, by region
     */
    public record Decision(
            Optional<Deployment> deployment,
            List<Instance> instances,
            List<NodeId> deletedInstances,
            List<Node> nodes,
            List<NodeId> removedNodes,
            List<PodSet> pods,
            List<PodSet> deletedPods,
            List<ForcedRestart> restarts,
            Map<RegionId, Integer> unschedulable) {

        /** Returns whether there is anything to store. */
        public boolean hasChanges() {
            return deployment.isPresent()
                    || !instances.isEmpty()
                    || !deletedInstances.isEmpty()
                    || !nodes.isEmpty()
                    || !removedNodes.isEmpty()
                    || !pods.isEmpty()
                    || !deletedPods.isEmpty()
                    || !restarts.isEmpty();
        }
    }

    /** Computes the next changes. {@code idGenerator} returns a unique ID for a new instance of a release. */
    public static Decision decide(WorkloadSnapshot snapshot, Function<Long, NodeId> idGenerator) {
        return new WorkloadDecider(snapshot).decide(idGenerator);
    }

    private Decision decide(Function<Long, NodeId> idGenerator) {
        Optional<Deployment> next =
                snapshot.deployedApplication().map(deployed -> advanceDeployment(deployed, idGenerator));
        if (snapshot.deployedApplication().isEmpty()) {
            // The application was deleted or has no deployment, so remove everything.
            snapshot.instances().forEach(instance -> advanceInstance(instance, true));
            pods.removeAll();
        }
        PodSetPlanner.Changes podChanges = pods.changes();
        podChanges.nodes().forEach(this::setAdminState);
        return new Decision(
                next.filter(deployment -> !deployment.equals(
                        snapshot.deployedApplication().orElseThrow().newest())),
                changedInstances,
                deletedInstances,
                List.copyOf(changedNodes.values()),
                removedNodes,
                podChanges.put(),
                podChanges.deleted(),
                RestartDecider.decide(snapshot, drainingNodes()),
                unschedulable);
    }

    private List<NodeId> drainingNodes() {
        return changedNodes.values().stream()
                .filter(node -> node.adminState() == AdminState.DRAINING)
                .map(Node::id)
                .toList();
    }

    private Deployment advanceDeployment(DeployedApplication deployed, Function<Long, NodeId> idGenerator) {
        Map<RegionId, RegionState> regions = new HashMap<>();
        Deployment deployment = withAllRegions(deployed);
        deployment.regions().keySet().forEach(region -> regions.put(region, regionState(deployed, region)));
        DeploymentDecider.Decision decision =
                DeploymentDecider.decide(new DeploymentSnapshot(snapshot.now(), deployment, regions));
        Map<NodeId, Integer> weights = new HashMap<>(decision.weights());
        snapshot.instances().stream()
                .filter(this::mayRouteToAnotherProcess)
                .forEach(instance -> weights.replace(instance.node(), 0));
        weights.forEach(this::setWeight);
        pods.removeReplicas(decision.remove());
        // Creation comes first, because the end of a drain depends on the instances that cannot be scheduled.
        createInstances(decision.create(), deployed, idGenerator);
        snapshot.instances()
                .forEach(instance -> advanceInstance(instance, decision.remove().contains(instance.node())));
        return decision.next();
    }

    /** A region added after the last deployment immediately receives the release that the others run. */
    private Deployment withAllRegions(DeployedApplication deployed) {
        Deployment newest = deployed.newest();
        Map<RegionId, Rollout> rollouts = new HashMap<>(newest.regions());
        if (newest.state().isFinal()) {
            for (RegionId region : deployed.application().settings().regions().keySet()) {
                rollouts.computeIfAbsent(region, _ -> rolloutForNewRegion(newest));
            }
        }
        return newest.withRegions(rollouts);
    }

    /** After a rollback, the previous release is the one that is known to work. */
    private Rollout rolloutForNewRegion(Deployment finished) {
        Optional<Long> before = finished.regions().values().stream()
                .filter(rollout -> rollout.phase() == Phase.ROLLED_BACK)
                .flatMap(rollout -> rollout.previousRelease().stream())
                .max(Comparator.naturalOrder());
        return Rollout.waiting(before, snapshot.now())
                .transitionTo(
                        finished.state() == DeploymentState.SUCCEEDED ? Phase.DONE : Phase.ROLLED_BACK, snapshot.now());
    }

    private RegionState regionState(DeployedApplication deployed, RegionId region) {
        List<Replica> replicas = new ArrayList<>(pods.replicas(region));
        snapshot.instances().stream()
                .filter(instance -> instance.region().equals(region) && instance.state() == Instance.State.RUNNING)
                .map(instance -> new Replica(
                        instance.node(),
                        instance.release(),
                        replicaCondition(instance),
                        hasWeight(instance.node()),
                        instance.since()))
                .forEach(replicas::add);
        return new RegionState(
                pods.desiredReplicas(deployed.application(), region),
                replicas,
                deployed.offRegions().contains(region),
                snapshot.observed()
                        .evidence()
                        .getOrDefault(region, ReleaseEvidence.NONE)
                        .withStartFailure(startFailure(region, deployed.newest().number())));
    }

    /** A pod that has never been ready may have no node, so the release is identified by the prefix of the name. */
    private Optional<String> startFailure(RegionId region, long release) {
        return snapshot.observed().processes().failures().entrySet().stream()
                .filter(failure -> InstanceIds.isOfRelease(failure.getKey(), snapshot.cluster(), release))
                .filter(failure -> Stream.ofNullable(nodes.get(failure.getKey()))
                        .allMatch(node -> node.region().equals(region)))
                .min(Map.Entry.comparingByKey())
                .map(failure -> "instance %s is not running: %s".formatted(failure.getKey(), failure.getValue()));
    }

    private Condition replicaCondition(Instance instance) {
        if (isReady(instance.node()) && snapshot.observed().processes().isListening(instance)) {
            // This applies even if the host agent is unreachable, because the verdict of the observers takes
            // precedence.
            return Condition.READY;
        }
        boolean lost = !nodes.containsKey(instance.node())
                || snapshot.observed().processes().hasPortConflict(instance)
                || snapshot.observed().lostHosts().contains(instance.host())
                || snapshot.observed().stoppedInstances().contains(instance.node())
                // If no host can start it, the release is at fault, and moving it would only hide the reason.
                || (snapshot.observed().processes().unstartable().containsKey(instance.node())
                        && scheduler.hasWorkingHost(instance.region(), failingHosts(instance.release())));
        return lost ? Condition.LOST : Condition.UNREADY;
    }

    private boolean isReady(NodeId id) {
        Node node = nodes.get(id);
        if (node == null || node.adminState() != AdminState.ENABLED) {
            return false;
        }
        ClusterSnapshot cluster = snapshot.clusterSnapshot().orElseThrow();
        Optional<NodeHealth> health = cluster.healthOf(id);
        return node.phase(cluster.cluster().spec(), health) == NodePhase.SERVING
                && health.filter(NodeHealth::routable).isPresent();
    }

    /**
     * Health checks only show that something responds on the port. An instance that has crashed keeps its weight once
     * it is unhealthy, so that it counts as failed capacity.
     */
    private boolean mayRouteToAnotherProcess(Instance instance) {
        return !snapshot.observed().processes().isListening(instance)
                && (instance.unverified() || isRoutable(instance.node()));
    }

    private boolean isRoutable(NodeId id) {
        return snapshot.clusterSnapshot()
                .flatMap(cluster -> cluster.healthOf(id))
                .filter(NodeHealth::routable)
                .isPresent();
    }

    private boolean hasWeight(NodeId id) {
        Node node = nodes.get(id);
        return node != null && node.weight() > 0;
    }

    private void setWeight(NodeId id, int weight) {
        Node node = nodes.get(id);
        if (node != null && node.weight() != weight) {
            changedNodes.put(id, node.withWeight(weight));
        }
    }

    private void advanceInstance(Instance instance, boolean removed) {
        switch (instance.state()) {
            case RUNNING -> {
                if (removed || snapshot.observed().processes().hasPortConflict(instance)) {
                    drain(instance);
                } else if (instance.unverified()
                        && snapshot.observed().processes().isListening(instance)) {
                    changedInstances.add(instance.asVerified());
                }
            }
            case DRAINING -> {
                if (isDrained(instance)) {
                    stop(instance);
                }
            }
            case STOPPING -> {
                if (snapshot.observed().stoppedInstances().contains(instance.node())) {
                    deletedInstances.add(instance.node());
                }
            }
        }
    }

    /**
     * The drain timeout limits in-flight requests. It does not replace the confirmation of the gateways: one that is cut
     * off from the control plane still routes to this instance, and knows none of its replacements.
     */
    private boolean isDrained(Instance instance) {
        NodeId id = instance.node();
        boolean mayServe = snapshot.deployedApplication().isPresent()
                && !snapshot.observed().unroutedNodes().contains(id)
                && !waitsOnlyForLostRegion(instance)
                && isRoutable(id);
        return snapshot.observed().drainedNodes().contains(id)
                || (!mayServe && !snapshot.now().isBefore(instance.since().plus(drainTimeout())));
    }

    /**
     * The gateways of a lost region never confirm a drain, and a fix must not wait for them. The silent gateway could
     * also be another one, so this applies only if a new instance needs the capacity.
     */
    private boolean waitsOnlyForLostRegion(Instance instance) {
        return unschedulable.containsKey(instance.region())
                && snapshot.observed().unroutedByRespondingGateways().contains(instance.node())
                && snapshot.deployedApplication().orElseThrow().offRegions().stream()
                        .anyMatch(region -> !region.equals(instance.region()) && hasLostAllHosts(region));
    }

    private boolean hasLostAllHosts(RegionId region) {
        List<HostId> hosts = snapshot.hosts().stream()
                .filter(host -> host.region().equals(region))
                .map(Host::id)
                .toList();
        return !hosts.isEmpty() && snapshot.observed().lostHosts().containsAll(hosts);
    }

    private Duration drainTimeout() {
        return snapshot.clusterSnapshot()
                .map(cluster -> cluster.cluster().spec().drainTimeout())
                .orElse(Duration.ZERO);
    }

    private void drain(Instance instance) {
        changedInstances.add(instance.transitionTo(Instance.State.DRAINING, snapshot.now()));
        setAdminState(instance.node(), AdminState.DRAINING);
    }

    private void setAdminState(NodeId id, AdminState state) {
        Node node = nodes.get(id);
        if (node != null && node.adminState() != state) {
            changedNodes.put(id, changedNodes.getOrDefault(id, node).withAdminState(state));
        }
    }

    private void stop(Instance instance) {
        changedInstances.add(instance.transitionTo(Instance.State.STOPPING, snapshot.now()));
        if (nodes.containsKey(instance.node())) {
            changedNodes.remove(instance.node());
            removedNodes.add(instance.node());
        }
    }

    private static InstanceScheduler newScheduler(WorkloadSnapshot snapshot) {
        List<Host> reachableHosts = snapshot.hosts().stream()
                .filter(host -> !snapshot.observed().lostHosts().contains(host.id()))
                .toList();
        List<Instance> all = new ArrayList<>(snapshot.instances());
        all.addAll(snapshot.others());
        return new InstanceScheduler(
                reachableHosts, all, snapshot.observed().processes().occupiedPorts());
    }

    /** Returns the hosts that are at fault, and those that could not start this release. */
    private Set<HostId> failingHosts(long release) {
        Set<HostId> hosts = new HashSet<>(snapshot.observed().processes().failingHosts());
        snapshot.observed().processes().unstartable().forEach((instance, host) -> {
            if (InstanceIds.isOfRelease(instance, snapshot.cluster(), release)) {
                hosts.add(host);
            }
        });
        return hosts;
    }

    private void createInstances(
            Map<RegionId, Map<Long, Integer>> desired,
            DeployedApplication deployed,
            Function<Long, NodeId> idGenerator) {
        new TreeMap<>(desired)
                .forEach((region, counts) -> new TreeMap<>(counts).forEach((release, count) -> {
                    if (deployed.runsOnKubernetes(release)) {
                        pods.addReplicas(region, release, count);
                        return;
                    }
                    Set<HostId> failingHosts = failingHosts(release);
                    for (int i = 0; i < count; i++) {
                        Optional<Assignment> assignment = scheduler.assign(snapshot.cluster(), region, failingHosts);
                        if (assignment.isEmpty()) {
                            unschedulable.merge(region, 1, Integer::sum);
                        } else {
                            createInstance(idGenerator.apply(release), release, assignment.get());
                        }
                    }
                }));
    }

    private void createInstance(NodeId id, long release, Assignment assignment) {
        Host host = assignment.host();
        changedInstances.add(new Instance(
                id,
                snapshot.cluster(),
                release,
                host.region(),
                host.id(),
                assignment.port(),
                Instance.State.RUNNING,
                snapshot.now(),
                true,
                Revision.NONE));
        // A later decision assigns the weight, when the instance listens on its port.
        changedNodes.put(
                id,
                new Node(
                        id,
                        snapshot.cluster(),
                        host.region(),
                        host.zone(),
                        new Endpoint(host.address(), assignment.port()),
                        0,
                        FailoverTraits.DEFAULT,
                        Map.of(Node.RELEASE_LABEL, Long.toString(release)),
                        AdminState.ENABLED,
                        Optional.empty(),
                        Revision.NONE));
    }
}
