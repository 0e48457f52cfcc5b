package dev.holdfast.region.runner;

import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.routing.DisabledRegions;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.Lease;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.region.load.TrafficRates;
import dev.holdfast.region.model.deployment.Application;
import dev.holdfast.region.model.deployment.ApplicationSettings;
import dev.holdfast.region.model.deployment.Instance;
import dev.holdfast.region.model.deployment.Scale;
import dev.holdfast.region.model.evacuation.Evacuation;
import dev.holdfast.region.rollout.ObservedPods;
import dev.holdfast.region.rollout.WorkloadSnapshot;
import dev.holdfast.region.scaling.ScalingDecider;
import dev.holdfast.region.scaling.ScalingInputs;
import dev.holdfast.region.store.RegionResources;
import dev.holdfast.region.store.Workloads;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Scales instance counts with the load, for applications that enable scaling. Not thread-safe. */
final class Autoscaler {

    private static final String ACTOR = "region-service";

    private final Supplier<TrafficRates> traffic;
    private final Function<Collection<NodeId>, OptionalDouble> cpu;
    private final Function<ClusterId, Map<RegionId, Map<Long, ObservedPods>>> pods;
    private final Map<ScalingKey, ScalingDecider> deciders = new HashMap<>();

    private record ScalingKey(ClusterId application, RegionId region) {}

    /**
     * The regions whose traffic is reduced or is about to move.
     *
     * @param view the store view from which this was read
     * @param regions the regions where routing controls restrict traffic
     * @param draining the start time of each evacuation whose region still has traffic
     * @param failingBack the regions that are failing back
     */
    private record TrafficShifts(
            StateView view, DisabledRegions regions, Map<RegionId, Instant> draining, Set<RegionId> failingBack) {

        static TrafficShifts of(StateView view) {
            Map<RegionId, Instant> draining = RegionResources.evacuations(view).stream()
                    .filter(Evacuation::draining)
                    .collect(Collectors.toMap(Evacuation::region, Evacuation::startedAt));
            Set<RegionId> failingBack = RegionResources.evacuations(view).stream()
                    .filter(evacuation -> evacuation.phase() == Evacuation.Phase.FAILING_BACK)
                    .map(Evacuation::region)
                    .collect(Collectors.toSet());
            return new TrafficShifts(view, DisabledRegions.of(view.routingControls()), draining, failingBack);
        }

        boolean movesTraffic() {
            return !draining.isEmpty() || !failingBack.isEmpty();
        }

        /** Returns whether routing controls allow the region its full traffic for the application. */
        boolean receivesFullTraffic(ClusterId application, RegionId region) {
            return !regions.forCluster(application).contains(region)
                    && !regions.shares().containsKey(region);
        }

        boolean hasEvacuationStartedAfter(Instant then) {
            return draining.values().stream().anyMatch(then::isBefore);
        }

        /** Returns the requests per second that will arrive from evacuated regions, distributed by instance count. */
        double incomingRate(Application application, RegionId region, TrafficRates now) {
            return incomingFraction(application, region)
                    * draining.keySet().stream()
                            .mapToDouble(
                                    from -> now.of(application.cluster(), from).perSecond())
                            .sum();
        }

        /**
         * Returns the factor by which the load will grow, assuming that each region is sized for its current traffic.
         */
        double growthFactor(Application application, RegionId region) {
            int moving = draining.keySet().stream()
                    .mapToInt(application.settings()::nodesIn)
                    .sum();
            int own = application.settings().nodesIn(region);
            return own == 0 ? 1 : 1 + incomingFraction(application, region) * moving / own;
        }

        /** Returns the fraction of the evacuated traffic that this region receives, from 0 to 1. */
        private double incomingFraction(Application application, RegionId region) {
            if (draining.isEmpty()) {
                return 0;
            }
            Set<RegionId> remaining = application.settings().regions().keySet().stream()
                    .filter(regional ->
                            !draining.containsKey(regional) && receivesFullTraffic(application.cluster(), regional))
                    .collect(Collectors.toSet());
            Optional<RegionId> next = view.cluster(application.cluster())
                    .flatMap(cluster -> cluster.settings().balancing().regions())
                    .flatMap(preference -> preference.failoverRegion(remaining));
            if (next.isPresent()) {
                return next.get().equals(region) ? 1 : 0;
            }
            int all =
                    remaining.stream().mapToInt(application.settings()::nodesIn).sum();
            return all == 0 || !remaining.contains(region)
                    ? 0
                    : (double) application.settings().nodesIn(region) / all;
        }

        /**
         * Returns the instance count that the region needs for failback: its declared proportion of the instances that
         * currently serve elsewhere. Returns 0 if the region is not failing back.
         */
        int instancesForFailback(Application application, RegionId region) {
            if (!failingBack.contains(region)) {
                return 0;
            }
            ApplicationSettings declared = view.resource(RegionResources.APPLICATION, application.cluster())
                    .map(Application::settings)
                    .orElse(application.settings());
            List<RegionId> others = application.settings().regions().keySet().stream()
                    .filter(regional ->
                            !regional.equals(region) && receivesFullTraffic(application.cluster(), regional))
                    .toList();
            int serving =
                    others.stream().mapToInt(application.settings()::nodesIn).sum();
            int own = declared.nodesIn(region);
            int all = own + others.stream().mapToInt(declared::nodesIn).sum();
            return all == 0 ? 0 : Math.ceilDiv(serving * own, all);
        }
    }

    /**
     * Creates the autoscaler.
     *
     * @param cpu returns the mean usage of the given instances as a percentage of one CPU, if known
     * @param pods returns the observed Kubernetes state of an application
     */
    Autoscaler(
            Supplier<TrafficRates> traffic,
            Function<Collection<NodeId>, OptionalDouble> cpu,
            Function<ClusterId, Map<RegionId, Map<Long, ObservedPods>>> pods) {
        this.traffic = traffic;
        this.cpu = cpu;
        this.pods = pods;
    }

    /** Stores every instance count that must change. Propagates store exceptions. */
    void scale(WorkloadInventory workloadInventory, ClusterStateStore store, Lease held) {
        List<Application> scaled = workloadInventory.snapshots().stream()
                .flatMap(snapshot -> snapshot.deployedApplication().stream())
                .map(WorkloadSnapshot.DeployedApplication::application)
                .filter(application -> application.settings().regions().values().stream()
                        .anyMatch(regional -> regional.scaling().isPresent()))
                .toList();
        Set<ClusterId> known = scaled.stream().map(Application::cluster).collect(Collectors.toSet());
        deciders.keySet().removeIf(scalingKey -> !known.contains(scalingKey.application()));
        if (scaled.isEmpty()) {
            return;
        }
        Map<ScalingKey, Integer> kubernetesCounts = kubernetesReplicaCounts(workloadInventory);
        TrafficRates now = traffic.get();
        List<Scale> changes = store.read(view -> {
            TrafficShifts shifts = TrafficShifts.of(view);
            return scaled.stream()
                    .flatMap(application -> computeScales(view, application, now, shifts, kubernetesCounts).stream())
                    .toList();
        });
        for (Scale next : changes) {
            store.change(change -> {
                change.requireLease(held);
                change.record(JournalEntry.of(
                                EventType.INSTANCES_CHANGED,
                                ACTOR,
                                "Scaled application %s to %d instances in region %s: %s"
                                        .formatted(next.application(), next.nodes(), next.region(), next.reason()))
                        .about(next.application())
                        .with(Map.of("region", next.region().value(), "nodes", next.nodes())));
                return change.put(RegionResources.SCALE, next);
            });
        }
    }

    /** Returns the replica counts that the Kubernetes autoscaler controls. */
    private Map<ScalingKey, Integer> kubernetesReplicaCounts(WorkloadInventory workloadInventory) {
        Map<ScalingKey, Integer> counts = new HashMap<>();
        workloadInventory
                .snapshots()
                .forEach(snapshot -> snapshot.deployedApplication()
                        .ifPresent(deployedApplication -> snapshot.pods().stream()
                                .filter(deployedApplication::isAutoscaledByKubernetes)
                                .forEach(set -> Optional.ofNullable(pods.apply(set.application())
                                                .getOrDefault(set.region(), Map.of())
                                                .get(set.release()))
                                        .filter(ObservedPods::exists)
                                        .ifPresent(observed -> counts.put(
                                                new ScalingKey(set.application(), set.region()),
                                                observed.replicas())))));
        return counts;
    }

    /**
     * Records the count that the Kubernetes autoscaler chose, so that the next deployment starts with it. When a region
     * is evacuated, the other regions scale up once. They do not scale down during the evacuation or failback, which is
     * enforced through the minimum replica count of the autoscaler.
     */
    private static Optional<Scale> adoptKubernetesCount(
            Instant now,
            Application application,
            RegionId region,
            int kubernetesCount,
            Optional<Scale> before,
            TrafficShifts shifts) {
        ApplicationSettings.RegionSettings regional =
                Objects.requireNonNull(application.settings().regions().get(region));
        double growth = shifts.growthFactor(application, region);
        boolean shouldPrescale = growth > 1
                && shifts.hasEvacuationStartedAfter(before.map(Scale::since).orElse(Instant.EPOCH));
        int desired = regional.scaling()
                .orElseThrow()
                .clamp(shouldPrescale ? (int) Math.ceil(kubernetesCount * growth) : kubernetesCount);
        int next = shifts.movesTraffic() ? Math.max(desired, regional.nodes()) : desired;
        return next == regional.nodes() && !shouldPrescale
                ? Optional.empty()
                : Optional.of(new Scale(
                        application.cluster(),
                        region,
                        next,
                        now,
                        shouldPrescale
                                ? "preparing for traffic from an evacuated region"
                                : "the Kubernetes autoscaler changed the replica count",
                        before.map(Scale::version).orElse(Revision.NONE)));
    }

    private List<Scale> computeScales(
            StateView view,
            Application application,
            TrafficRates now,
            TrafficShifts shifts,
            Map<ScalingKey, Integer> kubernetesCounts) {
        ClusterId id = application.cluster();
        Map<RegionId, Scale> scales =
                Workloads.scalesOf(view, id).stream().collect(Collectors.toMap(Scale::region, Function.identity()));
        List<Instance> instances = Workloads.instancesOf(view, id);
        Optional<ClusterState.ClusterSnapshot> clusterSnapshot = view.clusterSnapshot(id);
        List<Scale> changes = new ArrayList<>();
        application
                .settings()
                .regions()
                .forEach((region, regional) -> regional.scaling().ifPresent(scaling -> {
                    Optional<Scale> scale = Optional.ofNullable(scales.get(region));
                    int needed = Math.min(shifts.instancesForFailback(application, region), scaling.max());
                    if (needed > regional.nodes()) {
                        changes.add(new Scale(
                                id,
                                region,
                                needed,
                                view.now(),
                                "preparing for failback",
                                scale.map(Scale::version).orElse(Revision.NONE)));
                        return;
                    }
                    Integer kubernetesCount = kubernetesCounts.get(new ScalingKey(id, region));
                    if (kubernetesCount != null) {
                        adoptKubernetesCount(view.now(), application, region, kubernetesCount, scale, shifts)
                                .ifPresent(changes::add);
                        return;
                    }
                    List<NodeId> running = instances.stream()
                            .filter(instance ->
                                    instance.region().equals(region) && instance.state() == Instance.State.RUNNING)
                            .map(Instance::node)
                            .toList();
                    ScalingInputs inputs = new ScalingInputs(
                            view.now(),
                            regional.nodes(),
                            (int) clusterSnapshot.stream()
                                    .flatMap(cluster -> cluster.nodes().stream().filter(cluster::couldTakeTraffic))
                                    .filter(node -> node.region().equals(region))
                                    .count(),
                            scale.map(Scale::since).orElse(Instant.EPOCH),
                            now.of(id, region).perSecond() + shifts.incomingRate(application, region, now),
                            now.coverage() == TrafficRates.Coverage.COMPLETE,
                            shifts.growthFactor(application, region),
                            now.of(id, region).meanLatency(),
                            cpu.apply(running),
                            shifts.receivesFullTraffic(id, region));
                    ScalingDecider.Decision decision = deciders.computeIfAbsent(
                                    new ScalingKey(id, region), _ -> new ScalingDecider())
                            .decide(scaling, inputs);
                    decision.reason()
                            .ifPresent(reason -> changes.add(new Scale(
                                    id,
                                    region,
                                    decision.nodes(),
                                    view.now(),
                                    reason,
                                    scale.map(Scale::version).orElse(Revision.NONE))));
                }));
        return changes;
    }
}
