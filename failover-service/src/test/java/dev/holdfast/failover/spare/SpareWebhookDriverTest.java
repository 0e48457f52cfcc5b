package dev.holdfast.failover.spare;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.client.HookClientFactory;
import dev.holdfast.failover.hook.HookServer;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.hook.FailoverHook;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.policy.WebhookSettings;
import dev.holdfast.model.replication.ClusterSpares;
import dev.holdfast.model.replication.PendingSpareWork;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.secret.SecretFiles;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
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

/** Tests webhook-activated spares with two replicas, the in-memory store and a real hook server. */
class SpareWebhookDriverTest {

    private static final ClusterId SHOP = new ClusterId("shop");
    private static final NodeId A = new NodeId("shop-a");
    private static final NodeId SPARE = new NodeId("shop-s");
    private static final Instant START = Instant.parse("2026-01-02T03:04:05Z");

    private final List<Fixture> fixtures = new ArrayList<>();

    /** Thrown to simulate a process crash. */
    private static final class SimulatedCrash extends Error {
        private static final long serialVersionUID = 1;
    }

    /** A replica that can crash before or after a store transaction, or before a call, without releasing its leases. */
    private static final class Replica {

        private final Controller<ClusterId> reconciler;
        private int boundaries;
        private int crashAtBoundary = Integer.MAX_VALUE;
        private boolean crashed;

        Replica(Fixture fixture, String name) {
            ClusterStateStore crashingStore = ClusterStateStore.class.cast(Proxy.newProxyInstance(
                    ClusterStateStore.class.getClassLoader(),
                    new Class<?>[] {ClusterStateStore.class},
                    (proxy, method, arguments) -> {
                        boolean isStep = method.getName().equals("change");
                        crashIfDue(isStep);
                        try {
                            Object result = method.invoke(fixture.store, arguments);
                            crashIfDue(isStep);
                            return result;
                        } catch (InvocationTargetException e) {
                            throw e.getCause();
                        }
                    }));
            reconciler = SpareFixtures.controller(
                    new ReconcilerRuntime(
                            crashingStore, fixture.store, name, fixture::nanos, new SimpleMeterRegistry()),
                    fixture.stateReplica,
                    new HookClientFactory(
                            timeout -> {
                                crashIfDue(true);
                                return SpareFixtures.HOOK_CLIENTS.clients().apply(timeout);
                            },
                            SecretFiles.NONE));
        }

        private void crashIfDue(boolean isStep) {
            if (isStep && ++boundaries == crashAtBoundary) {
                crashed = true;
            }
            if (crashed) {
                throw new SimulatedCrash();
            }
        }

        void reconcile() {
            if (!crashed) {
                reconciler.runOnce();
            }
        }
    }

    /** Nodes a and b serve, and s is the spare. */
    private static final class Fixture implements AutoCloseable {

        private volatile Instant now = START;
        private final HookServer server = new HookServer();
        private final InMemoryClusterStateStore store = new InMemoryClusterStateStore(() -> now);
        private final ClusterStateReplica stateReplica = new ClusterStateReplica(
                store, ClusterState.EMPTY, Thread.ofPlatform().daemon().factory());
        private final Replica first = new Replica(this, "first");
        private final Replica second = new Replica(this, "second");
        /** Whether both replicas reconcile on every tick. */
        private boolean bothReplicasActive;

        Fixture() {
            SpareFixtures.declareShop(store, settings -> StoreFixtures.withWebhook(settings, webhook()));
            for (String node : List.of("shop-a", "shop-b", "shop-s")) {
                setHealth(new NodeId(node), HealthStatus.HEALTHY);
            }
            stateReplica.start();
        }

        private WebhookSettings webhook() {
            return new WebhookSettings(
                    Optional.of(server.url("/fence")),
                    server.url("/promote"),
                    Optional.of(server.url("/verify")),
                    Optional.of(server.url("/rejoin")),
                    Optional.empty(),
                    Duration.ofSeconds(1),
                    Optional.of(Secret.of("Bearer secret")),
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

        void setHealth(NodeId node, HealthStatus status) {
            store.change(change -> {
                change.record(StoreFixtures.entry(EventType.NODE_BECAME_HEALTHY).about(SHOP, node));
                return change.put(new NodeHealth(
                        node,
                        status,
                        Optional.of(status),
                        0,
                        now,
                        "test",
                        change.health(node).map(NodeHealth::version).orElse(Revision.NONE),
                        false));
            });
        }

        /**
         * Advances time and reconciles until the condition holds. The second replica takes over if the first has
         * crashed.
         */
        void runUntil(BooleanSupplier condition) {
            for (int round = 0; round < 1_000 && !condition.getAsBoolean(); round++) {
                now = now.plus(SpareFixtures.TIMINGS.tickInterval());
                SpareFixtures.awaitReplica(stateReplica, store);
                first.reconcile();
                if (first.crashed || bothReplicasActive) {
                    SpareFixtures.awaitReplica(stateReplica, store);
                    second.reconcile();
                }
            }
            assertThat(condition.getAsBoolean())
                    .as("condition is met: %s after %s", spares(), types())
                    .isTrue();
        }

        ClusterSpares spares() {
            return store.<Optional<ClusterSpares>>read(view -> view.spares(SHOP))
                    .orElse(ClusterSpares.none(SHOP));
        }

        boolean isSettled(boolean active) {
            return spares().isActive(SPARE) == active && spares().pendingWork().equals(PendingSpareWork.NONE);
        }

        List<EventType> types() {
            return store.<List<EventType>>read(view -> view.journal(JournalFilter.ALL, Optional.empty(), 1_000).stream()
                            .map(event -> event.entry().type())
                            .filter(type ->
                                    !type.name().startsWith("NODE_BECAME") && type != EventType.CLUSTER_DECLARED)
                            .toList())
                    .reversed();
        }

        /** Returns the called paths, once per idempotency key, in order of first call. */
        List<String> calledPaths() {
            return server.calls().stream()
                    .collect(Collectors.toMap(
                            HookServer.Call::key, HookServer.Call::path, (one, same) -> one, LinkedHashMap::new))
                    .values()
                    .stream()
                    .toList();
        }

        @Override
        public void close() {
            stateReplica.close();
            server.close();
        }
    }

    private Fixture newFixture() {
        Fixture fixture = new Fixture();
        fixtures.add(fixture);
        return fixture;
    }

    @AfterEach
    void stop() {
        fixtures.forEach(Fixture::close);
    }

    private static void failAndRecoverNode(Fixture fixture) {
        fixture.setHealth(A, HealthStatus.UNHEALTHY);
        fixture.runUntil(() -> fixture.isSettled(true));
        fixture.setHealth(A, HealthStatus.HEALTHY);
        fixture.runUntil(() -> fixture.isSettled(false));
    }

    private static void assertEachWasDoneOnce(Fixture fixture) {
        assertThat(fixture.types())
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
        assertThat(fixture.calledPaths())
                .containsExactlyInAnyOrder("/fence", "/before", "/promote", "/verify", "/after", "/rejoin", "/rejoin")
                .containsSubsequence("/fence", "/promote", "/verify", "/rejoin", "/rejoin");
    }

    @Test
    void callsWebhookForEachStepWithNodeDetails() {
        Fixture fixture = newFixture();
        failAndRecoverNode(fixture);

        assertEachWasDoneOnce(fixture);
        assertThat(fixture.server.calls()).hasSize(7);
        HookServer.Call promote = fixture.server.calls("/promote").getFirst();
        assertThat(promote.key()).isEqualTo("shop-2-promote-shop-s");
        assertThat(promote.authorization()).contains("Bearer secret");
        assertThat(promote.document())
                .containsEntry("node", SPARE.value())
                .containsEntry("replaces", A.value())
                .containsEntry("epoch", 2);
        assertThat(fixture.server.calls("/rejoin"))
                .extracting(call -> call.field("node") + " " + call.field("role"))
                .containsExactly("shop-a ACTIVE", "shop-s SPARE");
        assertThat(fixture.server.calls("/after")).singleElement().satisfies(call -> {
            assertThat(call.field("outcome")).isEqualTo("COMPLETED");
            assertThat(call.field("from")).isEqualTo(A.value());
            assertThat(call.field("to")).isEqualTo(SPARE.value());
        });
    }

    /** Crashes at each boundary in turn. A request without a recorded response is repeated with the same key. */
    @Test
    void anotherReplicaCompletesWorkAfterCrashWithoutDuplicates() {
        Fixture reference = newFixture();
        failAndRecoverNode(reference);
        int boundaries = reference.first.boundaries;
        assertThat(boundaries).isGreaterThan(20);
        for (int boundary = 1; boundary <= boundaries; boundary++) {
            Fixture fixture = newFixture();
            fixture.first.crashAtBoundary = boundary;
            failAndRecoverNode(fixture);
            assertThat(fixture.first.crashed)
                    .as("crashed at boundary %d", boundary)
                    .isTrue();
            assertEachWasDoneOnce(fixture);
        }
    }

    @Test
    void onlyOneReplicaCallsWebhooks() {
        Fixture fixture = newFixture();
        fixture.bothReplicasActive = true;
        failAndRecoverNode(fixture);

        assertEachWasDoneOnce(fixture);
        assertThat(fixture.server.calls()).hasSize(7);
    }

    @Test
    void stoppingReplicaHandsOverImmediately() {
        Fixture fixture = newFixture();
        fixture.server.respondWith(call -> call.path().equals("/promote") ? 503 : 200);
        fixture.setHealth(A, HealthStatus.UNHEALTHY);
        fixture.runUntil(() -> !fixture.server.calls("/promote").isEmpty());
        fixture.first.reconciler.stop();
        fixture.first.crashed = true;
        fixture.server.respondWith(call -> 200);
        Instant stoppedAt = fixture.now;
        fixture.runUntil(() -> fixture.spares().isActive(SPARE));
        assertThat(Duration.between(stoppedAt, fixture.now)).isLessThan(SpareFixtures.TIMINGS.leaseTimeToLive());
    }
}
