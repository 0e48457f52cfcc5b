package dev.holdfast.region.rollout;

import dev.holdfast.model.deployment.Application;
import dev.holdfast.model.deployment.ApplicationSettings;
import dev.holdfast.model.deployment.Deployment;
import dev.holdfast.model.deployment.Host;
import dev.holdfast.model.deployment.HostId;
import dev.holdfast.model.deployment.Instance;
import dev.holdfast.model.deployment.PodSet;
import dev.holdfast.model.deployment.Release;
import dev.holdfast.model.deployment.Rollout;
import dev.holdfast.model.deployment.Scaling;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.RegionId;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Every fact about one application that what happens next depends on.
 *
 * @param now by the store's clock
 * @param cluster that it runs on
 * @param members of the cluster; empty when that is gone
 * @param current what is wanted; empty when the application is gone, or was never deployed
 * @param instances of the application
 * @param others instances of other applications
 * @param pods that Kubernetes runs of the application, or shall
 * @param seen what hosts and gateways have told
 */
public record WorkloadSnapshot(
        Instant now,
        ClusterId cluster,
        Optional<ClusterState.Members> members,
        Optional<Current> current,
        List<Host> hosts,
        List<Instance> instances,
        List<Instance> others,
        List<PodSet> pods,
        Seen seen) {

    public WorkloadSnapshot {
        hosts = List.copyOf(hosts);
        instances = List.copyOf(instances);
        others = List.copyOf(others);
        pods = List.copyOf(pods);
    }

    /**
     * An application and its newest deployment.
     *
     * @param releases by number: that of the deployment, those that regions ran before it, and those of all that runs
     */
    public record Current(Application application, Deployment newest, Map<Long, Release> releases) {

        public Current {
            releases = Map.copyOf(releases);
        }

        static Current of(
                StateView view,
                Application application,
                Deployment newest,
                List<Instance> instances,
                List<PodSet> pods) {
            Map<Long, Release> releases = new HashMap<>(Map.of(newest.number(), newest.release()));
            Stream.of(
                            newest.regions().values().stream().flatMap(rollout -> rollout.before().stream()),
                            instances.stream().map(Instance::release),
                            pods.stream().map(PodSet::release))
                    .flatMap(Function.identity())
                    .distinct()
                    .filter(number -> number != newest.number())
                    .forEach(number -> view.workloads()
                            .deployment(application.cluster(), number)
                            .ifPresent(deployment -> releases.put(number, deployment.release())));
            return new Current(application, newest, releases);
        }

        boolean runsOnKubernetes(long release) {
            Release its = releases.get(release);
            return its != null && its.runsOnKubernetes();
        }

        /** Whether Kubernetes decides how many there are: not while a deployment does. */
        public boolean leavesScalingTo(PodSet pods) {
            Rollout rollout = newest.regions().get(pods.region());
            ApplicationSettings.InRegion there =
                    application.settings().regions().get(pods.region());
            return rollout != null
                    && rollout.hasEnded()
                    && rollout.runs(newest.number())
                            .filter(runs -> runs == pods.release())
                            .isPresent()
                    && there != null
                    && there.scaling().flatMap(Scaling::cpu).isPresent();
        }
    }

    /**
     * What was heard from outside of the store.
     *
     * @param lost hosts that haven't answered for long
     * @param drained instances to which no gateway leads anybody any more
     * @param ended instances that have no process any more, and get none, by their host's word
     * @param answered by release, since the present step of the region began
     * @param pods by release, as Kubernetes has them; nothing of a region whose Kubernetes doesn't answer
     */
    public record Seen(
            Set<HostId> lost,
            Set<NodeId> drained,
            Set<NodeId> ended,
            Map<RegionId, Map<Long, Answered>> answered,
            Map<RegionId, Map<Long, PodsSeen>> pods) {

        public static final Seen NOTHING = new Seen(Set.of(), Set.of(), Set.of(), Map.of(), Map.of());

        public Seen {
            lost = Set.copyOf(lost);
            drained = Set.copyOf(drained);
            ended = Set.copyOf(ended);
            answered = Map.copyOf(answered);
            pods = Map.copyOf(pods);
        }
    }

    /** The application as {@code view} has it. */
    public static WorkloadSnapshot of(StateView view, ClusterId cluster, Seen seen) {
        WorkloadSnapshot unheard = of(
                view,
                cluster,
                view.workloads().hosts(),
                view.workloads().instances(),
                view.workloads().podSets());
        return unheard.at(unheard.now(), seen);
    }

    /**
     * The same when nothing was heard yet.
     *
     * @param hosts all that {@code view} has, read once for many applications
     * @param instances likewise
     * @param podSets likewise
     */
    public static WorkloadSnapshot of(
            StateView view, ClusterId cluster, List<Host> hosts, List<Instance> instances, List<PodSet> podSets) {
        List<PodSet> pods = podSets.stream()
                .filter(each -> each.application().equals(cluster))
                .toList();
        Map<Boolean, List<Instance>> own = instances.stream()
                .collect(Collectors.partitioningBy(
                        instance -> instance.application().equals(cluster)));
        return new WorkloadSnapshot(
                view.now(),
                cluster,
                view.clusterSnapshot(cluster),
                view.workloads()
                        .application(cluster)
                        .flatMap(application -> view.workloads()
                                .newestDeployment(cluster)
                                .map(newest -> Current.of(
                                        view,
                                        application.at(view.workloads().scalesOf(cluster)),
                                        newest,
                                        own.getOrDefault(true, List.of()),
                                        pods))),
                hosts,
                own.getOrDefault(true, List.of()),
                own.getOrDefault(false, List.of()),
                pods,
                Seen.NOTHING);
    }

    /** The same some time later, when more has been heard. */
    public WorkloadSnapshot at(Instant later, Seen heard) {
        return new WorkloadSnapshot(later, cluster, members, current, hosts, instances, others, pods, heard);
    }
}
