package dev.holdfast.region.evacuation;

import static dev.holdfast.model.StoreFixtures.cluster;
import static dev.holdfast.model.StoreFixtures.entry;
import static dev.holdfast.model.StoreFixtures.node;
import static dev.holdfast.model.StoreFixtures.region;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.GatewayTrafficView;
import dev.holdfast.api.PrimariesApi;
import dev.holdfast.api.RegionTrafficApi;
import dev.holdfast.client.Replicas;
import dev.holdfast.model.deployment.Application;
import dev.holdfast.model.deployment.ApplicationSettings;
import dev.holdfast.model.deployment.Resources;
import dev.holdfast.model.deployment.RolloutPlan;
import dev.holdfast.model.deployment.Scaling;
import dev.holdfast.model.evacuation.Evacuation;
import dev.holdfast.model.evacuation.Impact;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.HeldLease;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.Limits;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.region.SettableClock;
import dev.holdfast.region.load.TrafficDesk;
import dev.holdfast.region.safety.ControlSetting;
import dev.holdfast.region.topology.RoutingControls;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.web.client.ResourceAccessException;

/** Three regions with two nodes each and an observer in each, on a clock of the test. */
class EvacuationRunnerTest {

    private static final ClusterId SHOP = new ClusterId("shop");
    private static final RegionId EU = new RegionId("eu");
    private static final List<String> REGIONS = List.of("ap", "eu", "us");
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final EvacuationSettings SETTINGS = new EvacuationSettings(
            TICK, true, 50, 50, Duration.ofSeconds(5), Duration.ofSeconds(60), Duration.ofSeconds(10));

    private final SettableClock clock = new SettableClock();
    private final InMemoryClusterStateStore store = new InMemoryClusterStateStore(clock);
    private final Set<String> down = new HashSet<>();
    /** Requests a second that each region's gateway leads to it. One that isn't listed doesn't answer. */
    private final Map<String, Long> rates = new HashMap<>();

    private final Map<String, Long> led = new HashMap<>();
    private Map<String, RegionTrafficApi> gateways = Map.of();
    private int replicas;
    private EvacuationRunner runner = replica();

    private EvacuationRunner replica() {
        RegionWatch watch = new RegionWatch(
                store,
                () -> store.<ClusterState>read(ClusterStateReplica::readAll),
                new TrafficDesk(() -> gateways, !gateways.isEmpty(), Runnable::run, this::nanos),
                SETTINGS.limits());
        PrimaryMoves moves = new PrimaryMoves(
                new Replicas<PrimariesApi>(() -> Map.of("failover", (cluster, order) -> {
                    throw new ResourceAccessException("there are no databases here");
                })),
                Runnable::run,
                this::nanos);
        HeldLease lease =
                new HeldLease(store, "evacuations", "replica-" + ++replicas, TICK.multipliedBy(3), this::nanos);
        return new EvacuationRunner(
                store, lease, watch, moves, SETTINGS, Thread.ofVirtual().factory());
    }

    private GatewayTrafficView tell(String region) {
        if (!rates.containsKey(region)) {
            throw new ResourceAccessException("it is gone");
        }
        RegionId own = new RegionId(region);
        long answers = led.getOrDefault(region, 0L);
        return new GatewayTrafficView(
                false,
                Optional.of(own),
                List.of(new GatewayTrafficView.Led(SHOP, own, answers, 0, Duration.ZERO)),
                List.of());
    }

    private long nanos() {
        return clock.instant().toEpochMilli() * 1_000_000;
    }

    @BeforeEach
    void declare() {
        store.change(change -> {
            change.record(entry(EventType.CLUSTER_DECLARED));
            change.put(cluster("shop"));
            REGIONS.forEach(region -> change.put(region(region, "a")));
            REGIONS.forEach(region -> List.of(1, 2)
                    .forEach(number -> change.put(
                            node(region + "-" + number, "shop", region, "a").withSynchronisedIn(Optional.of(0L)))));
            return true;
        });
        judge();
    }

    private void judge() {
        store.change(change -> {
            change.record(entry(EventType.NODE_BECAME_HEALTHY).about(SHOP));
            change.nodes().forEach(node -> {
                HealthStatus status = down.contains(node.id().value()) ? HealthStatus.UNHEALTHY : HealthStatus.HEALTHY;
                Optional<NodeHealth> before = change.health(node.id());
                if (before.filter(known -> known.status() == status).isEmpty()) {
                    change.put(new NodeHealth(
                            node.id(),
                            status,
                            Optional.of(status),
                            0,
                            change.now(),
                            "as the test says",
                            before.map(NodeHealth::version).orElse(Revision.NONE)));
                }
            });
            return true;
        });
    }

    private void fail(String... nodes) {
        down.addAll(List.of(nodes));
        judge();
    }

    private void run(int seconds) {
        for (int i = 0; i < seconds; i++) {
            clock.advance(TICK);
            rates.forEach((region, rate) -> led.merge(region, rate, Long::sum));
            REGIONS.stream()
                    .filter(region -> !down.contains(region + "-1"))
                    .forEach(region -> store.heartbeat(new ObserverId("in-" + region), region + "/a", 3));
            runner.step();
        }
    }

    private ControlSetting control(RegionId region) {
        return store.read(view -> ControlSetting.of(view.routingControls().stream()
                .filter(control -> control.id().equals(RoutingControlId.of(region)))
                .findFirst()));
    }

    private Evacuation newest() {
        return store.<List<Evacuation>>read(view -> view.evacuations()).getFirst();
    }

    private void turn(ControlSetting setting) {
        store.change(change -> RoutingControls.turn(change, EU, setting, "ada", "she knows why"));
    }

    private List<EventType> journal() {
        return store.<List<JournalEvent>>read(view -> view.journal(JournalFilter.ALL, Optional.empty(), 100)).stream()
                .map(event -> event.entry().type())
                .toList();
    }

    private static Evacuation evacuate(StateChange change) {
        Impact impact = new Impact(2, 0, Optional.empty(), Optional.empty(), List.of(), List.of(), List.of());
        change.record(entry(EventType.EVACUATION_STARTED).about(EU));
        return change.put(
                Evacuations.first(change, EU, Evacuation.Cause.ORDERED, SETTINGS.planOfFailures(), impact, "ada", ""));
    }

    @Test
    void aRegionThatFailsIsTakenOutAndComesBackByStagesWhenItHasBeenWell() {
        fail("eu-1", "eu-2");
        run(4);
        assertThat(control(EU)).isEqualTo(ControlSetting.on(100));
        run(1);
        assertThat(control(EU)).isEqualTo(ControlSetting.OFF);
        assertThat(newest().impact().withoutRedundancy()).isEmpty();
        assertThat(journal()).contains(EventType.REGION_FAILED);

        down.clear();
        judge();
        run(60);
        assertThat(control(EU)).isEqualTo(ControlSetting.OFF);
        runner = replica();
        run(5);
        assertThat(control(EU)).isEqualTo(ControlSetting.on(10));

        // It fails again on its way back: everything begins anew.
        fail("eu-1", "eu-2");
        run(1);
        assertThat(control(EU)).isEqualTo(ControlSetting.OFF);
        down.clear();
        judge();
        run(59);
        assertThat(control(EU)).isEqualTo(ControlSetting.OFF);
        run(35);
        assertThat(control(EU)).isEqualTo(ControlSetting.on(100));
        assertThat(newest().phase()).isEqualTo(Evacuation.Phase.ENDED);
    }

    @Test
    void theImpactOfAFailureIsWhatTheRegionServedBeforeIt() {
        store.change(change -> {
            change.record(entry(EventType.CLUSTER_DECLARED).about(SHOP));
            Cluster shop = change.cluster(SHOP).orElseThrow();
            Limits limits = new Limits(
                    Optional.empty(), Optional.empty(), false, Optional.empty(), Optional.empty(), Optional.of(100));
            return change.put(
                    new Cluster(SHOP, shop.settings().change().limits(limits).build(), shop.version()));
        });
        gateways = Map.of("1", () -> tell("ap"), "2", () -> tell("eu"), "3", () -> tell("us"));
        runner = replica();
        EvacuationRunner standby = replica();
        rates.putAll(Map.of("ap", 30L, "eu", 60L, "us", 30L));
        for (int i = 0; i < 25; i++) {
            run(1);
            standby.step();
        }

        // Its gateway is gone with it, and its users are elsewhere before anybody has decided that it has failed.
        rates.remove("eu");
        rates.putAll(Map.of("ap", 60L, "us", 60L));
        run(3);
        fail("eu-1", "eu-2");
        runner = standby;
        run(6);
        Impact impact = newest().impact();
        assertThat(impact.requestsPerSecond()).isEqualTo(60);
        assertThat(impact.share()).hasValue(50);
        assertThat(impact.utilisation()).hasValue(30);
    }

    @Test
    void theImpactIsUnknownToWhoHasNotSeenTheRegionWell() {
        fail("eu-1", "eu-2");
        run(6);
        assertThat(newest().impact().share()).isEmpty();
        assertThat(newest().impact().inWords()).contains("an unknown number of requests");
    }

    private void declareApplication(Optional<Scaling> scaling) {
        ApplicationSettings.InRegion there = new ApplicationSettings.InRegion(2, Map.of(), scaling, Resources.NONE);
        store.change(change -> {
            change.record(entry(EventType.APPLICATION_DECLARED));
            return change.workloads()
                    .put(new Application(
                            SHOP,
                            new ApplicationSettings(
                                    Map.of(EU, there, new RegionId("us"), there), RolloutPlan.DEFAULT, TICK),
                            Revision.NONE));
        });
    }

    @Test
    void noTrafficLeavesBeforeTheInstancesAreReadyThatAreToTakeIt() {
        declareApplication(Optional.empty());
        fail("us-2");
        store.change(EvacuationRunnerTest::evacuate);
        run(30);
        assertThat(control(EU)).isEqualTo(ControlSetting.on(100));
        assertThat(newest().status()).contains("the instances of [shop]");
        down.clear();
        judge();
        run(1);
        assertThat(control(EU)).isEqualTo(ControlSetting.on(90));
    }

    @Test
    void noTrafficLeavesBeforeItIsKnownWhetherMoreInstancesAreNeeded() {
        declareApplication(Optional.of(
                new Scaling(2, 8, Optional.of(100), Optional.empty(), Optional.empty(), Duration.ofMinutes(1))));
        store.change(EvacuationRunnerTest::evacuate);
        run(20);
        assertThat(control(EU)).isEqualTo(ControlSetting.on(100));
        run(2);
        assertThat(control(EU)).isEqualTo(ControlSetting.on(90));
    }

    @Test
    void anotherReplicaGoesOnWhereverOneHasStopped() {
        Evacuation begun = store.change(EvacuationRunnerTest::evacuate);
        Set<ControlSetting> seen = new LinkedHashSet<>();
        while (newest().phase() != Evacuation.Phase.AWAY) {
            run(4); // One lease and a second.
            seen.add(control(EU));
            runner = replica();
        }
        assertThat(seen)
                .containsExactly(
                        ControlSetting.on(90), ControlSetting.on(75), ControlSetting.on(50), ControlSetting.OFF);
        assertThat(newest().id()).isEqualTo(begun.id());
        assertThat(journal().stream().filter(EventType.ROUTING_CONTROL_CHANGED::equals))
                .hasSize(4);
    }

    @Test
    void theLastFitRegionIsKeptWhateverBecomesOfIt() {
        fail("ap-2", "us-2", "ap-1");
        run(8);
        assertThat(control(new RegionId("ap"))).isEqualTo(ControlSetting.OFF);
        // From now on only two of three observers live, and one of them is in each region.
        fail("eu-1", "eu-2");
        run(20);
        assertThat(control(EU)).isEqualTo(ControlSetting.on(100));
    }

    @Test
    void whoTurnsAFailedRegionOnHasTheLastWord() {
        fail("eu-1", "eu-2");
        run(6);
        turn(ControlSetting.on(100));
        run(20);
        assertThat(control(EU)).isEqualTo(ControlSetting.on(100));
        assertThat(newest().phase()).isEqualTo(Evacuation.Phase.ENDED);
        assertThat(journal()).containsOnlyOnce(EventType.REGION_KEPT);
    }
}
