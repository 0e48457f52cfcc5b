package dev.holdfast.region.runner;

import dev.holdfast.api.host.InstanceSpec;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.region.kubernetes.DesiredPods;
import dev.holdfast.region.model.deployment.Application;
import dev.holdfast.region.model.deployment.ApplicationSettings;
import dev.holdfast.region.model.deployment.Host;
import dev.holdfast.region.model.deployment.Instance;
import dev.holdfast.region.model.deployment.PodSet;
import dev.holdfast.region.model.deployment.Resources;
import dev.holdfast.region.model.evacuation.Evacuation;
import dev.holdfast.region.rollout.WorkloadSnapshot;
import dev.holdfast.region.store.RegionResources;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The state of all applications at one revision.
 *
 * @param snapshots one snapshot for each application that is deployed or still has instances
 * @param hosts the desired instances of each host
 * @param pods the desired Kubernetes pods
 */
record WorkloadInventory(
        Revision revision,
        List<WorkloadSnapshot> snapshots,
        List<HostDeployer.DesiredInstances> hosts,
        List<DesiredPods> pods) {

    private static final int MILLICORES_PER_CPU = 1000;

    WorkloadInventory {
        snapshots = List.copyOf(snapshots);
        hosts = List.copyOf(hosts);
        pods = List.copyOf(pods);
    }

    static WorkloadInventory of(StateView view) {
        List<Host> hosts = view.resources(RegionResources.HOST);
        List<Instance> instances = view.resources(RegionResources.INSTANCE);
        List<PodSet> podSets = view.resources(RegionResources.POD_SET);
        Set<ClusterId> clusters = new TreeSet<>();
        Stream.of(
                        view.resources(RegionResources.APPLICATION).stream().map(Application::cluster),
                        instances.stream().map(Instance::application),
                        podSets.stream().map(PodSet::application))
                .flatMap(Function.identity())
                .forEach(clusters::add);
        List<WorkloadSnapshot> snapshots = clusters.stream()
                .map(cluster -> WorkloadSnapshot.of(view, cluster, hosts, instances, podSets))
                .filter(snapshot -> snapshot.deployedApplication().isPresent()
                        || !snapshot.instances().isEmpty()
                        || !snapshot.pods().isEmpty())
                .toList();
        boolean movesTraffic = RegionResources.evacuations(view).stream().anyMatch(Evacuation::movesTraffic);
        return new WorkloadInventory(
                view.revision(), snapshots, desiredInstances(hosts, snapshots), desiredPods(snapshots, movesTraffic));
    }

    private static List<DesiredPods> desiredPods(List<WorkloadSnapshot> snapshots, boolean movesTraffic) {
        return snapshots.stream()
                .flatMap(snapshot -> snapshot.pods().stream()
                        .map(pods -> new DesiredPods(
                                pods,
                                snapshot.deployedApplication()
                                        .flatMap(deployedApplication ->
                                                podSpec(deployedApplication, snapshot, pods, movesTraffic)))))
                .toList();
    }

    private static Optional<DesiredPods.Spec> podSpec(
            WorkloadSnapshot.DeployedApplication deployedApplication,
            WorkloadSnapshot snapshot,
            PodSet pods,
            boolean movesTraffic) {
        return Optional.ofNullable(deployedApplication.releases().get(pods.release()))
                .flatMap(release -> snapshot.clusterSnapshot()
                        .map(clusterSnapshot -> new DesiredPods.Spec(
                                release,
                                deployedApplication.application().settings(),
                                clusterSnapshot.cluster().settings(),
                                autoscalerMinReplicas(deployedApplication, pods, movesTraffic))));
    }

    /** During an evacuation or failback, each region retains the instances that were added for it. */
    private static Optional<Integer> autoscalerMinReplicas(
            WorkloadSnapshot.DeployedApplication deployedApplication, PodSet pods, boolean movesTraffic) {
        return Optional.ofNullable(
                        deployedApplication.application().settings().regions().get(pods.region()))
                .filter(_ -> deployedApplication.isAutoscaledByKubernetes(pods))
                .flatMap(
                        regional -> regional.scaling().map(scaling -> movesTraffic ? regional.nodes() : scaling.min()));
    }

    private static List<HostDeployer.DesiredInstances> desiredInstances(
            List<Host> hosts, List<WorkloadSnapshot> snapshots) {
        List<HostDeployer.DesiredInstances> desired = new ArrayList<>();
        for (Host host : hosts) {
            Map<NodeId, InstanceSpec> run = new HashMap<>();
            Set<NodeId> stop = new HashSet<>();
            snapshots.forEach(snapshot -> snapshot.instances().stream()
                    .filter(instance -> instance.host().equals(host.id()))
                    .forEach(instance -> {
                        if (instance.state() == Instance.State.STOPPING) {
                            stop.add(instance.node());
                        } else {
                            snapshot.deployedApplication()
                                    .flatMap(deployedApplication -> instanceSpec(instance, deployedApplication))
                                    .ifPresent(spec -> run.put(instance.node(), spec));
                        }
                    }));
            desired.add(new HostDeployer.DesiredInstances(host, run, stop));
        }
        return desired;
    }

    /** Returns empty if the release no longer exists. A running instance is then left alone until it must stop. */
    private static Optional<InstanceSpec> instanceSpec(
            Instance instance, WorkloadSnapshot.DeployedApplication deployedApplication) {
        ApplicationSettings settings = deployedApplication.application().settings();
        Resources resources = settings.resourcesIn(instance.region());
        return Optional.ofNullable(deployedApplication.releases().get(instance.release()))
                .flatMap(release -> release.artifact()
                        .map(artifact -> new InstanceSpec(
                                artifact,
                                release.command(),
                                settings.environmentOf(release, instance.region()),
                                instance.port(),
                                instance.region(),
                                resources.cpu().map(cpu -> parseQuantity(cpu, MILLICORES_PER_CPU)),
                                resources.memory().map(memory -> parseQuantity(memory, 1)),
                                settings.stopTimeout())));
    }

    private static long parseQuantity(String quantity, int multiplier) {
        return Quantity.getAmountInBytes(new Quantity(quantity))
                .multiply(BigDecimal.valueOf(multiplier))
                .max(BigDecimal.ONE)
                .longValue();
    }
}
