package dev.holdfast.region.deployment;

import static dev.holdfast.model.StoreFixtures.cluster;
import static dev.holdfast.model.StoreFixtures.disabledControl;
import static dev.holdfast.model.StoreFixtures.entry;
import static dev.holdfast.model.StoreFixtures.region;
import static dev.holdfast.region.store.RegionFixtures.evacuation;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.traffic.Balancing;
import dev.holdfast.model.traffic.RegionPolicy;
import dev.holdfast.model.traffic.RegionPreference;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.Reconciler;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import dev.holdfast.region.SettableClock;
import dev.holdfast.region.deployment.decision.ObservedPods;
import dev.holdfast.region.load.TrafficRates;
import dev.holdfast.region.model.deployment.Application;
import dev.holdfast.region.model.deployment.ApplicationSpec;
import dev.holdfast.region.model.deployment.Container;
import dev.holdfast.region.model.deployment.Deployment;
import dev.holdfast.region.model.deployment.DeploymentState;
import dev.holdfast.region.model.deployment.PodSet;
import dev.holdfast.region.model.deployment.Release;
import dev.holdfast.region.model.deployment.Resources;
import dev.holdfast.region.model.deployment.Rollout;
import dev.holdfast.region.model.deployment.RolloutPlan;
import dev.holdfast.region.model.deployment.Scale;
import dev.holdfast.region.model.deployment.Scaling;
import dev.holdfast.region.model.evacuation.Evacuation;
import dev.holdfast.region.store.RegionResources;
import dev.holdfast.region.store.Workloads;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Covers scaling by the Kubernetes autoscaler. {@link WorkloadReconcilerTest} covers scaling by Holdfast. */
class AutoscalerTest {

    private static final ClusterId SHOP = new ClusterId("shop");
    private static final RegionId EU = new RegionId("eu");
    private static final RegionId US = new RegionId("us");
    private static final Scaling SCALING =
            new Scaling(2, 10, Optional.empty(), Optional.empty(), Optional.of(50), Duration.ofMinutes(5));

    private final SettableClock clock = new SettableClock();
    private final InMemoryClusterStateStore store = new InMemoryClusterStateStore(clock);
    private final Map<RegionId, Integer> running = new HashMap<>(Map.of(EU, 3, US, 3));
    private final Autoscaler autoscaler = new Autoscaler(() -> TrafficRates.NONE, _ -> OptionalDouble.empty());

    private final Controller<ClusterId> controller = new ReconcilerRuntime(
                    store, store, "me", () -> 0, new SimpleMeterRegistry())
            .newController(new Reconciler<ClusterId>() {
                @Override
                public ControllerOptions options() {
                    return new ControllerOptions("scaling", 1);
                }

                @Override
                public Set<ClusterId> keys() {
                    return Set.of(SHOP);
                }

                @Override
                public Optional<String> leaseName(ClusterId key) {
                    return Optional.empty();
                }

                @Override
                public Duration reconcile(ClusterId key, ReconcileContext context) {
                    WorkloadInventory inventory = store.read(WorkloadInventory::of);
                    autoscaler.scale(
                            Objects.requireNonNull(inventory.workloads().get(key)),
                            inventory.shifts(),
                            observedPods(),
                            context);
                    return Duration.ZERO;
                }
            });

    private Map<RegionId, Map<Long, ObservedPods>> observedPods() {
        Map<RegionId, Map<Long, ObservedPods>> observed = new HashMap<>();
        running.forEach((region, count) -> observed.put(region, Map.of(1L, new ObservedPods(true, count, Set.of()))));
        return observed;
    }

    @BeforeEach
    void deployed() {
        ApplicationSpec.RegionSettings regional =
                new ApplicationSpec.RegionSettings(3, Map.of(), Optional.of(SCALING), Resources.NONE);
        Container container =
                new Container("shop:1", List.of(), 8080, Optional.empty(), Optional.empty(), Optional.empty());
        store.change(change -> {
            change.record(entry(EventType.APPLICATION_DECLARED));
            change.put(region("eu", "a"));
            change.put(region("us", "a"));
            change.put(cluster("shop"));
            change.put(
                    RegionResources.APPLICATION,
                    new Application(
                            SHOP,
                            new ApplicationSpec(
                                    Map.of(EU, regional, US, regional), RolloutPlan.DEFAULT, Duration.ofSeconds(5)),
                            Revision.NONE));
            Rollout done =
                    Rollout.waiting(Optional.empty(), change.now()).transitionTo(Rollout.Phase.DONE, change.now());
            List.of(EU, US)
                    .forEach(region -> change.put(
                            RegionResources.POD_SET, new PodSet(SHOP, region, 1, 3, Set.of(), Revision.NONE)));
            return change.put(
                    RegionResources.DEPLOYMENT,
                    new Deployment(
                            SHOP,
                            1,
                            new Release("1", Optional.empty(), List.of(), Map.of(), Optional.of(container)),
                            Map.of(),
                            RolloutPlan.DEFAULT,
                            DeploymentState.SUCCEEDED,
                            Map.of(EU, done, US, done),
                            "me",
                            change.now(),
                            Optional.of(change.now()),
                            Optional.empty(),
                            Revision.NONE));
        });
    }

    private int reconcileAndGetCount(RegionId region) {
        clock.advance(Duration.ofSeconds(1));
        controller.runOnce();
        return store.<List<Scale>>read(view -> Workloads.scalesOf(view, SHOP)).stream()
                .filter(scale -> scale.region().equals(region))
                .mapToInt(Scale::nodes)
                .findFirst()
                .orElse(3);
    }

    @Test
    void prescalesOnceForEvacuationAndHoldsUntilTrafficHasMoved() {
        Evacuation draining = store.change(change -> {
            change.record(entry(EventType.EVACUATION_STARTED));
            return change.put(RegionResources.EVACUATION, evacuation("us", 1));
        });
        assertThat(reconcileAndGetCount(EU)).isEqualTo(6);
        assertThat(reconcileAndGetCount(EU))
                .as("before Kubernetes has created the pods")
                .isEqualTo(6);
        running.put(EU, 6);
        assertThat(reconcileAndGetCount(EU)).isEqualTo(6);

        store.change(change -> {
            change.record(entry(EventType.EVACUATION_CHANGED));
            return change.put(
                    RegionResources.EVACUATION, draining.transitionTo(Evacuation.Phase.EVACUATED, "", change.now()));
        });
        running.put(EU, 5);
        assertThat(reconcileAndGetCount(EU)).isEqualTo(5);
    }

    @Test
    void prescalesBeforeFailback() {
        Evacuation evacuated = store.change(change -> {
            change.record(entry(EventType.EVACUATION_STARTED).about(US));
            change.put(disabledControl("us"));
            return change.put(
                    RegionResources.EVACUATION,
                    evacuation("us", 1).transitionTo(Evacuation.Phase.EVACUATED, "", change.now()));
        });
        running.putAll(Map.of(EU, 8, US, 2));
        assertThat(reconcileAndGetCount(US)).isEqualTo(2);

        store.change(change -> {
            change.record(entry(EventType.EVACUATION_CHANGED));
            return change.put(
                    RegionResources.EVACUATION,
                    evacuated.transitionTo(Evacuation.Phase.FAILING_BACK, "", change.now()));
        });
        assertThat(reconcileAndGetCount(US)).isEqualTo(4);
        assertThat(reconcileAndGetCount(US))
                .as("before Kubernetes has created the pods")
                .isEqualTo(4);
    }

    @Test
    void prescalesNextPriorityRegionForAllEvacuatedTraffic() {
        store.change(change -> {
            change.record(entry(EventType.CLUSTER_DECLARED));
            RegionId ap = change.put(region("ap", "a")).id();
            Application shop =
                    change.resource(RegionResources.APPLICATION, SHOP).orElseThrow();
            Map<RegionId, ApplicationSpec.RegionSettings> regions =
                    new HashMap<>(shop.settings().regions());
            regions.put(ap, Objects.requireNonNull(regions.get(EU)));
            change.put(
                    RegionResources.APPLICATION,
                    new Application(
                            SHOP,
                            new ApplicationSpec(regions, RolloutPlan.DEFAULT, Duration.ofSeconds(5)),
                            shop.version()));
            Cluster cluster = change.cluster(SHOP).orElseThrow();
            RegionPreference order = new RegionPreference(RegionPolicy.PRIORITY, List.of(US, EU, ap), Map.of());
            change.put(new Cluster(
                    SHOP,
                    StoreFixtures.httpSpec(cluster)
                            .with()
                            .balancing(Balancing.DEFAULT.with(order))
                            .build(),
                    cluster.version()));
            return change.put(RegionResources.EVACUATION, evacuation("us", 1));
        });
        assertThat(reconcileAndGetCount(EU)).isEqualTo(6);
    }
}
