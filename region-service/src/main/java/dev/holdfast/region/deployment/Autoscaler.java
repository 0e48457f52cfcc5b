package dev.holdfast.region.deployment;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.routing.DisabledRegions;
import dev.holdfast.model.topology.RoutedClusterSpec;
import dev.holdfast.model.traffic.RegionPreference;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.region.deployment.WorkloadInventory.Workload;
import dev.holdfast.region.deployment.decision.ObservedPods;
import dev.holdfast.region.deployment.decision.ScalingDecider;
import dev.holdfast.region.deployment.decision.ScalingInputs;
import dev.holdfast.region.deployment.decision.WorkloadSnapshot;
import dev.holdfast.region.load.TrafficRates;
import dev.holdfast.region.model.deployment.Application;
import dev.holdfast.region.model.deployment.ApplicationSpec;
import dev.holdfast.region.model.deployment.ApplicationSpec.RegionSettings;
import dev.holdfast.region.model.deployment.Instance;
import dev.holdfast.region.model.deployment.Scale;
import dev.holdfast.region.model.deployment.Scaling;
import dev.holdfast.region.model.evacuation.Evacuation;
import dev.holdfast.region.store.RegionResources;
import java.time.Instant;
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

/** Scales the instance counts of one application with the load. Not thread-safe. */
final class Autoscaler {

    private static final String ACTOR = "region-service";

    private final Supplier<TrafficRates> traffic;
    private final Function<Collection<NodeId>, OptionalDouble> cpu;

    private final Map<RegionId, ScalingDecider> deciders = new HashMap<>();

    /**
     * The regions whose traffic is reduced or is about to move.
     *
     * @param regions the regions where routing controls restrict traffic
     * @param draining the start time of each evacuation whose region still has traffic
     * @param failingBack the regions that are failing back
     */
    record TrafficShifts(DisabledRegions regions, Map<RegionId, Instant> draining, Set<RegionId> failingBack) {

        static TrafficShifts of(StateView view) {
            List<Evacuation> evacuations = RegionResources.evacuations(view);
            Map<RegionId, Instant> draining = evacuations.stream()
                    .filter(Evacuation::drainsRegion)
                    .collect(Collectors.toMap(Evacuation::region, Evacuation::startedAt));
            Set<RegionId> failingBack = evacuations.stream()
                    .filter(evacuation -> evacuation.phase() == Evacuation.Phase.FAILING_BACK)
                    .map(Evacuation::region)
                    .collect(Collectors.toSet());
            return new TrafficShifts(DisabledRegions.of(view.routingControls()), draining, failingBack);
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
        double incomingRate(
                Application application, Optional<RegionPreference> order, RegionId region, TrafficRates now) {
            return incomingFraction(application, order, region)
                    * draining.keySet().stream()
                            .mapToDouble(
                                    from -> now.of(application.cluster(), from).perSecond())
                            .sum();
        }

        /** Returns the factor by which the load will grow if each region is sized for its current traffic. */
        double growthFactor(Application application, Optional<RegionPreference> order, RegionId region) {
            int moving = draining.keySet().stream()
                    .mapToInt(application.settings()::nodeCountIn)
                    .sum();
            int own = application.settings().nodeCountIn(region);
            return own == 0 ? 1 : 1 + incomingFraction(application, order, region) * moving / own;
        }

        /** Returns the fraction of the evacuated traffic that this region receives, from 0 to 1. */
        private double incomingFraction(Application application, Optional<RegionPreference> order, RegionId region) {
            if (draining.isEmpty()) {
                return 0;
            }
            Set<RegionId> remaining = application.settings().regions().keySet().stream()
                    .filter(regional ->
                            !draining.containsKey(regional) && receivesFullTraffic(application.cluster(), regional))
                    .collect(Collectors.toSet());
            Optional<RegionId> next = order.flatMap(preference -> preference.failoverRegion(remaining));
            if (next.isPresent()) {
                return next.get().equals(region) ? 1 : 0;
            }
            int all = remaining.stream()
                    .mapToInt(application.settings()::nodeCountIn)
                    .sum();
            return all == 0 || !remaining.contains(region)
                    ? 0
                    : (double) application.settings().nodeCountIn(region) / all;
        }

        /**
         * Returns the instance count that the region needs for failback: its declared proportion of the instances that
         * currently serve elsewhere. Returns 0 if the region is not failing back.
         */
        int instancesForFailback(Application application, ApplicationSpec declared, RegionId region) {
            if (!failingBack.contains(region)) {
                return 0;
            }

            List<RegionId> others = application.settings().regions().keySet().stream()
                    .filter(regional ->
                            !regional.equals(region) && receivesFullTraffic(application.cluster(), regional))
                    .toList();
            int serving = others.stream()
                    .mapToInt(application.settings()::nodeCountIn)
                    .sum();
            int own = declared.nodeCountIn(region);
            int all = own + others.stream().mapToInt(declared::nodeCountIn).sum();
            return all == 0 ? 0 : Math.ceilDiv(serving * own, all);
        }
    }

    /** @param cpu returns the mean usage of the given instances as a percentage of one CPU, if known */
    Autoscaler(Supplier<TrafficRates> traffic, Function<Collection<NodeId>, OptionalDouble> cpu) {
        this.traffic = traffic;
        this.cpu = cpu;
    }

    /** Stores every instance count that must change. {@code pods} is the observed state by region and release. */
    void scale(
            Workload workload,
            TrafficShifts shifts,
            Map<RegionId, Map<Long, ObservedPods>> pods,
            ReconcileContext context) {
        if (workload.declared().isEmpty()) {
            deciders.clear();
            return;
        }
        Application application =
                workload.snapshot().deployedApplication().orElseThrow().application();
        Map<RegionId, Integer> kubernetesCounts = kubernetesReplicaCounts(workload.snapshot(), pods);
        application.settings().regions().forEach((region, regional) -> {
            if (regional.scaling().isPresent()) {
                computeScale(context.now(), workload, region, shifts, kubernetesCounts)
                        .ifPresent(next -> context.changeStore(change -> record(change, next)));
            }
        });
    }

    /** Dates the count on the transaction's clock, because it is compared with the start of evacuations. */
    private static Scale record(StateChange change, Scale next) {
        String message = "Scaled application %s to %d instances in region %s: %s"
                .formatted(next.application(), next.nodes(), next.region(), next.reason());
        change.record(JournalEntry.of(EventType.INSTANCES_CHANGED, ACTOR, message)
                .about(next.application())
                .with(Map.of("region", next.region().value(), "nodes", next.nodes())));
        return change.put(
                RegionResources.SCALE,
                new Scale(
                        next.application(), next.region(), next.nodes(), change.now(), next.reason(), next.version()));
    }

    /** Returns the replica counts that the Kubernetes autoscaler controls. */
    private static Map<RegionId, Integer> kubernetesReplicaCounts(
            WorkloadSnapshot snapshot, Map<RegionId, Map<Long, ObservedPods>> pods) {
        Map<RegionId, Integer> counts = new HashMap<>();
        snapshot.pods().stream()
                .filter(snapshot.deployedApplication().orElseThrow()::isAutoscaledByKubernetes)
                .forEach(set -> Optional.ofNullable(
                                pods.getOrDefault(set.region(), Map.of()).get(set.release()))
                        .filter(ObservedPods::exists)
                        .ifPresent(observed -> counts.put(set.region(), observed.replicas())));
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
            double growth,
            TrafficShifts shifts) {
        RegionSettings regional =
                Objects.requireNonNull(application.settings().regions().get(region));

        boolean shouldPrescale = growth > 1
                && shifts.hasEvacuationStartedAfter(before.map(Scale::since).orElse(Instant.EPOCH));
        int desired = regional.scaling()
                .orElseThrow()
                .clamp(shouldPrescale ? (int) Math.ceil(kubernetesCount * growth) : kubernetesCount);
        int next = shifts.movesTraffic() ? Math.max(desired, regional.nodes()) : desired;
        if (next == regional.nodes() && !shouldPrescale) {
            return Optional.empty();
        }
        String reason = shouldPrescale
                ? "preparing for traffic from an evacuated region"
                : "the Kubernetes autoscaler changed the replica count";
        Revision version = before.map(Scale::version).orElse(Revision.NONE);
        return Optional.of(new Scale(application.cluster(), region, next, now, reason, version));
    }

    private Optional<Scale> computeScale(
            Instant now,
            Workload workload,
            RegionId region,
            TrafficShifts shifts,
            Map<RegionId, Integer> kubernetesCounts) {
        WorkloadSnapshot snapshot = workload.snapshot();
        ClusterId id = snapshot.cluster();
        Application application = snapshot.deployedApplication().orElseThrow().application();
        RegionSettings regional =
                Objects.requireNonNull(application.settings().regions().get(region));
        Scaling scaling = regional.scaling().orElseThrow();
        Optional<Scale> scale = workload.scales().stream()
                .filter(each -> each.region().equals(region))
                .findAny();
        Revision version = scale.map(Scale::version).orElse(Revision.NONE);
        int needed = Math.min(
                shifts.instancesForFailback(application, workload.declared().orElseThrow(), region), scaling.max());
        if (needed > regional.nodes()) {
            return Optional.of(new Scale(id, region, needed, now, "preparing for failback", version));
        }
        Optional<RegionPreference> order = snapshot.clusterSnapshot()
                .flatMap(cluster -> cluster.cluster().spec().as(RoutedClusterSpec.class))
                .flatMap(routed -> routed.balancing().regions());
        double growth = shifts.growthFactor(application, order, region);
        Integer kubernetesCount = kubernetesCounts.get(region);
        if (kubernetesCount != null) {
            return adoptKubernetesCount(now, application, region, kubernetesCount, scale, growth, shifts);
        }
        List<NodeId> running = snapshot.instances().stream()
                .filter(instance -> instance.region().equals(region) && instance.state() == Instance.State.RUNNING)
                .map(Instance::node)
                .toList();
        TrafficRates rates = traffic.get();
        ScalingInputs inputs = new ScalingInputs(
                now,
                regional.nodes(),
                (int) snapshot.clusterSnapshot().stream()
                        .flatMap(cluster -> cluster.nodes().stream().filter(cluster::couldTakeTraffic))
                        .filter(node -> node.region().equals(region))
                        .count(),
                scale.map(Scale::since).orElse(Instant.EPOCH),
                rates.of(id, region).perSecond() + shifts.incomingRate(application, order, region, rates),
                rates.coverage() == TrafficRates.Coverage.COMPLETE,
                growth,
                rates.of(id, region).meanLatency(),
                cpu.apply(running),
                shifts.receivesFullTraffic(id, region));
        ScalingDecider.Decision decision =
                deciders.computeIfAbsent(region, _ -> new ScalingDecider()).decide(scaling, inputs);
        return decision.reason().map(reason -> new Scale(id, region, decision.nodes(), now, reason, version));
    }
}
