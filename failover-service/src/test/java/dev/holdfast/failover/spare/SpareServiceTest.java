package dev.holdfast.failover.spare;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.hook.HookServer;
import dev.holdfast.failover.primary.PrimaryRunner;
import dev.holdfast.failover.report.FailoverMetrics;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.replication.ClusterSpares;
import dev.holdfast.model.replication.FailoverHook;
import dev.holdfast.model.replication.FailoverPolicy;
import dev.holdfast.model.replication.SpareWork;
import dev.holdfast.model.replication.WebhookSettings;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Spares that webhooks activate, minded by two replicas over the store's twin and a real server of hooks. */
class SpareServiceTest {

    private static final ClusterId SHOP = new ClusterId("shop");
    private static final NodeId A = new NodeId("shop-a");
    private static final NodeId SPARE = new NodeId("shop-s");
    private static final Instant START = Instant.parse("2026-01-02T03:04:05Z");

    private final List<World> worlds = new ArrayList<>();

    /** What a dead process says. */
    private static final class Dead extends Error {
        private static final long serialVersionUID = 1;
    }

    /** A replica that may die before or after a change of the store, or before a call. It gives nothing back then. */
    private static final class Replica {

        private final SpareRunner runner;
        private int boundaries;
        private int struck = Integer.MAX_VALUE;
        private boolean dead;

        Replica(World world, String name) {
            ClusterStateStore mortal = ClusterStateStore.class.cast(Proxy.newProxyInstance(
                    ClusterStateStore.class.getClassLoader(),
                    new Class<?>[] {ClusterStateStore.class},
                    (proxy, method, arguments) -> {
                        boolean isStep = method.getName().equals("change");
                        pass(isStep);
                        try {
                            Object result = method.invoke(world.store, arguments);
                            pass(isStep);
                            return result;
                        } catch (InvocationTargetException e) {
                            throw e.getCause();
                        }
                    }));
            SimpleMeterRegistry registry = new SimpleMeterRegistry();
            runner = SpareRunners.of(
                    new PrimaryRunner.SharedState(mortal, world.store, world.copy),
                    timeout -> {
                        pass(true);
                        return SpareRunners.WEB.within(timeout);
                    },
                    new PrimaryRunner.Self(name, world::nanos, new FailoverMetrics(registry, world.store)),
                    registry);
        }

        private void pass(boolean isStep) {
            if (isStep && ++boundaries == struck) {
                dead = true;
            }
            if (dead) {
                throw new Dead();
            }
        }

        void sweep() {
            if (!dead) {
                try {
                    runner.sweep(() -> {});
                } catch (Dead _) {
                    // Nobody hears of it.
                }
            }
        }
    }

    /** Nodes a and b serve, and s is the spare. */
    private static final class World implements AutoCloseable {

        private volatile Instant now = START;
        private final HookServer server = new HookServer();
        private final InMemoryClusterStateStore store = new InMemoryClusterStateStore(() -> now);
        private final ClusterStateReplica copy = new ClusterStateReplica(
                store, ClusterState.EMPTY, Thread.ofPlatform().daemon().factory());
        private final Replica first = new Replica(this, "first");
        private final Replica second = new Replica(this, "second");
        /** Whether both replicas look all the time. */
        private boolean together;

        World() {
            SpareRunners.declareShop(store, settings -> settings.webhook(Optional.of(webhook())));
            for (String node : List.of("shop-a", "shop-b", "shop-s")) {
                verdict(new NodeId(node), HealthStatus.HEALTHY);
            }
            copy.start();
        }

        private WebhookSettings webhook() {
            return new WebhookSettings(
                    Optional.of(server.url("/fence")),
                    server.url("/promote"),
                    Optional.of(server.url("/verify")),
                    Optional.of(server.url("/rejoin")),
                    Optional.empty(),
                    Duration.ofSeconds(1),
                    Optional.of("Bearer secret"),
                    FailoverPolicy.Timing.DEFAULT,
                    FailoverPolicy.Flapping.DEFAULT,
                    List.of(hook("before", FailoverHook.When.BEFORE), hook("after", FailoverHook.When.AFTER)));
        }

        private FailoverHook hook(String name, FailoverHook.When when) {
            return new FailoverHook(
                    name,
                    server.url("/" + name),
                    when,
                    Duration.ofSeconds(1),
                    FailoverHook.OnFailure.CONTINUE,
                    Optional.empty());
        }

        long nanos() {
            return Duration.between(START, now).toNanos();
        }

        void verdict(NodeId node, HealthStatus status) {
            store.change(change -> {
                change.record(StoreFixtures.entry(EventType.NODE_BECAME_HEALTHY).about(SHOP, node));
                return change.put(new NodeHealth(
                        node,
                        status,
                        Optional.of(status),
                        0,
                        now,
                        "test",
                        change.health(node).map(NodeHealth::version).orElse(Revision.NONE)));
            });
        }

        /** Lets time pass and the first replica look, and the second when that is dead, until it has come about. */
        void until(BooleanSupplier condition) {
            for (int round = 0; round < 1_000 && !condition.getAsBoolean(); round++) {
                now = now.plus(SpareRunners.TIMINGS.tickInterval());
                SpareRunners.await(copy, store);
                first.sweep();
                if (first.dead || together) {
                    SpareRunners.await(copy, store);
                    second.sweep();
                }
            }
            assertThat(condition.getAsBoolean())
                    .as("came about: %s after %s", spares(), types())
                    .isTrue();
        }

        ClusterSpares spares() {
            return store.<Optional<ClusterSpares>>read(view -> view.spares(SHOP))
                    .orElse(ClusterSpares.none(SHOP));
        }

        boolean isAtRest(boolean active) {
            return spares().isActive(SPARE) == active && spares().work().equals(SpareWork.NONE);
        }

        List<EventType> types() {
            return store.<List<EventType>>read(view -> view.journal(JournalFilter.ALL, Optional.empty(), 1_000).stream()
                            .map(event -> event.entry().type())
                            .filter(type ->
                                    !type.name().startsWith("NODE_BECAME") && type != EventType.CLUSTER_DECLARED)
                            .toList())
                    .reversed();
        }

        /** The paths that were called, each once for each key, in the order of the first calls. */
        List<String> asked() {
            return server.calls().stream()
                    .collect(Collectors.toMap(
                            HookServer.Call::key, HookServer.Call::path, (one, same) -> one, LinkedHashMap::new))
                    .values()
                    .stream()
                    .toList();
        }

        @Override
        public void close() {
            copy.close();
            server.close();
        }
    }

    private World world() {
        World world = new World();
        worlds.add(world);
        return world;
    }

    @AfterEach
    void stop() {
        worlds.forEach(World::close);
    }

    /** A node is lost and comes back. */
    private static void play(World world) {
        world.verdict(A, HealthStatus.UNHEALTHY);
        world.until(() -> world.isAtRest(true));
        world.verdict(A, HealthStatus.HEALTHY);
        world.until(() -> world.isAtRest(false));
    }

    private static void assertEachWasDoneOnce(World world) {
        assertThat(world.types())
                .containsExactlyInAnyOrder(
                        EventType.FAILOVER_STARTED,
                        EventType.HOOK_CALLED,
                        EventType.FAILOVER_PROMOTING,
                        EventType.FAILOVER_VERIFYING,
                        EventType.SPARE_ACTIVATED,
                        EventType.FAILOVER_COMPLETED,
                        EventType.HOOK_CALLED,
                        EventType.NODE_REJOINED,
                        EventType.SPARE_RELEASED,
                        EventType.NODE_REJOINED)
                .containsSubsequence(
                        EventType.FAILOVER_STARTED,
                        EventType.FAILOVER_PROMOTING,
                        EventType.FAILOVER_VERIFYING,
                        EventType.SPARE_ACTIVATED,
                        EventType.FAILOVER_COMPLETED,
                        EventType.SPARE_RELEASED);
        assertThat(world.asked())
                .containsExactlyInAnyOrder("/fence", "/before", "/promote", "/verify", "/after", "/rejoin", "/rejoin")
                .containsSubsequence("/fence", "/promote", "/verify", "/rejoin", "/rejoin");
    }

    @Test
    void theServiceIsAskedForEachStepAndToldWhomItIsAbout() {
        World world = world();
        play(world);

        assertEachWasDoneOnce(world);
        assertThat(world.server.calls()).hasSize(7);
        HookServer.Call promote = world.server.calls("/promote").getFirst();
        assertThat(promote.key()).isEqualTo("shop-2-promote-shop-s");
        assertThat(promote.authorization()).contains("Bearer secret");
        assertThat(promote.document())
                .containsEntry("node", SPARE.value())
                .containsEntry("replaces", A.value())
                .containsEntry("epoch", 2);
        assertThat(world.server.calls("/rejoin"))
                .extracting(call -> call.told("node") + " " + call.told("role"))
                .containsExactly("shop-a ACTIVE", "shop-s SPARE");
        assertThat(world.server.calls("/after")).singleElement().satisfies(call -> {
            assertThat(call.told("outcome")).isEqualTo("COMPLETED");
            assertThat(call.told("from")).isEqualTo(A.value());
            assertThat(call.told("to")).isEqualTo(SPARE.value());
        });
    }

    /** At each boundary in turn. What was asked and not heard of is asked again, with the same key. */
    @Test
    void anotherReplicaEndsWhatADeadOneHasBegunAndNothingIsDoneTwice() {
        World whole = world();
        play(whole);
        int boundaries = whole.first.boundaries;
        assertThat(boundaries).isGreaterThan(20);
        for (int boundary = 1; boundary <= boundaries; boundary++) {
            World world = world();
            world.first.struck = boundary;
            play(world);
            assertThat(world.first.dead).as("struck at %d", boundary).isTrue();
            assertEachWasDoneOnce(world);
        }
    }

    @Test
    void ofTwoReplicasOneAsks() {
        World world = world();
        world.together = true;
        play(world);

        assertEachWasDoneOnce(world);
        assertThat(world.server.calls()).hasSize(7);
    }

    @Test
    void aReplicaThatStopsLeavesTheRestToTheOthersAtOnce() {
        World world = world();
        world.server.answers(call -> call.path().equals("/promote") ? 503 : 200);
        world.verdict(A, HealthStatus.UNHEALTHY);
        world.until(() -> !world.server.calls("/promote").isEmpty());
        world.first.runner.close();
        world.first.dead = true;
        world.server.answers(call -> 200);
        Instant left = world.now;
        world.until(() -> world.spares().isActive(SPARE));
        assertThat(Duration.between(left, world.now)).isLessThan(SpareRunners.TIMINGS.leaseTimeToLive());
    }
}
