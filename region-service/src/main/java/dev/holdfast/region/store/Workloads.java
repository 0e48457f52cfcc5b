package dev.holdfast.region.store;

import static dev.holdfast.region.store.RegionResources.DEPLOYMENT;
import static dev.holdfast.region.store.RegionResources.HOST;
import static dev.holdfast.region.store.RegionResources.POD_SET;
import static dev.holdfast.region.store.RegionResources.SCALE;

import dev.holdfast.model.deployment.HostId;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.routing.DisabledRegions;
import dev.holdfast.platform.store.ResourceQuery;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.region.model.deployment.Deployment;
import dev.holdfast.region.model.deployment.ForcedRestart;
import dev.holdfast.region.model.deployment.Host;
import dev.holdfast.region.model.deployment.Instance;
import dev.holdfast.region.model.deployment.PodSet;
import dev.holdfast.region.model.deployment.Scale;
import dev.holdfast.region.model.evacuation.Evacuation;
import java.util.Collection;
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

/** Queries the resources of an application, and enforces the constraints between hosts and instances. */
public final class Workloads {

    /** The number of an application's latest deployments that are kept, whether or not they are in use. */
    public static final int RETAINED_DEPLOYMENTS = 100;

    private record HostPort(HostId host, int port) {}

    private Workloads() {}

    /** Returns up to {@code limit} deployments with a number below {@code before}, newest first. */
    public static List<Deployment> deployments(StateView view, ClusterId application, long before, int limit) {
        return view.resources(
                DEPLOYMENT, ResourceQuery.withPrefix(application).lastBefore(limit, application, Math.max(0, before)));
    }

    public static Optional<Deployment> latestDeployment(StateView view, ClusterId application) {
        return deployments(view, application, Long.MAX_VALUE, 1).stream().findFirst();
    }

    /** Stores a new deployment, and deletes those before the last {@link #RETAINED_DEPLOYMENTS} that are not in use. */
    public static Deployment addDeployment(StateChange change, Deployment started) {
        ClusterId application = started.application();
        Set<Long> inUse = releasesInUse(started, instancesOf(change, application), podSetsOf(change, application));
        long oldestRetained = started.number() - RETAINED_DEPLOYMENTS + 1;
        change.deleteResources(deployments(change, application, oldestRetained, RETAINED_DEPLOYMENTS).stream()
                .map(Deployment::number)
                .filter(number -> !inUse.contains(number))
                .map(number -> DEPLOYMENT.id(application, number))
                .toList());
        return change.put(DEPLOYMENT, started);
    }

    /** Returns the numbers of the deployments whose release is running, or to which the newest one would roll back. */
    public static Set<Long> releasesInUse(Deployment newest, List<Instance> instances, List<PodSet> pods) {
        return Stream.of(
                        newest.regions().values().stream().flatMap(rollout -> rollout.previousRelease().stream()),
                        instances.stream().map(Instance::release),
                        pods.stream().map(PodSet::release))
                .flatMap(Function.identity())
                .collect(Collectors.toSet());
    }

    /** Returns the instance counts of the application's autoscaled regions, ordered by region. */
    public static List<Scale> scalesOf(StateView view, ClusterId application) {
        return view.resources(SCALE, ResourceQuery.withPrefix(application));
    }

    /** Returns the application's latest restart of an unhealthy instance in each region that has had one. */
    public static List<ForcedRestart> forcedRestartsOf(StateView view, ClusterId application) {
        return view.resources(RegionResources.FORCED_RESTART, ResourceQuery.withPrefix(application));
    }

    /** Returns the application's instances, ordered by node ID. */
    public static List<Instance> instancesOf(StateView view, ClusterId application) {
        return view.resources(RegionResources.INSTANCE).stream()
                .filter(instance -> instance.application().equals(application))
                .toList();
    }

    /** Returns the number of instances and pods that should be running, ordered by region. Omits regions with none. */
    public static Map<RegionId, Integer> runningInstancesByRegion(StateView view, ClusterId application) {
        Map<RegionId, Integer> counts = new TreeMap<>();
        instancesOf(view, application).stream()
                .filter(instance -> instance.state() == Instance.State.RUNNING)
                .forEach(instance -> counts.merge(instance.region(), 1, Integer::sum));
        podSetsOf(view, application).stream()
                .filter(pods -> pods.replicas() > 0)
                .forEach(pods -> counts.merge(pods.region(), pods.replicas(), Integer::sum));
        return counts;
    }

    /**
     * Returns the regions from which routing controls keep the application's traffic. Includes a failed region that keeps
     * the minimum share for the sake of another cluster.
     */
    public static Set<RegionId> offRegions(StateView view, ClusterId application) {
        DisabledRegions disabled = DisabledRegions.of(view.routingControls());
        Set<RegionId> off = new HashSet<>(disabled.forCluster(application));
        disabled.shares().forEach((region, share) -> {
            if (share <= Evacuation.MINIMUM_SHARE) {
                off.add(region);
            }
        });
        return off;
    }

    /** Returns the application's pod sets, ordered by region and release. */
    public static List<PodSet> podSetsOf(StateView view, ClusterId application) {
        return view.resources(POD_SET, ResourceQuery.withPrefix(application));
    }

    /**
     * Stores the instances and returns them with their new version.
     *
     * @throws IllegalStateException if a host does not exist, or another instance uses the same port of that host
     */
    public static List<Instance> putInstances(StateChange change, List<Instance> instances) {
        if (instances.isEmpty()) {
            return List.of();
        }
        Set<HostId> hosts = change.resources(HOST).stream().map(Host::id).collect(Collectors.toSet());
        Map<HostPort, NodeId> ports = new HashMap<>();
        change.resources(RegionResources.INSTANCE)
                .forEach(stored -> ports.put(new HostPort(stored.host(), stored.port()), stored.node()));
        for (Instance instance : instances) {
            if (!hosts.contains(instance.host())) {
                throw new IllegalStateException(
                        "host " + instance.host() + " of instance " + instance.node() + " does not exist");
            }
            NodeId user = ports.computeIfAbsent(new HostPort(instance.host(), instance.port()), _ -> instance.node());
            if (!user.equals(instance.node())) {
                throw new IllegalStateException("port " + instance.port() + " of host " + instance.host()
                        + " is already used by instance " + user);
            }
        }
        return change.putResources(RegionResources.INSTANCE, instances);
    }

    /** Deletes the instances of these nodes, where they exist. */
    public static void deleteInstances(StateChange change, Collection<NodeId> nodes) {
        change.deleteResources(
                nodes.stream().map(node -> RegionResources.INSTANCE.id(node)).toList());
    }

    /**
     * Deletes the host, if it exists.
     *
     * @throws IllegalStateException if the host has instances
     */
    public static void deleteHost(StateChange change, HostId host) {
        if (change.resources(RegionResources.INSTANCE).stream()
                .anyMatch(instance -> instance.host().equals(host))) {
            throw new IllegalStateException("host " + host + " still has instances");
        }
        change.delete(HOST, host);
    }
}
