package dev.holdfast.region.runner;

import dev.holdfast.api.host.InstanceOrder;
import dev.holdfast.model.deployment.Application;
import dev.holdfast.model.deployment.ApplicationSettings;
import dev.holdfast.model.deployment.Host;
import dev.holdfast.model.deployment.Instance;
import dev.holdfast.model.deployment.PodSet;
import dev.holdfast.model.deployment.Resources;
import dev.holdfast.model.evacuation.Evacuation;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.region.kubernetes.PodWork;
import dev.holdfast.region.rollout.WorkloadSnapshot;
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
 * All applications at one revision.
 *
 * @param snapshots one for each application that was deployed or still has instances
 * @param hosts what each is to run
 * @param pods what Kubernetes is to run
 */
record Workloads(Revision revision, List<WorkloadSnapshot> snapshots, List<HostDesk.Work> hosts, List<PodWork> pods) {

    private static final int THOUSANDTHS = 1000;

    Workloads {
        snapshots = List.copyOf(snapshots);
        hosts = List.copyOf(hosts);
        pods = List.copyOf(pods);
    }

    static Workloads of(StateView view) {
        List<Host> hosts = view.workloads().hosts();
        List<Instance> instances = view.workloads().instances();
        List<PodSet> podSets = view.workloads().podSets();
        Set<ClusterId> clusters = new TreeSet<>();
        Stream.of(
                        view.workloads().applications().stream().map(Application::cluster),
                        instances.stream().map(Instance::application),
                        podSets.stream().map(PodSet::application))
                .flatMap(Function.identity())
                .forEach(clusters::add);
        List<WorkloadSnapshot> snapshots = clusters.stream()
                .map(cluster -> WorkloadSnapshot.of(view, cluster, hosts, instances, podSets))
                .filter(snapshot -> snapshot.current().isPresent()
                        || !snapshot.instances().isEmpty()
                        || !snapshot.pods().isEmpty())
                .toList();
        boolean movesTraffic = view.evacuations().stream().anyMatch(Evacuation::movesTraffic);
        return new Workloads(view.revision(), snapshots, work(hosts, snapshots), podWork(snapshots, movesTraffic));
    }

    private static List<PodWork> podWork(List<WorkloadSnapshot> snapshots, boolean movesTraffic) {
        return snapshots.stream()
                .flatMap(snapshot -> snapshot.pods().stream()
                        .map(pods -> new PodWork(
                                pods,
                                snapshot.current().flatMap(current -> source(current, snapshot, pods, movesTraffic)))))
                .toList();
    }

    private static Optional<PodWork.Source> source(
            WorkloadSnapshot.Current current, WorkloadSnapshot snapshot, PodSet pods, boolean movesTraffic) {
        return Optional.ofNullable(current.releases().get(pods.release()))
                .flatMap(release -> snapshot.members()
                        .map(members -> new PodWork.Source(
                                release,
                                current.application().settings(),
                                members.cluster().settings(),
                                fewest(current, pods, movesTraffic))));
    }

    /** While traffic leaves a region or comes back, each keeps what was made for it. */
    private static Optional<Integer> fewest(WorkloadSnapshot.Current current, PodSet pods, boolean movesTraffic) {
        return Optional.ofNullable(current.application().settings().regions().get(pods.region()))
                .filter(_ -> current.leavesScalingTo(pods))
                .flatMap(there -> there.scaling().map(scaling -> movesTraffic ? there.nodes() : scaling.min()));
    }

    private static List<HostDesk.Work> work(List<Host> hosts, List<WorkloadSnapshot> snapshots) {
        List<HostDesk.Work> work = new ArrayList<>();
        for (Host host : hosts) {
            Map<NodeId, InstanceOrder> run = new HashMap<>();
            Set<NodeId> end = new HashSet<>();
            snapshots.forEach(snapshot -> snapshot.instances().stream()
                    .filter(instance -> instance.host().equals(host.id()))
                    .forEach(instance -> {
                        if (instance.state() == Instance.State.STOPPING) {
                            end.add(instance.node());
                        } else {
                            snapshot.current()
                                    .flatMap(current -> order(instance, current))
                                    .ifPresent(order -> run.put(instance.node(), order));
                        }
                    }));
            work.add(new HostDesk.Work(host, run, end));
        }
        return work;
    }

    /** Empty when the release is gone: what runs is left to run until it is to end. */
    private static Optional<InstanceOrder> order(Instance instance, WorkloadSnapshot.Current current) {
        ApplicationSettings settings = current.application().settings();
        Resources resources = settings.resourcesIn(instance.region());
        return Optional.ofNullable(current.releases().get(instance.release()))
                .flatMap(release -> release.artifact()
                        .map(artifact -> new InstanceOrder(
                                artifact,
                                release.command(),
                                settings.environmentOf(release, instance.region()),
                                instance.port(),
                                instance.region(),
                                resources.cpu().map(cpu -> amount(cpu, THOUSANDTHS)),
                                resources.memory().map(memory -> amount(memory, 1)),
                                settings.stopTimeout())));
    }

    private static long amount(String quantity, int parts) {
        return Quantity.getAmountInBytes(new Quantity(quantity))
                .multiply(BigDecimal.valueOf(parts))
                .max(BigDecimal.ONE)
                .longValue();
    }
}
