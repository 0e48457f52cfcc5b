package dev.holdfast.region.evacuation;

import static dev.holdfast.model.StoreFixtures.cluster;
import static dev.holdfast.model.StoreFixtures.entry;
import static dev.holdfast.model.StoreFixtures.node;
import static dev.holdfast.model.StoreFixtures.region;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.gateway.GatewayApi;
import dev.holdfast.api.gateway.GatewayTrafficView;
import dev.holdfast.api.replication.PrimariesApi;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.routing.RoutingControl;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.traffic.Limits;
import dev.holdfast.platform.client.ServiceReplicas;
import dev.holdfast.platform.client.TrafficClient;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.FakeGateway;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StoreUnavailableException;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import dev.holdfast.region.InstrumentedStore;
import dev.holdfast.region.SettableClock;
import dev.holdfast.region.load.RegionTraffic;
import dev.holdfast.region.model.deployment.Application;
import dev.holdfast.region.model.deployment.ApplicationSpec;
import dev.holdfast.region.model.deployment.Deployment;
import dev.holdfast.region.model.deployment.DeploymentState;
import dev.holdfast.region.model.deployment.Release;
import dev.holdfast.region.model.deployment.Resources;
import dev.holdfast.region.model.deployment.RolloutPlan;
import dev.holdfast.region.model.deployment.Scaling;
import dev.holdfast.region.model.evacuation.Evacuation;
import dev.holdfast.region.model.evacuation.EvacuationImpact;
import dev.holdfast.region.safety.ControlSetting;
import dev.holdfast.region.safety.SafetyRule;
import dev.holdfast.region.safety.SafetyRuleId;
import dev.holdfast.region.store.RegionResources;
import dev.holdfast.region.topology.RoutingControlService;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.web.client.ResourceAccessException;

/** Uses three regions, each with two nodes and one observer, and a manual clock. */
class EvacuationReconcilerTest {

    private static final ClusterId SHOP = new ClusterId("shop");
    private static final RegionId EU = new RegionId("eu");
    private static final RoutingControlId EU_SHOP = RoutingControlId.of(EU, SHOP);
    private static final List<String> REGIONS = List.of("ap", "eu", "us");
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final EvacuationSettings SETTINGS = new EvacuationSettings(
            TICK, true, 50, 50, Duration.ofSeconds(5), Duration.ofSeconds(60), Duration.ofSeconds(10));

    private final SettableClock clock = new SettableClock();
    private final InMemoryClusterStateStore store = new InMemoryClusterStateStore(clock);
    private final InstrumentedStore instrumented = new InstrumentedStore(store);
    private final Set<String> down = new HashSet<>();
    /**
     * Requests per second that the gateway of each region forwards. The gateway of an unlisted region does not respond.
     */
    private final Map<String, Long> rates = new HashMap<>();

    private final Map<String, Long> forwarded = new HashMap<>();
    private Map<String, GatewayApi> gateways = Map.of();

    /** The regions in which the nodes of {@code shop} return only errors. */
    private final Set<String> erroring = new HashSet<>();

    private final Map<String, Long> errors = new HashMap<>();
    private int replicas;
    private Controller<RegionId> controller = newController();

    private Controller<RegionId> newController() {
        RegionMonitor monitor = new RegionMonitor(
                instrumented,
                () -> store.<ClusterState>read(ClusterStateReplica::readAll),
                new RegionTraffic(new TrafficClient(() -> gateways, !gateways.isEmpty(), Runnable::run), this::nanos),
                SETTINGS);
        SwitchoverRequester requester = new SwitchoverRequester(
                new ServiceReplicas<PrimariesApi>(
                        () -> Map.of("failover", (cluster, request) -> {
                            throw new ResourceAccessException("this test has no databases");
                        }),
                        ServiceReplicas.newSelector("test", new SimpleMeterRegistry())),
                Runnable::run,
                this::nanos);
        ReconcilerRuntime runtime = new ReconcilerRuntime(
                instrumented, store, "replica-" + ++replicas, this::nanos, new SimpleMeterRegistry());
        return runtime.newController(new EvacuationReconciler(this::nanos, monitor, requester, SETTINGS));
    }

    private GatewayTrafficView trafficReport(String region) {
        if (!rates.containsKey(region)) {
            throw new ResourceAccessException("gateway is unreachable");
        }
        RegionId own = new RegionId(region);
        long responses = forwarded.getOrDefault(region, 0L);
        return new GatewayTrafficView(
                false,
                Optional.of(own),
                List.of(new GatewayTrafficView.Forwarded(
                        SHOP, own, responses, errors.getOrDefault(region, 0L), Duration.ZERO)),
                Map.of(),
                List.of(),
                Optional.empty());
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
                            node(region + "-" + number, "shop", region, "a").withSynchronizedIn(Optional.of(0L)))));
            return true;
        });
        updateVerdicts();
    }

    private void updateVerdicts() {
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
                            "set by the test",
                            before.map(NodeHealth::version).orElse(Revision.NONE),
                            false));
                }
            });
            return true;
        });
    }

    private void fail(String... nodes) {
        down.addAll(List.of(nodes));
        updateVerdicts();
    }

    private void run(int seconds) {
        for (int i = 0; i < seconds; i++) {
            clock.advance(TICK);
            rates.forEach((region, rate) -> {
                long served = isOff(RoutingControlId.of(new RegionId(region), SHOP)) ? 0 : rate;
                forwarded.merge(region, served, Long::sum);
                errors.merge(region, erroring.contains(region) ? served : 0, Long::sum);
            });
            REGIONS.stream()
                    .filter(region -> !down.contains(region + "-1"))
                    .forEach(region -> store.heartbeat(new ObserverId("in-" + region), region + "/a", 3));
            controller.runOnce();
        }
    }

    private ControlSetting control(RegionId region) {
        return store.read(view -> ControlSetting.of(view.routingControls().stream()
                .filter(control -> control.id().equals(RoutingControlId.of(region)))
                .findFirst()));
    }

    private List<RoutingControlId> controlsOff() {
        return store.read(view -> view.routingControls().stream()
                .filter(control -> control.state() == ControlState.OFF)
                .map(RoutingControl::id)
                .toList());
    }

    private boolean isOff(RoutingControlId control) {
        return controlsOff().contains(control);
    }

    /** Declares a cluster with one healthy node in each region. */
    private void declareInAllRegions(String cluster) {
        store.change(change -> {
            change.record(entry(EventType.CLUSTER_DECLARED));
            change.put(cluster(cluster));
            REGIONS.forEach(region -> change.put(
                    node(cluster + "-" + region, cluster, region, "a").withSynchronizedIn(Optional.of(0L))));
            return true;
        });
        updateVerdicts();
    }

    private void startTrafficWithSecondCluster() {
        declareInAllRegions("blog");
        startTraffic();
    }

    private void startTraffic() {
        gateways = Map.of(
                "1",
                FakeGateway.ofTraffic(() -> trafficReport("ap")),
                "2",
                FakeGateway.ofTraffic(() -> trafficReport("eu")),
                "3",
                FakeGateway.ofTraffic(() -> trafficReport("us")));
        controller = newController();
        REGIONS.forEach(region -> rates.put(region, 100L));
        run(15);
    }

    private Evacuation newest() {
        return store.<List<Evacuation>>read(view -> RegionResources.evacuations(view))
                .getFirst();
    }

    private void setControl(ControlSetting setting) {
        store.change(change -> RoutingControlService.set(change, EU, setting, "ada", "manual override"));
    }

    private List<EventType> journal() {
        return store.<List<JournalEvent>>read(view -> view.journal(JournalFilter.ALL, Optional.empty(), 100)).stream()
                .map(event -> event.entry().type())
                .toList();
    }

    private static Evacuation evacuate(StateChange change) {
        EvacuationImpact impact =
                new EvacuationImpact(2, 0, Optional.empty(), Optional.empty(), List.of(), List.of(), List.of());
        change.record(entry(EventType.EVACUATION_STARTED).about(EU));
        return change.put(
                RegionResources.EVACUATION,
                EvacuationService.newEvacuation(
                        change, EU, Evacuation.Cause.MANUAL, SETTINGS.automaticEvacuationPlan(), impact, "ada", ""));
    }

    private void failAndRecoverWithSingleRegionCluster() {
        store.change(change -> {
            change.record(entry(EventType.CLUSTER_DECLARED));
            change.put(cluster("wiki"));
            return change.put(node("wiki-1", "wiki", "eu", "a").withSynchronizedIn(Optional.of(0L)));
        });
        fail("eu-1", "eu-2", "wiki-1");
        run(5);
        assertThat(control(EU)).isEqualTo(ControlSetting.OFF);
        down.clear();
        updateVerdicts();
        run(2);
    }

    @Test
    void keepsMinimumShareForSingleRegionClusterUntilFailback() {
        declareInAllRegions("blog");
        failAndRecoverWithSingleRegionCluster();
        assertThat(control(EU)).isEqualTo(ControlSetting.on(1));
        assertThat(newest().status()).contains("wiki");
        run(58);
        assertThat(control(EU)).isEqualTo(ControlSetting.on(1));
        run(5);
        assertThat(control(EU)).isEqualTo(ControlSetting.on(10));

        fail("eu-1", "eu-2", "blog-eu");
        run(2);
        assertThat(control(EU)).isEqualTo(ControlSetting.on(1));
        fail("wiki-1");
        run(2);
        assertThat(control(EU)).isEqualTo(ControlSetting.OFF);
        assertThat(newest().phase()).isEqualTo(Evacuation.Phase.EVACUATED);
    }

    @Test
    void changingMinimumShareByHandEndsEvacuation() {
        failAndRecoverWithSingleRegionCluster();

        setControl(ControlSetting.on(50));
        run(2);

        assertThat(control(EU)).isEqualTo(ControlSetting.on(50));
        assertThat(newest().phase()).isEqualTo(Evacuation.Phase.ENDED);
    }

    @Test
    void evacuatesFailedRegionAndFailsBackInStagesAfterRecovery() {
        fail("eu-1", "eu-2");
        run(4);
        assertThat(control(EU)).isEqualTo(ControlSetting.on(100));
        run(1);
        assertThat(control(EU)).isEqualTo(ControlSetting.OFF);
        assertThat(newest().impact().withoutRedundancy()).isEmpty();
        assertThat(journal()).contains(EventType.REGION_FAILED);

        down.clear();
        updateVerdicts();
        run(60);
        assertThat(control(EU)).isEqualTo(ControlSetting.OFF);
        controller = newController();
        run(5);
        assertThat(control(EU)).isEqualTo(ControlSetting.on(10));

        // The region fails again during failback, so the stabilization window restarts.
        fail("eu-1", "eu-2");
        run(1);
        assertThat(control(EU)).isEqualTo(ControlSetting.OFF);
        down.clear();
        updateVerdicts();
        run(59);
        assertThat(control(EU)).isEqualTo(ControlSetting.OFF);
        run(35);
        assertThat(control(EU)).isEqualTo(ControlSetting.on(100));
        assertThat(newest().phase()).isEqualTo(Evacuation.Phase.ENDED);
    }

    @Test
    void computesImpactFromLoadBeforeFailure() {
        store.change(change -> {
            change.record(entry(EventType.CLUSTER_DECLARED).about(SHOP));
            Cluster shop = change.cluster(SHOP).orElseThrow();
            Limits limits = new Limits(
                    Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(100));
            return change.put(new Cluster(
                    SHOP, StoreFixtures.httpSpec(shop).with().limits(limits).build(), shop.version()));
        });
        gateways = Map.of(
                "1",
                FakeGateway.ofTraffic(() -> trafficReport("ap")),
                "2",
                FakeGateway.ofTraffic(() -> trafficReport("eu")),
                "3",
                FakeGateway.ofTraffic(() -> trafficReport("us")));
        controller = newController();
        Controller<RegionId> standby = newController();
        rates.putAll(Map.of("ap", 30L, "eu", 60L, "us", 30L));
        for (int i = 0; i < 25; i++) {
            run(1);
            standby.runOnce();
        }

        // The gateway fails with its region, and clients move elsewhere before the failure is detected.
        rates.remove("eu");
        rates.putAll(Map.of("ap", 60L, "us", 60L));
        run(3);
        fail("eu-1", "eu-2");
        controller = standby;
        run(6);
        EvacuationImpact impact = newest().impact();
        assertThat(impact.requestsPerSecond()).isEqualTo(60);
        assertThat(impact.share()).hasValue(50);
        assertThat(impact.utilization()).hasValue(30);
    }

    @Test
    void impactIsUnknownWithoutSampleFromHealthyRegion() {
        fail("eu-1", "eu-2");
        run(6);
        assertThat(newest().impact().share()).isEmpty();
        assertThat(newest().impact().describe()).contains("an unknown number of requests");
    }

    private void declareApplication(Optional<Scaling> scaling) {
        ApplicationSpec.RegionSettings regional =
                new ApplicationSpec.RegionSettings(2, Map.of(), scaling, Resources.NONE);
        store.change(change -> {
            change.record(entry(EventType.APPLICATION_DECLARED));
            return change.put(
                    RegionResources.APPLICATION,
                    new Application(
                            SHOP,
                            new ApplicationSpec(
                                    Map.of(EU, regional, new RegionId("us"), regional), RolloutPlan.DEFAULT, TICK),
                            Revision.NONE));
        });
    }

    @Test
    void waitsForTargetInstancesBeforeMovingTraffic() {
        declareApplication(Optional.empty());
        fail("us-2");
        store.change(EvacuationReconcilerTest::evacuate);
        run(30);
        assertThat(control(EU)).isEqualTo(ControlSetting.on(100));
        assertThat(newest().status()).contains("instances of [shop]");
        down.clear();
        updateVerdicts();
        run(1);
        assertThat(control(EU)).isEqualTo(ControlSetting.on(90));
    }

    @Test
    void waitsForAutoscalerBeforeMovingTraffic() {
        declareApplication(Optional.of(
                new Scaling(2, 8, Optional.of(100), Optional.empty(), Optional.empty(), Duration.ofMinutes(1))));
        store.change(EvacuationReconcilerTest::evacuate);
        run(20);
        assertThat(control(EU)).isEqualTo(ControlSetting.on(100));
        run(2);
        assertThat(control(EU)).isEqualTo(ControlSetting.on(90));
    }

    @Test
    void anotherReplicaResumesEvacuationAtAnyStage() {
        Evacuation started = store.change(EvacuationReconcilerTest::evacuate);
        Set<ControlSetting> seen = new LinkedHashSet<>();
        while (newest().phase() != Evacuation.Phase.EVACUATED) {
            run(4); // The lease duration plus one second.
            seen.add(control(EU));
            controller = newController();
        }
        assertThat(seen)
                .containsExactly(
                        ControlSetting.on(90), ControlSetting.on(75), ControlSetting.on(50), ControlSetting.OFF);
        assertThat(newest().id()).isEqualTo(started.id());
        assertThat(journal().stream().filter(EventType.ROUTING_CONTROL_CHANGED::equals))
                .hasSize(4);
    }

    @Test
    void statusSaysWhyAPrimaryHasNotMoved() {
        recordRejection("an earlier request");
        clock.advance(TICK);
        Evacuation waiting = store.change(EvacuationReconcilerTest::evacuate).withStuckPrimary(SHOP);
        assertThat(statusOf(waiting)).contains("holdfast switchover").doesNotContain("earlier");

        recordRejection("NO_CANDIDATE: shop-2 is behind");
        recordRejection("SLOTS_NOT_SYNCHRONIZED: shop-2 lacks slot cdc");

        assertThat(statusOf(waiting))
                .endsWith("Last rejection for shop: SLOTS_NOT_SYNCHRONIZED: shop-2 lacks slot cdc");
    }

    private void recordRejection(String message) {
        store.change(change -> change.record(JournalEntry.of(EventType.FAILOVER_REJECTED, "region-service", message)
                .about(SHOP)));
    }

    private String statusOf(Evacuation evacuation) {
        return store.read(view -> EvacuationView.of(view, evacuation).status());
    }

    @Test
    void retainsLastHealthyRegionInService() {
        fail("ap-2", "us-2", "ap-1");
        run(8);
        assertThat(control(new RegionId("ap"))).isEqualTo(ControlSetting.OFF);
        // From now on only two of the three observers are live, one in each remaining region.
        fail("eu-1", "eu-2");
        run(20);
        assertThat(control(EU)).isEqualTo(ControlSetting.on(100));
    }

    @Test
    void operatorCanKeepFailedRegionOn() {
        fail("eu-1", "eu-2");
        run(6);
        setControl(ControlSetting.on(100));
        run(20);
        assertThat(control(EU)).isEqualTo(ControlSetting.on(100));
        assertThat(newest().phase()).isEqualTo(Evacuation.Phase.ENDED);
        assertThat(journal()).containsOnlyOnce(EventType.REGION_FAILOVER_SKIPPED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ap", "us"})
    void exceptionForOneRegionDoesNotBlockOthers(String name) {
        RegionId broken = new RegionId(name);
        store.change(change -> {
            evacuate(change);
            return change.put(
                    RegionResources.EVACUATION,
                    EvacuationService.newEvacuation(
                            change,
                            broken,
                            Evacuation.Cause.MANUAL,
                            SETTINGS.automaticEvacuationPlan(),
                            RegionResources.evacuations(change).getFirst().impact(),
                            "ada",
                            ""));
        });
        instrumented.beforeCommit(change -> {
            if (RegionResources.evacuations(change).stream()
                    .anyMatch(each ->
                            each.region().equals(broken) && !each.status().equals("starting"))) {
                throw new IllegalStateException("simulated failure");
            }
        });

        run(60);

        assertThat(control(broken)).isEqualTo(ControlSetting.on(100));
        assertThat(control(EU)).isEqualTo(ControlSetting.OFF);
    }

    @Test
    void recordsSkippedFailoverAfterFailedJournalWrite() {
        fail("eu-1", "eu-2");
        run(6);
        setControl(ControlSetting.on(100));
        run(1);
        instrumented.beforeCommit(_ -> {
            throw new StoreUnavailableException("simulated outage");
        });
        run(3);
        assertThat(journal()).doesNotContain(EventType.REGION_FAILOVER_SKIPPED);

        instrumented.beforeCommit(_ -> {});
        run(3);

        assertThat(journal()).containsOnlyOnce(EventType.REGION_FAILOVER_SKIPPED);
    }

    @Test
    void holdsNoLeaseAndReadsOpinionsOncePerFailureWindowWhileIdle() {
        run(1);
        int before = instrumented.transactions();

        run(20);

        assertThat(instrumented.transactions() - before).isEqualTo(5);
        assertThat(store.listHeld("evacuations")).isEmpty();
    }

    @Test
    void clusterThatFailsItsChecksLeavesRegionOnForOthers() {
        declareInAllRegions("blog");
        fail("eu-1", "eu-2");
        run(30);

        assertThat(controlsOff()).isEmpty();
        assertThat(journal()).doesNotContain(EventType.REGION_FAILED, EventType.REGION_FAILOVER_SKIPPED);

        fail("blog-eu");
        run(5);
        assertThat(controlsOff()).containsExactly(RoutingControlId.of(EU));
    }

    @Test
    void clusterThatReturnsErrorsLeavesRegionAloneAndReturns() {
        startTrafficWithSecondCluster();
        erroring.add("eu");
        run(15);
        assertThat(controlsOff()).containsExactly(EU_SHOP);
        assertThat(journal())
                .containsOnlyOnce(EventType.CLUSTER_FAILED_IN_REGION)
                .doesNotContain(EventType.REGION_FAILED);

        erroring.clear();
        controller = newController();
        run(50);
        assertThat(controlsOff()).containsExactly(EU_SHOP);
        run(10);
        assertThat(controlsOff()).isEmpty();
        run(5);
        assertThat(store.listHeld("evacuations")).isEmpty();
    }

    @Test
    void clusterThatStillFailsAfterFailbackLeavesAgainWithoutDelay() {
        startTrafficWithSecondCluster();
        erroring.add("eu");
        int secondsOn = 0;
        run(15);
        for (int i = 0; i < 100; i++) {
            run(1);
            secondsOn += isOff(EU_SHOP) ? 0 : 1;
        }

        assertThat(secondsOn).isBetween(1, 2);
    }

    @Test
    void clusterReturnsAtOnceWhenNoOtherRegionCanServeIt() {
        startTrafficWithSecondCluster();
        erroring.add("eu");
        run(15);
        fail("ap-2", "us-2");
        run(1);
        assertThat(controlsOff()).containsExactly(EU_SHOP);

        fail("ap-1", "us-1");
        run(1);
        assertThat(isOff(EU_SHOP)).isFalse();
        run(30);
        assertThat(isOff(EU_SHOP)).isFalse();
    }

    @Test
    void clusterThatFailsEverywhereStaysOn() {
        startTrafficWithSecondCluster();
        erroring.addAll(REGIONS);
        run(40);

        assertThat(journal()).doesNotContain(EventType.ROUTING_CONTROL_CHANGED);
    }

    @Test
    void clusterLeavesTwoFailingRegionsForTheThird() {
        startTrafficWithSecondCluster();
        erroring.addAll(List.of("ap", "eu"));
        run(15);

        assertThat(controlsOff()).containsExactlyInAnyOrder(EU_SHOP, new RoutingControlId("ap/shop"));
    }

    @Test
    void triesIdleRegionOncePerStabilizationWindow() {
        startTrafficWithSecondCluster();
        rates.putAll(Map.of("ap", 0L, "us", 0L));
        run(15);
        erroring.addAll(REGIONS);
        run(15);
        assertThat(controlsOff()).containsExactly(EU_SHOP);

        rates.putAll(Map.of("ap", 50L, "us", 50L));
        run(2);
        assertThat(controlsOff()).isEmpty();
        rates.putAll(Map.of("ap", 0L, "us", 0L));
        run(50);
        assertThat(journal()).containsOnlyOnce(EventType.CLUSTER_FAILED_IN_REGION);
        run(15);
        assertThat(controlsOff()).containsExactly(EU_SHOP);
    }

    @Test
    void clusterLeavesRegionWhoseUnhealthyNodesCausePanicMode() {
        declareInAllRegions("blog");
        List<String> added = List.of("eu-3", "eu-4", "eu-5");
        store.change(change -> {
            change.record(entry(EventType.NODE_DECLARED));
            added.forEach(id -> change.put(node(id, "shop", "eu", "a").withSynchronizedIn(Optional.of(0L))));
            return true;
        });
        fail("eu-1", "eu-2", "eu-3", "eu-4", "eu-5");
        run(5);
        assertThat(controlsOff()).containsExactly(EU_SHOP);
        run(90);
        assertThat(controlsOff()).containsExactly(EU_SHOP);

        down.clear();
        updateVerdicts();
        run(1);
        assertThat(controlsOff()).isEmpty();
    }

    @Test
    void regionFailoverReplacesClusterFailover() {
        startTrafficWithSecondCluster();
        erroring.add("eu");
        run(15);
        fail("eu-1", "eu-2", "blog-eu");
        run(7);

        assertThat(controlsOff()).containsExactly(RoutingControlId.of(EU));
    }

    @Test
    void safetyRuleKeepsFailingClusterOn() {
        startTrafficWithSecondCluster();
        store.change(change -> {
            change.record(entry(EventType.CLUSTER_DECLARED));
            return change.put(
                    RegionResources.SAFETY_RULE,
                    new SafetyRule(
                            new SafetyRuleId("frozen"),
                            List.of(EU_SHOP),
                            Optional.empty(),
                            Optional.of(ControlState.OFF),
                            Duration.ZERO,
                            Revision.NONE));
        });
        erroring.add("eu");
        run(30);

        assertThat(controlsOff()).isEmpty();
        assertThat(journal()).containsOnlyOnce(EventType.REGION_FAILOVER_SKIPPED);
    }

    @Test
    void leavesClusterOffThatAnOperatorTurnedOff() {
        startTrafficWithSecondCluster();
        store.change(change -> RoutingControlService.set(change, EU_SHOP, ControlSetting.OFF, "ada", "repairs"));
        run(90);

        assertThat(controlsOff()).containsExactly(EU_SHOP);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void releaseAnalysisSeesErrorsBeforeTrafficMoves(boolean onlyCluster) {
        if (!onlyCluster) {
            declareInAllRegions("blog");
        }
        startTraffic();
        declareApplication(Optional.empty());
        store.change(change -> {
            change.record(entry(EventType.DEPLOYMENT_STARTED));
            return change.put(
                    RegionResources.DEPLOYMENT,
                    new Deployment(
                            SHOP,
                            1,
                            new Release("1", Optional.empty(), List.of("run"), Map.of(), Optional.empty()),
                            Map.of(),
                            RolloutPlan.DEFAULT,
                            DeploymentState.RUNNING,
                            Map.of(),
                            "ada",
                            change.now(),
                            Optional.empty(),
                            Optional.empty(),
                            Revision.NONE));
        });
        erroring.add("eu");
        run(60);
        assertThat(controlsOff()).isEmpty();

        run(10);
        assertThat(controlsOff()).containsExactly(onlyCluster ? RoutingControlId.of(EU) : EU_SHOP);
    }
}
