package dev.holdfast.region.runner;

import dev.holdfast.model.deployment.Application;
import dev.holdfast.model.deployment.ApplicationSettings;
import dev.holdfast.model.deployment.Instance;
import dev.holdfast.model.deployment.Scale;
import dev.holdfast.model.evacuation.Evacuation;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.routing.RegionsOff;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.Lease;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.region.load.Traffic;
import dev.holdfast.region.rollout.PodsSeen;
import dev.holdfast.region.rollout.WorkloadSnapshot;
import dev.holdfast.region.scaling.ScalingDecider;
import dev.holdfast.region.scaling.ScalingSituation;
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

/** Has the number of instances follow the load, where applications want that. Used by one thread. */
final class Scaler {

    private static final String ACTOR = "region-service";

    private final Supplier<Traffic> traffic;
    private final Function<Collection<NodeId>, OptionalDouble> cpu;
    private final Function<ClusterId, Map<RegionId, Map<Long, PodsSeen>>> pods;
    private final Map<Place, ScalingDecider> deciders = new HashMap<>();

    private record Place(ClusterId application, RegionId region) {}

    /**
     * Regions that have not all their traffic, or are about to lose it.
     *
     * @param view by which that is so
     * @param off where routing controls keep traffic away
     * @param leaving since when each region is evacuated that still has traffic
     * @param returning regions whose traffic comes back
     */
    private record Unsettled(StateView view, RegionsOff off, Map<RegionId, Instant> leaving, Set<RegionId> returning) {

        static Unsettled of(StateView view) {
            Map<RegionId, Instant> leaving = view.evacuations().stream()
                    .filter(Evacuation::leaves)
                    .collect(Collectors.toMap(Evacuation::region, Evacuation::startedAt));
            Set<RegionId> returning = view.evacuations().stream()
                    .filter(evacuation -> evacuation.phase() == Evacuation.Phase.RETURNING)
                    .map(Evacuation::region)
                    .collect(Collectors.toSet());
            return new Unsettled(view, RegionsOff.of(view.routingControls()), leaving, returning);
        }

        boolean movesTraffic() {
            return !leaving.isEmpty() || !returning.isEmpty();
        }

        /** Whether the region is meant to have all its traffic of the application. */
        boolean receives(ClusterId application, RegionId region) {
            return !off.forCluster(application).contains(region)
                    && !off.shares().containsKey(region);
        }

        boolean isBegunAfter(Instant then) {
            return leaving.values().stream().anyMatch(then::isBefore);
        }

        /** Requests a second that come from regions that are evacuated, spread over the others by their instances. */
        double incoming(Application application, RegionId region, Traffic now) {
            return part(application, region)
                    * leaving.keySet().stream()
                            .mapToDouble(
                                    from -> now.of(application.cluster(), from).perSecond())
                            .sum();
        }

        /** Times as much work as now: each region has as many instances as its traffic needs. */
        double growth(Application application, RegionId region) {
            int moving = leaving.keySet().stream()
                    .mapToInt(application.settings()::nodesIn)
                    .sum();
            int own = application.settings().nodesIn(region);
            return own == 0 ? 1 : 1 + part(application, region) * moving / own;
        }

        /** Of what leaves other regions, as much as comes to this one, from 0 to 1. */
        private double part(Application application, RegionId region) {
            if (leaving.isEmpty()) {
                return 0;
            }
            Set<RegionId> staying = application.settings().regions().keySet().stream()
                    .filter(there -> !leaving.containsKey(there) && receives(application.cluster(), there))
                    .collect(Collectors.toSet());
            Optional<RegionId> next = view.cluster(application.cluster())
                    .flatMap(cluster -> cluster.settings().balancing().regions())
                    .flatMap(preference -> preference.next(staying));
            if (next.isPresent()) {
                return next.get().equals(region) ? 1 : 0;
            }
            int all = staying.stream().mapToInt(application.settings()::nodesIn).sum();
            return all == 0 || !staying.contains(region)
                    ? 0
                    : (double) application.settings().nodesIn(region) / all;
        }

        /**
         * Instances that the region needs for the traffic that comes back to it: of those that serve instead, the part that is declared for
         * it. 0 when none comes back.
         */
        int needed(Application application, RegionId region) {
            if (!returning.contains(region)) {
                return 0;
            }
            ApplicationSettings declared = view.workloads()
                    .application(application.cluster())
                    .map(Application::settings)
                    .orElse(application.settings());
            List<RegionId> others = application.settings().regions().keySet().stream()
                    .filter(there -> !there.equals(region) && receives(application.cluster(), there))
                    .toList();
            int serving =
                    others.stream().mapToInt(application.settings()::nodesIn).sum();
            int own = declared.nodesIn(region);
            int all = own + others.stream().mapToInt(declared::nodesIn).sum();
            return all == 0 ? 0 : Math.ceilDiv(serving * own, all);
        }
    }

    /**
     * @param cpu percent of a processor that these instances use on average, as far as anybody knows
     * @param pods what Kubernetes says of an application
     */
    Scaler(
            Supplier<Traffic> traffic,
            Function<Collection<NodeId>, OptionalDouble> cpu,
            Function<ClusterId, Map<RegionId, Map<Long, PodsSeen>>> pods) {
        this.traffic = traffic;
        this.cpu = cpu;
        this.pods = pods;
    }

    /** Changes the numbers that have to be others now. Throws as the store does. */
    void scale(Workloads workloads, ClusterStateStore store, Lease held) {
        List<Application> scaled = workloads.snapshots().stream()
                .flatMap(snapshot -> snapshot.current().stream())
                .map(WorkloadSnapshot.Current::application)
                .filter(application -> application.settings().regions().values().stream()
                        .anyMatch(there -> there.scaling().isPresent()))
                .toList();
        Set<ClusterId> known = scaled.stream().map(Application::cluster).collect(Collectors.toSet());
        deciders.keySet().removeIf(place -> !known.contains(place.application()));
        if (scaled.isEmpty()) {
            return;
        }
        Map<Place, Integer> byKubernetes = byKubernetes(workloads);
        Traffic now = traffic.get();
        List<Scale> changes = store.read(view -> {
            Unsettled unsettled = Unsettled.of(view);
            return scaled.stream()
                    .flatMap(application -> changes(view, application, now, unsettled, byKubernetes).stream())
                    .toList();
        });
        for (Scale next : changes) {
            store.change(change -> {
                change.requireLease(held);
                change.record(JournalEntry.of(
                                EventType.INSTANCES_CHANGED,
                                ACTOR,
                                "%s gets %d instances in %s: %s"
                                        .formatted(next.application(), next.nodes(), next.region(), next.reason()))
                        .about(next.application())
                        .with(Map.of("region", next.region().value(), "nodes", next.nodes())));
                return change.workloads().put(next);
            });
        }
    }

    /** How many there are where Kubernetes decides on that. */
    private Map<Place, Integer> byKubernetes(Workloads workloads) {
        Map<Place, Integer> counts = new HashMap<>();
        workloads
                .snapshots()
                .forEach(snapshot -> snapshot.current()
                        .ifPresent(current -> snapshot.pods().stream()
                                .filter(current::leavesScalingTo)
                                .forEach(set -> Optional.ofNullable(pods.apply(set.application())
                                                .getOrDefault(set.region(), Map.of())
                                                .get(set.release()))
                                        .filter(PodsSeen::exists)
                                        .ifPresent(seen -> counts.put(
                                                new Place(set.application(), set.region()), seen.replicas())))));
        return counts;
    }

    /**
     * As many as Kubernetes has found to be needed: the next deployment begins with them. While a region is evacuated the others get more
     * once, and none is taken away, nor while its traffic comes back; Kubernetes is told so by the least number that it may choose.
     */
    private static Optional<Scale> adopted(
            Instant now,
            Application application,
            RegionId region,
            int decided,
            Optional<Scale> before,
            Unsettled unsettled) {
        ApplicationSettings.InRegion there =
                Objects.requireNonNull(application.settings().regions().get(region));
        double growth = unsettled.growth(application, region);
        boolean prepares =
                growth > 1 && unsettled.isBegunAfter(before.map(Scale::since).orElse(Instant.EPOCH));
        int wanted = there.scaling().orElseThrow().bounded(prepares ? (int) Math.ceil(decided * growth) : decided);
        int next = unsettled.movesTraffic() ? Math.max(wanted, there.nodes()) : wanted;
        return next == there.nodes() && !prepares
                ? Optional.empty()
                : Optional.of(new Scale(
                        application.cluster(),
                        region,
                        next,
                        now,
                        prepares
                                ? "the traffic of another region is about to come"
                                : "Kubernetes has them follow the load",
                        before.map(Scale::version).orElse(Revision.NONE)));
    }

    private List<Scale> changes(
            StateView view,
            Application application,
            Traffic now,
            Unsettled unsettled,
            Map<Place, Integer> byKubernetes) {
        ClusterId id = application.cluster();
        Map<RegionId, Scale> scales =
                view.workloads().scalesOf(id).stream().collect(Collectors.toMap(Scale::region, Function.identity()));
        List<Instance> instances = view.workloads().instancesOf(id);
        Optional<ClusterState.Members> members = view.clusterSnapshot(id);
        List<Scale> changes = new ArrayList<>();
        application
                .settings()
                .regions()
                .forEach((region, there) -> there.scaling().ifPresent(scaling -> {
                    Optional<Scale> scale = Optional.ofNullable(scales.get(region));
                    int needed = Math.min(unsettled.needed(application, region), scaling.max());
                    if (needed > there.nodes()) {
                        changes.add(new Scale(
                                id,
                                region,
                                needed,
                                view.now(),
                                "its traffic is about to come back",
                                scale.map(Scale::version).orElse(Revision.NONE)));
                        return;
                    }
                    Integer decided = byKubernetes.get(new Place(id, region));
                    if (decided != null) {
                        adopted(view.now(), application, region, decided, scale, unsettled)
                                .ifPresent(changes::add);
                        return;
                    }
                    List<NodeId> running = instances.stream()
                            .filter(instance ->
                                    instance.region().equals(region) && instance.state() == Instance.State.RUNNING)
                            .map(Instance::node)
                            .toList();
                    ScalingSituation situation = new ScalingSituation(
                            view.now(),
                            there.nodes(),
                            (int) members.stream()
                                    .flatMap(cluster -> cluster.nodes().stream().filter(cluster::couldTakeTraffic))
                                    .filter(node -> node.region().equals(region))
                                    .count(),
                            scale.map(Scale::since).orElse(Instant.EPOCH),
                            now.of(id, region).perSecond() + unsettled.incoming(application, region, now),
                            now.told() == Traffic.Told.ALL,
                            unsettled.growth(application, region),
                            now.of(id, region).latency(),
                            cpu.apply(running),
                            unsettled.receives(id, region));
                    ScalingDecider.Decision decision = deciders.computeIfAbsent(
                                    new Place(id, region), _ -> new ScalingDecider())
                            .decide(scaling, situation);
                    decision.reason()
                            .ifPresent(why -> changes.add(new Scale(
                                    id,
                                    region,
                                    decision.nodes(),
                                    view.now(),
                                    why,
                                    scale.map(Scale::version).orElse(Revision.NONE))));
                }));
        return changes;
    }
}
