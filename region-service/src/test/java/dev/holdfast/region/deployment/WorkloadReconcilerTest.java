package dev.holdfast.region.deployment;

import static dev.holdfast.model.StoreFixtures.cluster;
import static dev.holdfast.model.StoreFixtures.entry;
import static dev.holdfast.model.StoreFixtures.healthy;
import static dev.holdfast.model.StoreFixtures.region;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.gateway.GatewayApi;
import dev.holdfast.api.gateway.NodeTrafficView;
import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.model.deployment.Artifact;
import dev.holdfast.model.deployment.HostId;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.routing.RoutingControl;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.model.secret.SecretUrl;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.traffic.LatencyHistogram;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.reconciler.TestControllers;
import dev.holdfast.platform.secret.SecretFiles;
import dev.holdfast.platform.store.FakeGateway;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import dev.holdfast.region.InstrumentedStore;
import dev.holdfast.region.SettableClock;
import dev.holdfast.region.deployment.decision.DeploymentAction;
import dev.holdfast.region.deployment.kubernetes.KubernetesDeployer;
import dev.holdfast.region.load.ResponseRate;
import dev.holdfast.region.load.TrafficRates;
import dev.holdfast.region.model.deployment.Application;
import dev.holdfast.region.model.deployment.ApplicationSpec;
import dev.holdfast.region.model.deployment.Deployment;
import dev.holdfast.region.model.deployment.DeploymentState;
import dev.holdfast.region.model.deployment.ForcedRestart;
import dev.holdfast.region.model.deployment.Host;
import dev.holdfast.region.model.deployment.Instance;
import dev.holdfast.region.model.deployment.Release;
import dev.holdfast.region.model.deployment.Resources;
import dev.holdfast.region.model.deployment.Rollout;
import dev.holdfast.region.model.deployment.RolloutPlan;
import dev.holdfast.region.model.deployment.Scaling;
import dev.holdfast.region.model.deployment.Strategy;
import dev.holdfast.region.store.RegionResources;
import dev.holdfast.region.store.Workloads;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.web.client.ResourceAccessException;

/** Uses fake hosts that execute every command, and observers that report every running instance as healthy. */
class WorkloadReconcilerTest {

    private static final ClusterId SHOP = new ClusterId("shop");
    private static final RegionId NORTH = new RegionId("north");
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final Duration LOST_AFTER = Duration.ofSeconds(30);
    private static final int NODES = 3;

    /** The fake gateway reports no traffic. */
    private static final RolloutPlan WITHOUT_WAITS = new RolloutPlan(
            Strategy.DEFAULT
                    .withMinReadyTime(Duration.ZERO)
                    .withAnalysis(Strategy.Analysis.DEFAULT.withRequireTraffic(false)),
            List.of(),
            Duration.ZERO,
            Duration.ofMinutes(10),
            RolloutPlan.OnFailure.HALT);

    private final SettableClock clock = new SettableClock();
    private final InMemoryClusterStateStore store = new InMemoryClusterStateStore(clock);
    private final InstrumentedStore instrumented = new InstrumentedStore(store);
    private final FakeHostAgents agents = new FakeHostAgents(clock);
    private final AtomicInteger idSequence = new AtomicInteger();
    private TrafficRates traffic = TrafficRates.NONE;
    private boolean gatewayResponds = true;
    private int inFlight;
    private final Map<WorkloadReconciler, Controller<?>> controllers = new HashMap<>();
    private WorkloadReconciler reconciler = newReconciler();

    private WorkloadReconciler newReconciler() {
        return newReconciler(new NodeTraffic(FakeGateway.clientOf(() -> Map.of("gateway", gateway()))));
    }

    private WorkloadReconciler newReconciler(NodeTraffic gateways) {
        ReconcilerRuntime runtime = new ReconcilerRuntime(
                instrumented, store, "replica-" + idSequence.incrementAndGet(), this::nanos, new SimpleMeterRegistry());
        WorkloadReconciler created = new WorkloadReconciler(
                runtime,
                new HostDeployer(host -> agents.clientFor(host.agent()), Runnable::run, this::nanos, LOST_AFTER),
                new KubernetesDeployer(Map.of(), Runnable::run, this::nanos, SecretFiles.NONE),
                gateways,
                () -> traffic,
                () -> "i" + idSequence.incrementAndGet(),
                TICK);
        controllers.put(created, TestControllers.of(runtime, created));
        return created;
    }

    private Controller<?> controllerOf(WorkloadReconciler owner) {
        return Objects.requireNonNull(controllers.get(owner));
    }

    /** Returns a gateway that drains a node as soon as its admin state changes in the store. */
    private GatewayApi gateway() {
        return FakeGateway.ofNodes(cluster -> {
            if (!gatewayResponds) {
                throw new ResourceAccessException("timed out");
            }
            return store.<List<Node>>read(view -> view.nodesOf(cluster)).stream()
                    .map(node -> new NodeTrafficView(
                            node.id(), node.adminState() == AdminState.ENABLED, inFlight, 0, 0, LatencyHistogram.EMPTY))
                    .toList();
        });
    }

    private long nanos() {
        return clock.instant().getEpochSecond() * 1_000_000_000;
    }

    private static Endpoint agent(int host) {
        return new Endpoint("10.0.0." + host, 9401);
    }

    @BeforeEach
    void declare() {
        store.change(change -> {
            change.record(entry(EventType.APPLICATION_DECLARED));
            change.put(region("north", "a"));
            change.put(cluster("shop"));
            IntStream.rangeClosed(1, 2).forEach(i -> putHost(change, i, NORTH, 10));
            return change.put(
                    RegionResources.APPLICATION,
                    new Application(
                            SHOP,
                            new ApplicationSpec(
                                    Map.of(
                                            NORTH,
                                            new ApplicationSpec.RegionSettings(
                                                    NODES,
                                                    Map.of("LEVEL", Secret.of("debug")),
                                                    Optional.empty(),
                                                    Resources.NONE)),
                                    RolloutPlan.DEFAULT,
                                    Duration.ofSeconds(5)),
                            Revision.NONE));
        });
    }

    private static Host putHost(StateChange change, int number, RegionId region, int capacity) {
        HostId id = new HostId("host-" + number);
        Revision version =
                change.resource(RegionResources.HOST, id).map(Host::version).orElse(Revision.NONE);
        return change.put(
                RegionResources.HOST,
                new Host(id, region, new ZoneId("a"), agent(number), "10.0.0." + number, 20_000, capacity, version));
    }

    private void deploy(long number) {
        deploy(SHOP, number);
    }

    private void deploy(ClusterId application, long number) {
        store.change(change -> {
            change.record(entry(EventType.DEPLOYMENT_STARTED));
            return change.put(
                    RegionResources.DEPLOYMENT,
                    new Deployment(
                            application,
                            number,
                            new Release(
                                    "1." + number,
                                    Optional.of(new Artifact(SecretUrl.parse("http://files/shop"), "a".repeat(64))),
                                    List.of("{artifact}"),
                                    Map.of("LEVEL", Secret.of("info"), "VERSION", Secret.of("1." + number)),
                                    Optional.empty()),
                            change.resource(RegionResources.APPLICATION, application)
                                    .orElseThrow()
                                    .settings()
                                    .instanceSettings(),
                            WITHOUT_WAITS,
                            DeploymentState.RUNNING,
                            Map.of(
                                    NORTH,
                                    Rollout.waiting(
                                            number == 1 ? Optional.empty() : Optional.of(number - 1), change.now())),
                            "me",
                            change.now(),
                            Optional.empty(),
                            Optional.empty(),
                            Revision.NONE));
        });
    }

    @Test
    void signalsFailureUntilTheNextDeployment() {
        deploy(1);
        runTicks(1);
        assertThat(reconciler.signals()).hasSize(2).allMatch(signal -> signal.value() == 0);

        failLatestDeployment(DeploymentState.ROLLING_BACK);
        runTicks(1);
        assertThat(breachedSignals())
                .containsExactly(new Signal(
                        AlertType.DEPLOYMENT_FAILED,
                        Signal.labelsOf(SHOP),
                        1,
                        "Deployment shop-1 of version 1.1: rollout in region north failed: errors."));

        deploy(2);
        runTicks(1);
        assertThat(reconciler.signals()).hasSize(2).allMatch(signal -> signal.value() == 0);

        store.change(change -> {
            change.record(entry(EventType.APPLICATION_DECLARED));
            change.delete(RegionResources.APPLICATION, SHOP);
            return true;
        });
        runTicks(1);
        assertThat(reconciler.signals()).isEmpty();
    }

    @Test
    void signalsFailureForADayAfterTheDeploymentHasEnded() {
        deploy(1);
        failLatestDeployment(DeploymentState.FAILED);

        clock.advance(Duration.ofHours(23));
        runTicks(1);
        assertThat(breachedSignals()).extracting(Signal::rule).containsExactly(AlertType.DEPLOYMENT_FAILED);

        clock.advance(Duration.ofHours(1));
        runTicks(1);
        assertThat(reconciler.signals()).hasSize(2).allMatch(signal -> signal.value() == 0);
    }

    @Test
    void signalsStallAfterTheProgressDeadline() {
        deploy(1);
        Deployment halted = failLatestDeployment(DeploymentState.HALTED);
        Instant deadline = clock.instant().plus(halted.plan().progressDeadline());

        assertThat(DeploymentSignals.of(halted, deadline.minusSeconds(1))
                        .getLast()
                        .value())
                .isZero();
        assertThat(DeploymentSignals.of(halted, deadline).getLast())
                .isEqualTo(new Signal(
                        AlertType.DEPLOYMENT_STALLED,
                        Signal.labelsOf(SHOP),
                        1,
                        "Deployment shop-1 of version 1.1 has been halted for 600 s."));
    }

    private Deployment failLatestDeployment(DeploymentState state) {
        return store.change(change -> {
            change.record(entry(EventType.DEPLOYMENT_CHANGED));
            return change.put(
                    RegionResources.DEPLOYMENT,
                    Workloads.latestDeployment(change, SHOP)
                            .orElseThrow()
                            .mapRollouts(rollout -> rollout.transitionTo(Rollout.Phase.ROLLED_BACK, change.now())
                                    .addFailure("errors"))
                            .transitionTo(state, Optional.empty(), change.now()));
        });
    }

    private List<Signal> breachedSignals() {
        return reconciler.signals().stream()
                .filter(signal -> signal.value() > 0)
                .toList();
    }

    private void runTicks(int ticks) {
        for (int i = 0; i < ticks; i++) {
            clock.advance(TICK);
            reconciler.onStoreChanged();
            controllerOf(reconciler).runOnce();
            markRunningInstancesHealthy();
        }
    }

    private void markRunningInstancesHealthy() {
        Set<NodeId> running = agents.running();
        store.change(change -> {
            change.record(entry(EventType.NODE_BECAME_HEALTHY));
            change.nodesOf(SHOP).stream()
                    .filter(node -> running.contains(node.id())
                            && change.health(node.id()).isEmpty())
                    .forEach(node -> {
                        change.put(healthy(node.id().value()));
                        change.put(node.withSynchronizedIn(Optional.of(0L)));
                    });
            return true;
        });
    }

    private static NodeHealth unhealthy(NodeHealth before) {
        return new NodeHealth(
                before.node(),
                HealthStatus.UNHEALTHY,
                Optional.of(HealthStatus.UNHEALTHY),
                0,
                before.since(),
                "no response",
                before.version(),
                false);
    }

    private List<Instance> instances() {
        return store.read(view -> Workloads.instancesOf(view, SHOP));
    }

    private Deployment newest() {
        return store.<Optional<Deployment>>read(view -> Workloads.latestDeployment(view, SHOP))
                .orElseThrow();
    }

    private List<Node> nodes() {
        return store.read(view -> view.nodesOf(SHOP));
    }

    private void assertAllInstancesServe(long release) {
        assertThat(newest().state()).isEqualTo(DeploymentState.SUCCEEDED);
        assertThat(instances())
                .hasSize(NODES)
                .allMatch(instance -> instance.release() == release && instance.state() == Instance.State.RUNNING);
        assertThat(nodes())
                .extracting(Node::id)
                .containsExactlyInAnyOrderElementsOf(
                        instances().stream().map(Instance::node).toList());
        assertThat(nodes()).allMatch(node -> node.weight() > 0);
        assertThat(agents.running())
                .isEqualTo(instances().stream().map(Instance::node).collect(Collectors.toSet()));
    }

    @Test
    void successiveReleasesLeaveNoInstancesBehind() {
        deploy(1);
        runTicks(10);
        assertAllInstancesServe(1);
        assertThat(instances()).extracting(Instance::host).contains(new HostId("host-1"), new HostId("host-2"));
        assertThat(agents.specs().values())
                .allMatch(spec ->
                        spec.environment().equals(Map.of("LEVEL", Secret.of("debug"), "VERSION", Secret.of("1.1"))));

        deploy(2);
        runTicks(30);
        assertAllInstancesServe(2);
    }

    @Test
    void rollbackRestoresEnvironmentOfPreviousRelease() {
        deploy(1);
        runTicks(10);
        store.change(change -> {
            change.record(entry(EventType.APPLICATION_DECLARED));
            Application before =
                    change.resource(RegionResources.APPLICATION, SHOP).orElseThrow();
            var regional = new ApplicationSpec.RegionSettings(
                    NODES, Map.of("LEVEL", Secret.of("bad")), Optional.empty(), Resources.NONE);
            return change.put(
                    RegionResources.APPLICATION,
                    new Application(
                            SHOP,
                            new ApplicationSpec(Map.of(NORTH, regional), RolloutPlan.DEFAULT, Duration.ofSeconds(5)),
                            before.version()));
        });
        deploy(2);
        for (int i = 0;
                i < 30
                        && instances().stream()
                                        .filter(instance -> instance.release() == 1)
                                        .count()
                                == NODES;
                i++) {
            runTicks(1);
        }
        assertThat(runningLevels()).contains(Secret.of("bad"));

        store.change(change -> {
            change.record(entry(EventType.DEPLOYMENT_CHANGED));
            Deployment running = Workloads.latestDeployment(change, SHOP).orElseThrow();
            return change.put(
                    RegionResources.DEPLOYMENT,
                    DeploymentAction.ABORT.apply(running, "test", change.now()).orElseThrow());
        });
        runTicks(30);

        assertThat(newest().state()).isEqualTo(DeploymentState.ABORTED);
        assertThat(runningLevels()).hasSize(NODES).containsOnly(Secret.of("debug"));
    }

    private List<Secret> runningLevels() {
        return agents.specs().entrySet().stream()
                .filter(instance -> agents.running().contains(instance.getKey()))
                .map(instance ->
                        requireNonNull(instance.getValue().environment().get("LEVEL")))
                .toList();
    }

    @Test
    void anotherReplicaResumesDeploymentAtAnyStep() {
        deploy(1);
        for (int i = 0; i < 20; i++) {
            runTicks(1);
            reconciler = newReconciler();
            clock.advance(TICK.multipliedBy(3));
        }
        assertAllInstancesServe(1);
        deploy(2);
        for (int i = 0; i < 60; i++) {
            runTicks(1);
            reconciler = newReconciler();
            clock.advance(TICK.multipliedBy(3));
        }
        assertAllInstancesServe(2);
    }

    @Test
    void discardsGatewayReportsAfterLosingLease() {
        NodeTraffic gateways = new NodeTraffic(FakeGateway.clientOf(() -> Map.of("gateway", gateway())));
        WorkloadReconciler first = newReconciler(gateways);
        reconciler = first;
        deploy(1);
        runTicks(10);
        deploy(2);
        runTicks(3);
        assertThat(gateways.trafficByGateway(SHOP)).isNotEmpty();
        clock.advance(TICK.multipliedBy(4));
        reconciler = newReconciler();
        runTicks(1);
        controllerOf(first).runOnce();
        assertThat(gateways.trafficByGateway(SHOP)).isEmpty();
    }

    @Test
    void replacesInstancesOfLostHostAndStopsThemOnRecovery() {
        deploy(1);
        runTicks(10);
        agents.makeUnreachable(agent(1));
        store.change(change -> {
            change.record(entry(EventType.NODE_BECAME_UNHEALTHY));
            Workloads.instancesOf(change, SHOP).stream()
                    .filter(instance -> instance.host().equals(new HostId("host-1")))
                    .forEach(instance ->
                            change.put(unhealthy(change.health(instance.node()).orElseThrow())));
            return true;
        });

        runTicks(Math.toIntExact(LOST_AFTER.toSeconds()) + 60);
        assertThat(instances().stream().filter(instance -> instance.host().equals(new HostId("host-2"))))
                .hasSize(NODES);

        agents.makeReachable(agent(1));
        runTicks(10);
        assertAllInstancesServe(1);
    }

    @Test
    void keepsHealthyInstancesOfAHostThatDoesNotRespond() {
        deploy(1);
        runTicks(10);
        List<Instance> before = instances();

        agents.makeUnreachable(agent(1));
        runTicks(Math.toIntExact(LOST_AFTER.toSeconds()) + 60);

        assertThat(instances()).isEqualTo(before);
    }

    @Test
    void avoidsPortsThatAnotherServerHolds() {
        Set<Endpoint> foreign = Set.of(
                new Endpoint("10.0.0.1", 20_000), new Endpoint("10.0.0.2", 20_000), new Endpoint("10.0.0.2", 20_001));
        foreign.forEach(address -> agents.occupy(new Endpoint(address.host(), 9401), address.port()));

        for (long release = 1; release <= 2; release++) {
            deploy(release);
            for (int i = 0; i < 40; i++) {
                runTicks(1);
                // The other servers pass the health check.
                nodes().forEach(node -> setVerdict(node.id(), HealthStatus.HEALTHY));
                assertThat(nodes())
                        .filteredOn(node -> foreign.contains(node.address()))
                        .allMatch(node -> node.weight() == 0);
            }
            assertAllInstancesServe(release);
        }

        assertThat(agents.specs()).as("each occupied port was tried once").hasSize(2 * NODES + foreign.size());
    }

    @Test
    void replacesInstanceWhosePortIsTakenDuringBackoff() {
        deploy(1);
        runTicks(10);
        Instance crashed = instances().getFirst();

        agents.closePort(crashed.node());
        runTicks(2);
        assertThat(nodes())
                .filteredOn(node -> node.id().equals(crashed.node()))
                .singleElement()
                .matches(node -> node.weight() == 0);

        agents.occupy(agent(1), crashed.port());
        runTicks(10);
        assertAllInstancesServe(1);
        assertThat(instances()).extracting(Instance::node).doesNotContain(crashed.node());
    }

    @Test
    void leavesInstanceUnscheduledIfAllPortsAreOccupied() {
        IntStream.range(20_000, 20_010)
                .forEach(port -> List.of(1, 2).forEach(host -> agents.occupy(agent(host), port)));

        deploy(1);
        runTicks(100);

        assertThat(instances()).isEmpty();
        assertThat(agents.specs()).hasSize(20);
        assertThat(newest().state()).isEqualTo(DeploymentState.RUNNING);
    }

    @Test
    void healthyInstanceIsNotReadyUntilItsAgentHasReportedIt() {
        agents.makeUnreachable(agent(1));
        agents.makeUnreachable(agent(2));
        deploy(1);
        runTicks(2);

        nodes().forEach(node -> setVerdict(node.id(), HealthStatus.HEALTHY));
        runTicks(10);

        assertThat(nodes()).hasSize(NODES).allMatch(node -> node.weight() == 0);
        assertThat(newest().state()).isEqualTo(DeploymentState.RUNNING);
    }

    @Test
    void namesTheReasonWhyAnInstanceDoesNotStart() {
        deploy(1);
        runTicks(10);
        agents.failDownloads("checksum mismatch");

        deploy(2);
        runTicks(700);

        assertThat(newest().outcome().orElseThrow()).contains("is not running: checksum mismatch");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void movesInstancesAwayFromAHostThatCannotStartThem(boolean diskFull) {
        deploy(1);
        runTicks(10);
        agents.breakHost(agent(1), diskFull);

        deploy(2);
        runTicks(60);

        assertThat(newest().state()).isEqualTo(DeploymentState.SUCCEEDED);
        assertThat(instances()).hasSize(NODES).extracting(Instance::host).containsOnly(new HostId("host-2"));

        deploy(3);
        runTicks(3);
        assertThat(instances())
                .as("the next release avoids the host at once")
                .anyMatch(instance -> instance.release() == 3)
                .extracting(Instance::host)
                .containsOnly(new HostId("host-2"));
    }

    @Test
    void blamesNoHostForAReleaseThatRunsNowhere() {
        deploy(1);
        runTicks(10);
        agents.failDownloads("checksum mismatch");
        deploy(2);
        runTicks(20);

        agents.repairDownloads();
        deploy(3);
        runTicks(60);

        assertThat(instances()).extracting(Instance::host).contains(new HostId("host-1"), new HostId("host-2"));
    }

    @Test
    void keepsWeightsWhenAnotherReplicaTakesOverWithoutReports() {
        deploy(1);
        runTicks(10);
        List<Node> before = nodes();

        agents.makeUnreachable(agent(1));
        reconciler = newReconciler();
        runTicks(60);

        assertThat(nodes()).isEqualTo(before);
    }

    /** Records the verdict now, unless the node already has it. A healthy node also joins. */
    private void setVerdict(NodeId id, HealthStatus status) {
        store.change(change -> {
            change.record(entry(EventType.NODE_BECAME_HEALTHY));
            NodeHealth before = change.health(id).orElseGet(() -> change.put(healthy(id.value())));
            if (before.status() != status) {
                change.put(before.withStatus(status)
                        .withDecided(Optional.of(status))
                        .withSince(change.now()));
            }
            change.node(id)
                    .filter(node -> status == HealthStatus.HEALTHY
                            && node.synchronizedIn().isEmpty())
                    .ifPresent(node -> change.put(node.withSynchronizedIn(Optional.of(0L))));
            return true;
        });
    }

    private List<NodeId> deployAndFail(int count) {
        deploy(1);
        runTicks(10);
        List<NodeId> failed =
                instances().stream().map(Instance::node).limit(count).toList();
        failed.forEach(id -> setVerdict(id, HealthStatus.UNHEALTHY));
        return failed;
    }

    /** Runs until the next restart, and returns the elapsed minutes. */
    private long minutesUntilRestart() {
        int before = agents.restarted().size();
        Instant start = clock.instant();
        for (int i = 0; i < 3600 && agents.restarted().size() == before; i++) {
            runTicks(1);
        }
        assertThat(agents.restarted()).hasSize(before + 1);
        return Duration.between(start, clock.instant()).plusSeconds(10).toMinutes();
    }

    @Test
    void restartsHungInstanceWithBackoff() {
        NodeId hung = deployAndFail(1).getFirst();

        List<Long> delays = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            delays.add(minutesUntilRestart());
            setVerdict(hung, HealthStatus.HEALTHY);
            runTicks(5);
            setVerdict(hung, HealthStatus.UNHEALTHY);
        }

        assertThat(delays).containsExactly(2L, 4L, 8L, 16L, 16L);
        assertThat(agents.restarted()).containsOnly(hung);

        setVerdict(hung, HealthStatus.HEALTHY);
        runTicks(1200);
        setVerdict(hung, HealthStatus.UNHEALTHY);
        assertThat(List.of(minutesUntilRestart(), minutesUntilRestart())).containsExactly(2L, 4L);
    }

    @Test
    void restartsOneInstanceAtATimeWhileSharedDependencyFails() {
        List<NodeId> failed = deployAndFail(NODES);

        assertThat(List.of(minutesUntilRestart(), minutesUntilRestart(), minutesUntilRestart()))
                .containsExactly(2L, 4L, 8L);
        assertThat(agents.restarted()).containsExactlyInAnyOrderElementsOf(failed);
        assertThat(store.<List<JournalEvent>>read(view ->
                        view.eventsAfter(Revision.NONE, Integer.MAX_VALUE).orElseThrow()))
                .extracting(JournalEvent::toString)
                .anyMatch(event -> event.contains("restarting " + failed.getFirst()
                        + ", which has been unhealthy for 120 s (attempt 1 in region north)"));
    }

    @Test
    void restartsNextInstanceAsSoonAsThePreviousOneHasRecovered() {
        deployAndFail(NODES);
        minutesUntilRestart();

        for (int i = 1; i < NODES; i++) {
            runTicks(20);
            assertThat(agents.restarted()).hasSize(i);
            setVerdict(agents.restarted().getLast(), HealthStatus.HEALTHY);
            assertThat(minutesUntilRestart()).isZero();
        }
    }

    @Test
    void backoffOfOneInstanceDoesNotDelayAnotherThatHangsLater() {
        deployAndFail(1);
        IntStream.range(0, 3).forEach(_ -> minutesUntilRestart());
        runTicks(5);

        NodeId second = instances().getLast().node();
        setVerdict(second, HealthStatus.UNHEALTHY);

        assertThat(minutesUntilRestart()).isEqualTo(2);
        assertThat(agents.restarted()).endsWith(second);
    }

    @Test
    void givesNewInstanceTheProgressDeadlineToBecomeHealthy() {
        NodeId starting = deployAndFail(1).getFirst();
        changeNode(starting, node -> node.withSynchronizedIn(Optional.empty()));

        assertThat(minutesUntilRestart())
                .isEqualTo(RolloutPlan.DEFAULT.progressDeadline().toMinutes());
    }

    @Test
    void doesNotRestartInstanceInMaintenance() {
        changeNode(deployAndFail(1).getFirst(), node -> node.withAdminState(AdminState.MAINTENANCE));

        runTicks(700);

        assertThat(agents.restarted()).isEmpty();
    }

    @Test
    void doesNotRestartInstanceThatRecoveredWhileItsAgentWasUnreachable() {
        NodeId hung = deployAndFail(1).getFirst();
        runTicks(120);
        assertThat(store.<List<ForcedRestart>>read(view -> Workloads.forcedRestartsOf(view, SHOP)))
                .hasSize(1);
        agents.makeUnreachable(agent(1));
        runTicks(2);

        setVerdict(hung, HealthStatus.HEALTHY);
        agents.makeReachable(agent(1));
        runTicks(10);

        assertThat(agents.restarted()).isEmpty();
    }

    @Test
    void doesNotRestartInstanceOnStaleVerdict() {
        ObserverId observer = new ObserverId("observer");
        deployAndFail(1);
        store.heartbeat(observer, "north/a", 1);

        runTicks(200);
        assertThat(agents.restarted()).isEmpty();

        store.heartbeat(observer, "north/a", 1);
        assertThat(minutesUntilRestart()).isZero();
    }

    private void changeNode(NodeId id, UnaryOperator<Node> update) {
        store.change(change -> {
            change.record(entry(EventType.INSTANCES_CHANGED));
            return change.put(update.apply(change.node(id).orElseThrow()));
        });
    }

    @Test
    void stopsNoHealthyInstanceThatAGatewayMayStillRouteTo() {
        deploy(1);
        runTicks(10);
        Set<NodeId> first = agents.running();

        gatewayResponds = false;
        deploy(2);
        runTicks(300);
        assertThat(agents.running()).containsAll(first);

        // Requests that outlast the drain timeout do not delay the termination.
        inFlight = 1;
        gatewayResponds = true;
        runTicks(120);
        assertAllInstancesServe(2);
    }

    @Test
    void doesNotWaitForGatewayOfLostRegionIfFixNeedsTheCapacity() {
        deployWhileSouthIsOff(2);

        runTicks(300);
        assertThat(newest().state()).as("the region's host still responds").isEqualTo(DeploymentState.RUNNING);

        agents.makeUnreachable(agent(3));
        gatewayResponds = false;
        runTicks(300);
        assertThat(newest().state()).as("no gateway responds").isEqualTo(DeploymentState.RUNNING);

        gatewayResponds = true;
        runTicks(300);
        assertThat(newest().state()).isEqualTo(DeploymentState.SUCCEEDED);
        assertThat(instances()).filteredOn(instance -> instance.release() == 2).hasSize(NODES);
    }

    @Test
    void waitsForGatewayOfLostRegionWhileCapacitySuffices() {
        Set<NodeId> first = deployWhileSouthIsOff(10);

        agents.makeUnreachable(agent(3));
        runTicks(300);

        assertThat(newest().state()).isEqualTo(DeploymentState.SUCCEEDED);
        assertThat(agents.running()).containsAll(first);
    }

    /** Starts a second release while a gateway does not respond, and returns the instances of the first. */
    private Set<NodeId> deployWhileSouthIsOff(int capacityOfEachHost) {
        deploy(1);
        runTicks(10);
        RegionId south = new RegionId("south");
        store.change(change -> {
            change.record(entry(EventType.ROUTING_CONTROL_CHANGED));
            change.put(region("south", "a"));
            IntStream.rangeClosed(1, 2).forEach(i -> putHost(change, i, NORTH, capacityOfEachHost));
            putHost(change, 3, south, 1);
            return change.put(new RoutingControl(
                    RoutingControlId.of(south),
                    ControlState.OFF,
                    RoutingControl.FULL_SHARE,
                    change.now(),
                    change.now(),
                    "me",
                    Optional.empty(),
                    Revision.NONE));
        });
        GatewayApi silent = FakeGateway.ofNodes(_ -> {
            throw new ResourceAccessException("timed out");
        });
        reconciler =
                newReconciler(new NodeTraffic(FakeGateway.clientOf(() -> Map.of("north", gateway(), "south", silent))));
        deploy(2);
        return agents.running();
    }

    @Test
    void doesNotCountPauseInPollingTowardLossOfHost() {
        deploy(1);
        runTicks(10);
        List<Instance> before = instances();
        agents.makeUnreachable(agent(1));
        store.change(change -> {
            change.record(entry(EventType.NODE_BECAME_UNHEALTHY));
            before.stream()
                    .filter(instance -> instance.host().equals(new HostId("host-1")))
                    .forEach(instance ->
                            change.put(unhealthy(change.health(instance.node()).orElseThrow())));
            return true;
        });

        clock.advance(LOST_AFTER.multipliedBy(2));
        runTicks(2);

        assertThat(instances()).isEqualTo(before);
    }

    private static TrafficRates trafficAt(double perSecond) {
        return new TrafficRates(
                Map.of(SHOP, Map.of(NORTH, new ResponseRate(perSecond, 0, Duration.ZERO))),
                Map.of(),
                TrafficRates.Coverage.COMPLETE);
    }

    private long running() {
        return instances().stream()
                .filter(instance -> instance.state() == Instance.State.RUNNING)
                .count();
    }

    @Test
    void scalesInstancesWithLoad() {
        enableScaling();
        deploy(1);
        traffic = trafficAt(300);
        runTicks(30);
        assertThat(running()).isEqualTo(NODES);
        traffic = trafficAt(700);
        runTicks(10);
        assertThat(running()).isEqualTo(7);
        traffic = trafficAt(0);
        runTicks(50);
        assertThat(running()).isEqualTo(7);
        reconciler = newReconciler();
        runTicks(59);
        assertThat(running())
                .as("a new lease holder restarts the stabilization window")
                .isEqualTo(7);
        runTicks(30);
        assertThat(running()).isEqualTo(2);
    }

    @Test
    void newRegionReceivesKnownGoodRelease() {
        deploy(1);
        runTicks(10);
        deploy(2);
        store.change(change -> {
            change.record(entry(EventType.DEPLOYMENT_FAILED));
            Deployment second = Workloads.latestDeployment(change, SHOP).orElseThrow();
            Rollout rolledBack = Rollout.waiting(Optional.of(1L), change.now())
                    .transitionTo(Rollout.Phase.ROLLED_BACK, change.now());
            return change.put(
                    RegionResources.DEPLOYMENT,
                    second.withRegions(Map.of(new RegionId("south"), rolledBack))
                            .transitionTo(DeploymentState.FAILED, Optional.of("simulated failure"), change.now()));
        });

        runTicks(10);
        assertThat(instances()).hasSize(NODES).allMatch(instance -> instance.release() == 1);
    }

    @Test
    void deletingApplicationStopsAllInstances() {
        deploy(1);
        runTicks(10);
        store.change(change -> {
            change.record(entry(EventType.APPLICATION_DELETED));
            change.delete(RegionResources.APPLICATION, SHOP);
            return true;
        });

        runTicks(10);
        assertThat(instances()).isEmpty();
        assertThat(nodes()).isEmpty();
        assertThat(agents.running()).isEmpty();
        assertThat(store.<Boolean>read(view -> view.cluster(SHOP).isPresent())).isTrue();
    }

    @Test
    void startsAndStopsNothingWhileApplicationIsPaused() {
        deploy(1);
        runTicks(10);
        Set<NodeId> running = agents.running();
        List<Instance> stored = instances();

        setPaused(Optional.of("imported"));
        deploy(2);
        runTicks(30);

        assertThat(agents.running()).isEqualTo(running);
        assertThat(instances()).isEqualTo(stored);

        setPaused(Optional.empty());
        runTicks(30);
        assertAllInstancesServe(2);
    }

    private void setPaused(Optional<String> reason) {
        store.change(change -> {
            change.record(entry(EventType.APPLICATION_DECLARED));
            Application before =
                    change.resource(RegionResources.APPLICATION, SHOP).orElseThrow();
            return change.put(
                    RegionResources.APPLICATION, new Application(SHOP, before.settings(), reason, before.version()));
        });
    }

    @Test
    void writesNothingInSteadyState() {
        deploy(1);
        runTicks(10);
        Revision before = store.read(StateView::revision);
        for (int i = 0; i < 100; i++) {
            clock.advance(TICK);
            controllerOf(reconciler).runOnce();
        }
        assertThat(store.<Revision>read(StateView::revision)).isEqualTo(before);
    }

    private void enableScaling() {
        Scaling scaling =
                new Scaling(2, 8, Optional.of(100), Optional.empty(), Optional.empty(), Duration.ofMinutes(1));
        store.change(change -> {
            change.record(entry(EventType.APPLICATION_DECLARED));
            Application before =
                    change.resource(RegionResources.APPLICATION, SHOP).orElseThrow();
            return change.put(
                    RegionResources.APPLICATION,
                    new Application(
                            SHOP,
                            new ApplicationSpec(
                                    Map.of(
                                            NORTH,
                                            new ApplicationSpec.RegionSettings(
                                                    NODES, Map.of(), Optional.of(scaling), Resources.NONE)),
                                    RolloutPlan.DEFAULT,
                                    Duration.ofSeconds(5)),
                            before.version()));
        });
    }

    /** Declares and deploys a second application with one instance. */
    private ClusterId deployOther(String name, Resources resources) {
        ClusterId id = new ClusterId(name);
        var regional = new ApplicationSpec.RegionSettings(1, Map.of(), Optional.empty(), resources);
        store.change(change -> {
            change.record(entry(EventType.APPLICATION_DECLARED));
            change.put(cluster(name));
            return change.put(
                    RegionResources.APPLICATION,
                    new Application(
                            id,
                            new ApplicationSpec(Map.of(NORTH, regional), RolloutPlan.DEFAULT, TICK),
                            Revision.NONE));
        });
        deploy(id, 1);
        return id;
    }

    private void assertShopDeploysAndScales() {
        enableScaling();
        deploy(1);
        traffic = trafficAt(300);
        runTicks(30);
        assertAllInstancesServe(1);
        traffic = trafficAt(700);
        runTicks(10);
        assertThat(running()).isEqualTo(7);
    }

    @Test
    void exceptionForOneApplicationDoesNotBlockDeploymentOrScalingOfOthers() {
        ClusterId broken = deployOther("broken", Resources.NONE);
        instrumented.beforeCommit(change -> {
            if (!change.nodesOf(broken).isEmpty()) {
                throw new IllegalStateException("simulated failure");
            }
        });

        assertShopDeploysAndScales();
    }

    @Test
    void applicationThatCannotBeLoadedDoesNotBlockOthers() {
        deployOther("broken", new Resources(Optional.of("not a quantity"), Optional.empty()));

        assertShopDeploysAndScales();
    }

    @Test
    void makesNoTransactionsWhileIdleOrWithoutLease() {
        enableScaling();
        deploy(1);
        traffic = trafficAt(300);
        runTicks(30);
        WorkloadReconciler standby = newReconciler();
        controllerOf(standby).runOnce();
        int before = instrumented.transactions();

        for (int i = 0; i < 20; i++) {
            clock.advance(TICK);
            controllerOf(reconciler).runOnce();
            standby.onStoreChanged();
            controllerOf(standby).runOnce();
        }

        assertThat(instrumented.transactions()).isEqualTo(before);
    }
}
