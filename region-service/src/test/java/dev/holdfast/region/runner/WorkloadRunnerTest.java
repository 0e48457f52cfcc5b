package dev.holdfast.region.runner;

import static dev.holdfast.model.StoreFixtures.cluster;
import static dev.holdfast.model.StoreFixtures.entry;
import static dev.holdfast.model.StoreFixtures.healthy;
import static dev.holdfast.model.StoreFixtures.region;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.GatewayTrafficApi;
import dev.holdfast.api.NodeTrafficView;
import dev.holdfast.model.deployment.Application;
import dev.holdfast.model.deployment.ApplicationSettings;
import dev.holdfast.model.deployment.Artifact;
import dev.holdfast.model.deployment.Deployment;
import dev.holdfast.model.deployment.DeploymentState;
import dev.holdfast.model.deployment.Host;
import dev.holdfast.model.deployment.HostId;
import dev.holdfast.model.deployment.Instance;
import dev.holdfast.model.deployment.Release;
import dev.holdfast.model.deployment.Resources;
import dev.holdfast.model.deployment.Rollout;
import dev.holdfast.model.deployment.RolloutPlan;
import dev.holdfast.model.deployment.Scaling;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.platform.store.HeldLease;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.Endpoint;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.model.topology.ZoneId;
import dev.holdfast.region.SettableClock;
import dev.holdfast.region.kubernetes.KubernetesDesk;
import dev.holdfast.region.load.Rate;
import dev.holdfast.region.load.Traffic;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** On hosts that do as they are told, with observers that find healthy whatever runs. */
class WorkloadRunnerTest {

    private static final ClusterId SHOP = new ClusterId("shop");
    private static final RegionId NORTH = new RegionId("north");
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final Duration LOST_AFTER = Duration.ofSeconds(30);
    private static final int NODES = 3;

    private final SettableClock clock = new SettableClock();
    private final InMemoryClusterStateStore store = new InMemoryClusterStateStore(clock);
    private final PretendedHosts hosts = new PretendedHosts();
    private final AtomicInteger made = new AtomicInteger();
    private Traffic traffic = Traffic.NONE;
    private WorkloadRunner runner = replica();

    private WorkloadRunner replica() {
        return replica(new GatewayDesk(() -> Map.of("gateway", gateway()), Runnable::run));
    }

    private WorkloadRunner replica(GatewayDesk gateways) {
        return new WorkloadRunner(
                store,
                new HeldLease(
                        store, "deployments", "replica-" + made.incrementAndGet(), TICK.multipliedBy(3), this::nanos),
                new WorkloadRunner.Reach(
                        new HostDesk(hosts::at, Runnable::run, this::nanos, LOST_AFTER),
                        new KubernetesDesk(Map.of(), Runnable::run, this::nanos),
                        gateways,
                        () -> traffic),
                () -> "i" + made.incrementAndGet(),
                TICK,
                Thread.ofVirtual().factory());
    }

    /** It has led everybody elsewhere as soon as the store says so. */
    private GatewayTrafficApi gateway() {
        return cluster -> store.<List<Node>>read(view -> view.nodesOf(cluster)).stream()
                .map(node ->
                        new NodeTrafficView(node.id(), node.adminState() == AdminState.ENABLED, 0, 0, 0, Duration.ZERO))
                .toList();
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
            IntStream.rangeClosed(1, 2)
                    .forEach(i -> change.workloads()
                            .put(new Host(
                                    new HostId("host-" + i),
                                    NORTH,
                                    new ZoneId("a"),
                                    agent(i),
                                    "10.0.0." + i,
                                    20_000,
                                    10,
                                    Revision.NONE)));
            return change.workloads()
                    .put(new Application(
                            SHOP,
                            new ApplicationSettings(
                                    Map.of(NORTH, new ApplicationSettings.InRegion(NODES, Map.of("LEVEL", "debug"))),
                                    RolloutPlan.DEFAULT,
                                    Duration.ofSeconds(5)),
                            Revision.NONE));
        });
    }

    private void deploy(long number) {
        store.change(change -> {
            change.record(entry(EventType.DEPLOYMENT_STARTED));
            return change.workloads()
                    .put(new Deployment(
                            SHOP,
                            number,
                            new Release(
                                    "1." + number,
                                    new Artifact(URI.create("http://files/shop"), "a".repeat(64)),
                                    List.of("{artifact}"),
                                    Map.of("LEVEL", "info", "VERSION", "1." + number)),
                            RolloutPlan.DEFAULT,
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

    private void pass(int ticks) {
        for (int i = 0; i < ticks; i++) {
            clock.advance(TICK);
            runner.step();
            observe();
        }
    }

    private void observe() {
        Set<NodeId> running = hosts.running();
        store.change(change -> {
            change.record(entry(EventType.NODE_BECAME_HEALTHY));
            change.nodesOf(SHOP).stream()
                    .filter(node -> running.contains(node.id())
                            && change.health(node.id()).isEmpty())
                    .forEach(node -> {
                        change.put(healthy(node.id().value()));
                        change.put(node.withSynchronisedIn(Optional.of(0L)));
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
                "nobody answers",
                before.version());
    }

    private List<Instance> instances() {
        return store.read(view -> view.workloads().instancesOf(SHOP));
    }

    private Deployment newest() {
        return store.<Optional<Deployment>>read(view -> view.workloads().newestDeployment(SHOP))
                .orElseThrow();
    }

    private List<Node> nodes() {
        return store.read(view -> view.nodesOf(SHOP));
    }

    private void allServe(long release) {
        assertThat(newest().state()).isEqualTo(DeploymentState.SUCCEEDED);
        assertThat(instances())
                .hasSize(NODES)
                .allMatch(instance -> instance.release() == release && instance.state() == Instance.State.RUNNING);
        assertThat(nodes())
                .extracting(Node::id)
                .containsExactlyInAnyOrderElementsOf(
                        instances().stream().map(Instance::node).toList());
        assertThat(nodes()).allMatch(node -> node.weight() > 0);
        assertThat(hosts.running())
                .isEqualTo(instances().stream().map(Instance::node).collect(Collectors.toSet()));
    }

    @Test
    void releasesFollowOneAnotherAndNothingIsLeftBehind() {
        deploy(1);
        pass(10);
        allServe(1);
        assertThat(instances()).extracting(Instance::host).contains(new HostId("host-1"), new HostId("host-2"));
        assertThat(hosts.orders().values())
                .allMatch(order -> order.environment().equals(Map.of("LEVEL", "debug", "VERSION", "1.1")));

        deploy(2);
        pass(30);
        allServe(2);
    }

    @Test
    void anotherReplicaGoesOnWhereverOneHasStopped() {
        deploy(1);
        for (int i = 0; i < 20; i++) {
            pass(1);
            runner = replica();
            clock.advance(TICK.multipliedBy(3));
        }
        allServe(1);
        deploy(2);
        for (int i = 0; i < 60; i++) {
            pass(1);
            runner = replica();
            clock.advance(TICK.multipliedBy(3));
        }
        allServe(2);
    }

    @Test
    void whoHasLostTheLeadForgetsWhatGatewaysHaveSaid() {
        GatewayDesk gateways = new GatewayDesk(() -> Map.of("gateway", gateway()), Runnable::run);
        WorkloadRunner first = replica(gateways);
        runner = first;
        deploy(1);
        pass(10);
        deploy(2);
        pass(3);
        assertThat(gateways.traffic(SHOP)).isNotEmpty();
        clock.advance(TICK.multipliedBy(4));
        runner = replica();
        pass(1);
        first.step();
        assertThat(gateways.traffic(SHOP)).isEmpty();
    }

    @Test
    void whatALostHostRanIsRunElsewhereAndEndedThereWhenItIsBack() {
        deploy(1);
        pass(10);
        hosts.isSilent(agent(1));
        store.change(change -> {
            change.record(entry(EventType.NODE_BECAME_UNHEALTHY));
            change.workloads().instancesOf(SHOP).stream()
                    .filter(instance -> instance.host().equals(new HostId("host-1")))
                    .forEach(instance ->
                            change.put(unhealthy(change.health(instance.node()).orElseThrow())));
            return true;
        });

        pass(Math.toIntExact(LOST_AFTER.toSeconds()) + 60);
        assertThat(instances().stream().filter(instance -> instance.host().equals(new HostId("host-2"))))
                .hasSize(NODES);

        hosts.answers(agent(1));
        pass(10);
        allServe(1);
    }

    private static Traffic serving(double perSecond) {
        return new Traffic(
                Map.of(SHOP, Map.of(NORTH, new Rate(perSecond, 0, Duration.ZERO))), Map.of(), Traffic.Told.ALL);
    }

    private long running() {
        return instances().stream()
                .filter(instance -> instance.state() == Instance.State.RUNNING)
                .count();
    }

    @Test
    void asManyInstancesServeAsTheLoadNeeds() {
        Scaling scaling =
                new Scaling(2, 8, Optional.of(100), Optional.empty(), Optional.empty(), Duration.ofMinutes(1));
        store.change(change -> {
            change.record(entry(EventType.APPLICATION_DECLARED));
            Application before = change.workloads().application(SHOP).orElseThrow();
            return change.workloads()
                    .put(new Application(
                            SHOP,
                            new ApplicationSettings(
                                    Map.of(
                                            NORTH,
                                            new ApplicationSettings.InRegion(
                                                    NODES, Map.of(), Optional.of(scaling), Resources.NONE)),
                                    RolloutPlan.DEFAULT,
                                    Duration.ofSeconds(5)),
                            before.version()));
        });
        deploy(1);
        traffic = serving(300);
        pass(30);
        assertThat(running()).isEqualTo(NODES);
        traffic = serving(700);
        pass(10);
        assertThat(running()).isEqualTo(7);
        traffic = serving(0);
        pass(50);
        assertThat(running()).isEqualTo(7);
        runner = replica();
        pass(59);
        assertThat(running()).as("the next replica has to see for itself").isEqualTo(7);
        pass(30);
        assertThat(running()).isEqualTo(2);
    }

    @Test
    void aRegionThatIsNewGetsWhatIsKnownToWork() {
        deploy(1);
        pass(10);
        deploy(2);
        store.change(change -> {
            change.record(entry(EventType.DEPLOYMENT_FAILED));
            Deployment second = change.workloads().newestDeployment(SHOP).orElseThrow();
            Rollout back = Rollout.waiting(Optional.of(1L), change.now()).enters(Rollout.Phase.RETURNED, change.now());
            return change.workloads()
                    .put(second.with(Map.of(new RegionId("south"), back))
                            .enters(DeploymentState.FAILED, Optional.of("it was bad"), change.now()));
        });

        pass(10);
        assertThat(instances()).hasSize(NODES).allMatch(instance -> instance.release() == 1);
    }

    @Test
    void anApplicationThatIsDeletedEndsEverywhere() {
        deploy(1);
        pass(10);
        store.change(change -> {
            change.record(entry(EventType.APPLICATION_DELETED));
            change.workloads().delete(SHOP);
            return true;
        });

        pass(10);
        assertThat(instances()).isEmpty();
        assertThat(nodes()).isEmpty();
        assertThat(hosts.running()).isEmpty();
        assertThat(store.<Boolean>read(view -> view.cluster(SHOP).isPresent())).isTrue();
    }

    @Test
    void nothingIsWrittenWhileNothingChanges() {
        deploy(1);
        pass(10);
        Revision before = store.read(StateView::revision);
        for (int i = 0; i < 100; i++) {
            clock.advance(TICK);
            runner.step();
        }
        assertThat(store.<Revision>read(StateView::revision)).isEqualTo(before);
    }
}
