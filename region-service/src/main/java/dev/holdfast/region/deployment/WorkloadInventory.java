package dev.holdfast.region.deployment;

import dev.holdfast.api.host.InstanceSpec;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.region.deployment.Autoscaler.TrafficShifts;
import dev.holdfast.region.deployment.HostDeployer.DesiredInstances;
import dev.holdfast.region.deployment.decision.WorkloadSnapshot;
import dev.holdfast.region.deployment.decision.WorkloadSnapshot.DeployedApplication;
import dev.holdfast.region.deployment.kubernetes.DesiredPods;
import dev.holdfast.region.model.deployment.Application;
import dev.holdfast.region.model.deployment.ApplicationSpec;
import dev.holdfast.region.model.deployment.Deployment;
import dev.holdfast.region.model.deployment.Host;
import dev.holdfast.region.model.deployment.Instance;
import dev.holdfast.region.model.deployment.InstanceSettings;
import dev.holdfast.region.model.deployment.PodSet;
import dev.holdfast.region.model.deployment.Scale;
import dev.holdfast.region.store.RegionResources;
import dev.holdfast.region.store.Workloads;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state of all applications at one revision.
 *
 * @param workloads each application that is deployed or still has instances, unless it is paused
 * @param failures the applications that could not be loaded; their instances and pods are left as they are
 * @param hosts the desired instances of each host
 * @param pods the desired Kubernetes pods
 */
record WorkloadInventory(
        Revision revision,
        Map<ClusterId, Workload> workloads,
        Map<ClusterId, RuntimeException> failures,
        TrafficShifts shifts,
        List<DesiredInstances> hosts,
        List<DesiredPods> pods) {

    private static final int MILLICORES_PER_CPU = 1000;

    WorkloadInventory {
        workloads = Map.copyOf(workloads);
        failures = Map.copyOf(failures);
        hosts = List.copyOf(hosts);
        pods = List.copyOf(pods);
    }

    /**
     * One application.
     *
     * @param declared its settings before scaling; empty unless it is deployed with scaling enabled
     * @param scales its stored instance counts
     */
    record Workload(WorkloadSnapshot snapshot, Optional<ApplicationSpec> declared, List<Scale> scales) {

        static Workload of(StateView view, WorkloadSnapshot snapshot) {
            Optional<ApplicationSpec> declared = snapshot.deployedApplication()
                    .filter(deployed -> deployed.application().settings().regions().values().stream()
                            .anyMatch(regional -> regional.scaling().isPresent()))
                    .flatMap(_ -> view.resource(RegionResources.APPLICATION, snapshot.cluster()))
                    .map(Application::settings);
            return new Workload(
                    snapshot,
                    declared,
                    declared.isPresent() ? Workloads.scalesOf(view, snapshot.cluster()) : List.of());
        }
    }

    /** Returns the applications that are declared or still have instances or pods. */
    static Set<ClusterId> applicationIds(StateView view) {
        return applicationIds(view, view.resources(RegionResources.INSTANCE), view.resources(RegionResources.POD_SET));
    }

    private static Set<ClusterId> applicationIds(StateView view, List<Instance> instances, List<PodSet> podSets) {
        return Stream.of(
                        view.resources(RegionResources.APPLICATION).stream().map(Application::cluster),
                        instances.stream().map(Instance::application),
                        podSets.stream().map(PodSet::application))
                .flatMap(Function.identity())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    static WorkloadInventory of(StateView view) {
        List<Host> hosts = view.resources(RegionResources.HOST);
        List<Instance> instances = view.resources(RegionResources.INSTANCE);
        List<PodSet> podSets = view.resources(RegionResources.POD_SET);
        Map<ClusterId, Workload> workloads = new TreeMap<>();
        Map<ClusterId, RuntimeException> failures = new HashMap<>();
        Map<NodeId, InstanceSpec> specs = new HashMap<>();
        Set<ClusterId> paused = new HashSet<>();
        for (ClusterId id : applicationIds(view, instances, podSets)) {
            try {
                WorkloadSnapshot snapshot = WorkloadSnapshot.of(view, id, hosts, instances, podSets);
                if (snapshot.deployedApplication()
                        .flatMap(deployed -> deployed.application().paused())
                        .isPresent()) {
                    paused.add(id);
                    continue;
                }
                snapshot.deployedApplication()
                        .ifPresent(deployed -> snapshot.instances()
                                .forEach(instance -> instanceSpec(instance, deployed)
                                        .ifPresent(spec -> specs.put(instance.node(), spec))));
                if (snapshot.deployedApplication().isPresent()
                        || !snapshot.instances().isEmpty()
                        || !snapshot.pods().isEmpty()) {
                    workloads.put(id, Workload.of(view, snapshot));
                }
            } catch (RuntimeException e) {
                // If the store itself has failed, the next query throws too.
                failures.put(id, e);
            }
        }
        TrafficShifts shifts = TrafficShifts.of(view);
        List<WorkloadSnapshot> snapshots =
                workloads.values().stream().map(Workload::snapshot).toList();
        return new WorkloadInventory(
                view.revision(),
                workloads,
                failures,
                shifts,
                desiredInstances(
                        hosts,
                        instances.stream()
                                .filter(instance -> !paused.contains(instance.application()))
                                .toList(),
                        specs),
                desiredPods(snapshots, shifts.movesTraffic()));
    }

    private static List<DesiredPods> desiredPods(List<WorkloadSnapshot> snapshots, boolean movesTraffic) {
        return snapshots.stream()
                .flatMap(snapshot -> snapshot.pods().stream()
                        .map(pods -> new DesiredPods(
                                pods,
                                snapshot.deployedApplication()
                                        .flatMap(deployed -> podSpec(deployed, snapshot, pods, movesTraffic)))))
                .toList();
    }

    private static Optional<DesiredPods.Spec> podSpec(
            DeployedApplication deployed, WorkloadSnapshot snapshot, PodSet pods, boolean movesTraffic) {
        return Optional.ofNullable(deployed.releases().get(pods.release()))
                .flatMap(deployment -> snapshot.clusterSnapshot()
                        .map(cluster -> new DesiredPods.Spec(
                                deployment.release(),
                                deployment.instanceSettingsIn(pods.region()),
                                deployed.application().settings(),
                                cluster.cluster().spec(),
                                autoscalerMinReplicas(deployed, pods, movesTraffic))));
    }

    /** During an evacuation or failback, each region retains the instances that were added for it. */
    private static Optional<Integer> autoscalerMinReplicas(
            DeployedApplication deployed, PodSet pods, boolean movesTraffic) {
        if (!deployed.isAutoscaledByKubernetes(pods)) {
            return Optional.empty();
        }
        return Optional.ofNullable(deployed.application().settings().regions().get(pods.region()))
                .flatMap(
                        regional -> regional.scaling().map(scaling -> movesTraffic ? regional.nodes() : scaling.min()));
    }

    private static List<DesiredInstances> desiredInstances(
            List<Host> hosts, List<Instance> instances, Map<NodeId, InstanceSpec> specs) {
        List<DesiredInstances> desired = new ArrayList<>();
        for (Host host : hosts) {
            Map<NodeId, InstanceSpec> run = new HashMap<>();
            Set<NodeId> stop = new HashSet<>();
            instances.stream()
                    .filter(instance -> instance.host().equals(host.id()))
                    .forEach(instance -> {
                        if (instance.state() == Instance.State.STOPPING) {
                            stop.add(instance.node());
                        } else if (specs.containsKey(instance.node())) {
                            run.put(instance.node(), specs.get(instance.node()));
                        }
                    });
            desired.add(new DesiredInstances(host, run, stop));
        }
        return desired;
    }

    /** Returns empty if the release no longer exists. A running instance is then left alone until it must stop. */
    private static Optional<InstanceSpec> instanceSpec(Instance instance, DeployedApplication deployed) {
        Deployment deployment = deployed.releases().get(instance.release());
        if (deployment == null) {
            return Optional.empty();
        }
        InstanceSettings settings = deployment.instanceSettingsIn(instance.region());
        return deployment
                .release()
                .artifact()
                .map(artifact -> new InstanceSpec(
                        artifact,
                        deployment.release().command(),
                        settings.environment(),
                        instance.port(),
                        instance.region(),
                        settings.resources().cpu().map(cpu -> parseQuantity(cpu, MILLICORES_PER_CPU)),
                        settings.resources().memory().map(memory -> parseQuantity(memory, 1)),
                        deployed.application().settings().stopTimeout()));
    }

    private static long parseQuantity(String quantity, int multiplier) {
        return Quantity.getAmountInBytes(new Quantity(quantity))
                .multiply(BigDecimal.valueOf(multiplier))
                .max(BigDecimal.ONE)
                .longValue();
    }
}
