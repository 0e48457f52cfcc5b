package dev.holdfast.region.deployment.decision;

import dev.holdfast.model.deployment.HostId;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.region.model.deployment.Application;
import dev.holdfast.region.model.deployment.ApplicationSpec;
import dev.holdfast.region.model.deployment.Deployment;
import dev.holdfast.region.model.deployment.ForcedRestart;
import dev.holdfast.region.model.deployment.Host;
import dev.holdfast.region.model.deployment.Instance;
import dev.holdfast.region.model.deployment.PodSet;
import dev.holdfast.region.model.deployment.Rollout;
import dev.holdfast.region.model.deployment.Scaling;
import dev.holdfast.region.store.RegionResources;
import dev.holdfast.region.store.Workloads;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * All inputs to a workload decision for one application.
 *
 * @param now the current time on the store clock
 * @param cluster the cluster that the application runs on
 * @param clusterSnapshot the state of that cluster; empty if it was deleted
 * @param deployedApplication the desired state; empty if the application was deleted or never deployed
 * @param instances the instances of the application
 * @param others the instances of other applications
 * @param pods the existing and desired pod sets of the application
 * @param forcedRestarts the latest restart of an unhealthy instance in each region
 * @param observed the state reported by hosts, gateways and Kubernetes
 */
public record WorkloadSnapshot(
        Instant now,
        ClusterId cluster,
        Optional<ClusterSnapshot> clusterSnapshot,
        Optional<DeployedApplication> deployedApplication,
        List<Host> hosts,
        List<Instance> instances,
        List<Instance> others,
        List<PodSet> pods,
        List<ForcedRestart> forcedRestarts,
        ObservedWorkload observed) {

    public WorkloadSnapshot {
        hosts = List.copyOf(hosts);
        instances = List.copyOf(instances);
        others = List.copyOf(others);
        pods = List.copyOf(pods);
        forcedRestarts = List.copyOf(forcedRestarts);
    }

    /**
     * An application and its latest deployment.
     *
     * @param releases the deployments that define a needed release, by number: the latest, the previous releases of its
     *     regions, and all running releases
     * @param offRegions the regions from which routing controls keep the application's traffic
     */
    public record DeployedApplication(
            Application application, Deployment newest, Map<Long, Deployment> releases, Set<RegionId> offRegions) {

        public DeployedApplication {
            releases = Map.copyOf(releases);
            offRegions = Set.copyOf(offRegions);
        }

        static DeployedApplication of(
                StateView view,
                Application application,
                Deployment newest,
                List<Instance> instances,
                List<PodSet> pods) {
            Map<Long, Deployment> releases = new HashMap<>(Map.of(newest.number(), newest));
            Workloads.releasesInUse(newest, instances, pods).stream()
                    .filter(number -> number != newest.number())
                    .forEach(number -> view.resource(RegionResources.DEPLOYMENT, application.cluster(), number)
                            .ifPresent(deployment -> releases.put(number, deployment)));
            return new DeployedApplication(
                    application.withScales(Workloads.scalesOf(view, application.cluster())),
                    newest,
                    releases,
                    Workloads.offRegions(view, application.cluster()));
        }

        boolean runsOnKubernetes(long release) {
            Deployment found = releases.get(release);
            return found != null && found.release().runsOnKubernetes();
        }

        /** Returns whether the Kubernetes autoscaler controls the replica count; never while a rollout needs two releases. */
        public boolean isAutoscaledByKubernetes(PodSet pods) {
            Rollout rollout = newest.regions().get(pods.region());
            ApplicationSpec.RegionSettings regional =
                    application.settings().regions().get(pods.region());
            return rollout != null
                    && (rollout.hasEnded()
                            || (rollout.hasAllTraffic()
                                    && !rollout.shiftsTrafficInSteps(
                                            newest.plan().strategy())))
                    && rollout.servingRelease(newest.number()).equals(Optional.of(pods.release()))
                    && regional != null
                    && regional.scaling().flatMap(Scaling::cpu).isPresent();
        }
    }

    /**
     * The state observed outside the store.
     *
     * @param lostHosts hosts that have been unreachable for too long
     * @param drainedNodes instances to which no gateway has requests in flight anymore
     * @param unroutedNodes instances to which no gateway sends new requests anymore
     * @param unroutedByRespondingGateways the same, but without the confirmation of gateways that do not respond
     * @param stoppedInstances instances that their host reports as permanently stopped
     * @param evidence the input of release analysis by region
     * @param pods the Kubernetes state by region and release; omits regions whose API is unreachable
     * @param restarts how many times the process of each instance and pod has exited unexpectedly, counted at the exit;
     *     omits those whose host or Kubernetes API is not reporting. A forced restart counts as soon as it is decided
     * @param processes the start times and ports of the processes
     */
    public record ObservedWorkload(
            Set<HostId> lostHosts,
            Set<NodeId> drainedNodes,
            Set<NodeId> unroutedNodes,
            Set<NodeId> unroutedByRespondingGateways,
            Set<NodeId> stoppedInstances,
            Map<RegionId, ReleaseEvidence> evidence,
            Map<RegionId, Map<Long, ObservedPods>> pods,
            Map<NodeId, Integer> restarts,
            ObservedProcesses processes) {

        public static final ObservedWorkload EMPTY = new ObservedWorkload(
                Set.of(), Set.of(), Set.of(), Set.of(), Set.of(), Map.of(), Map.of(), Map.of(), ObservedProcesses.NONE);

        public ObservedWorkload {
            lostHosts = Set.copyOf(lostHosts);
            drainedNodes = Set.copyOf(drainedNodes);
            unroutedNodes = Set.copyOf(unroutedNodes);
            unroutedByRespondingGateways = Set.copyOf(unroutedByRespondingGateways);
            stoppedInstances = Set.copyOf(stoppedInstances);
            evidence = Map.copyOf(evidence);
            pods = Map.copyOf(pods);
            restarts = Map.copyOf(restarts);
        }
    }

    /** Reads the snapshot of an application from {@code view}. */
    public static WorkloadSnapshot of(StateView view, ClusterId cluster, ObservedWorkload observed) {
        WorkloadSnapshot base = of(
                view,
                cluster,
                view.resources(RegionResources.HOST),
                view.resources(RegionResources.INSTANCE),
                view.resources(RegionResources.POD_SET));
        return base.withObservation(base.now(), observed);
    }

    /** Reads a snapshot without observations, given all hosts, instances and pod sets in {@code view}. */
    public static WorkloadSnapshot of(
            StateView view, ClusterId cluster, List<Host> hosts, List<Instance> instances, List<PodSet> podSets) {
        List<PodSet> pods = podSets.stream()
                .filter(each -> each.application().equals(cluster))
                .toList();
        Map<Boolean, List<Instance>> own = instances.stream()
                .collect(Collectors.partitioningBy(
                        instance -> instance.application().equals(cluster)));
        List<Instance> ownInstances = own.getOrDefault(true, List.of());
        Optional<DeployedApplication> deployed = view.resource(RegionResources.APPLICATION, cluster)
                .flatMap(application -> Workloads.latestDeployment(view, cluster)
                        .map(newest -> DeployedApplication.of(view, application, newest, ownInstances, pods)));
        return new WorkloadSnapshot(
                view.now(),
                cluster,
                view.clusterSnapshot(cluster),
                deployed,
                hosts,
                ownInstances,
                own.getOrDefault(false, List.of()),
                pods,
                Workloads.forcedRestartsOf(view, cluster),
                ObservedWorkload.EMPTY);
    }

    /** Returns the nodes of the cluster; none if it was deleted. */
    public List<Node> nodes() {
        return clusterSnapshot.map(ClusterSnapshot::nodes).orElse(List.of());
    }

    /**
     * Returns the forced restarts whose node has been unhealthy ever since, as the number of earlier restarts by node. A
     * restart that could not be delivered in time must not hit a process that has recovered.
     */
    public Map<NodeId, Integer> pendingRestarts() {
        return forcedRestarts.stream()
                .filter(restart -> clusterSnapshot
                        .flatMap(state -> state.healthOf(restart.node()))
                        .filter(health -> health.status() == HealthStatus.UNHEALTHY
                                && !health.since().isAfter(restart.at()))
                        .isPresent())
                .collect(Collectors.toMap(ForcedRestart::node, ForcedRestart::restarts));
    }

    /** Returns a copy with the cluster's state replaced by the result of {@code update}. */
    public WorkloadSnapshot mapCluster(UnaryOperator<ClusterSnapshot> update) {
        return new WorkloadSnapshot(
                now,
                cluster,
                clusterSnapshot.map(update),
                deployedApplication,
                hosts,
                instances,
                others,
                pods,
                forcedRestarts,
                observed);
    }

    /** Returns a copy with a later time and newer observations. */
    public WorkloadSnapshot withObservation(Instant later, ObservedWorkload observed) {
        return new WorkloadSnapshot(
                later,
                cluster,
                clusterSnapshot,
                deployedApplication,
                hosts,
                instances,
                others,
                pods,
                forcedRestarts,
                observed);
    }
}
