package dev.holdfast.failover.primary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.agent.OrderAction;
import dev.holdfast.failover.agent.AgentSurvey;
import dev.holdfast.failover.hook.HookServer;
import dev.holdfast.failover.promotion.OperatorRequest;
import dev.holdfast.failover.report.FailoverMetrics;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverHook;
import dev.holdfast.model.replication.FailoverHook.OnFailure;
import dev.holdfast.model.replication.FailoverHook.When;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.HookRuns;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.StoreFixtures;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The hooks of failovers as the keeping of primaries calls them: a real server of hooks, pretended agents. */
class HookKeepingTest {

    private static final ClusterId DB = new ClusterId("db");
    private static final NodeId A = PretendedClusters.node(DB, "a");

    private final PretendedClusters world = new PretendedClusters();
    private final HookServer server = new HookServer();
    private final ExecutorService orders = Executors.newVirtualThreadPerTaskExecutor();
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final List<AutoCloseable> running = new ArrayList<>();
    private final FailoverDesk desk = new FailoverDesk(world.store, new AgentSurvey(world.calls, System::nanoTime));

    HookKeepingTest() {
        world.declare(DB.value());
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable one : running) {
            one.close();
        }
        server.close();
        orders.close();
    }

    private FailoverHook hook(String name, When when, OnFailure onFailure) {
        return new FailoverHook(
                name, server.url("/" + name), when, Duration.ofMillis(500), onFailure, Optional.empty());
    }

    private void declare(FailoverHook... hooks) {
        world.setHooks(DB, List.of(hooks));
    }

    private PrimaryLoop replica() {
        ClusterStateReplica copy = new ClusterStateReplica(
                world.store, ClusterState.EMPTY, Thread.ofPlatform().daemon().factory());
        PrimaryLoop loop = new PrimaryLoop(
                new PrimaryRunner.SharedState(world.store, world.store, copy),
                new PrimaryRunner.Reach(world.calls, world.web, orders),
                new PrimaryTimings(Duration.ofMillis(20), Duration.ofMillis(500), Duration.ofMillis(20)),
                new PrimaryRunner.Self(
                        "replica-" + running.size(), System::nanoTime, new FailoverMetrics(registry, world.store)),
                Thread.ofPlatform().factory());
        copy.start();
        loop.start();
        running.add(loop);
        running.add(copy);
        world.await(DB, () -> world.isWhole(DB));
        return loop;
    }

    private void switchOver() {
        FailoverDesk.Outcome outcome =
                world.request(DB, epoch -> new OperatorRequest.Switchover(epoch, "me", Optional.empty(), "new kernel"));
        assertThat(outcome.refused()).isEmpty();
    }

    private boolean isDone(long epoch) {
        return world.epoch(DB) > epoch
                && world.phase(DB) == FailoverPhase.STEADY
                && world.primary(DB).hooks().equals(HookRuns.NONE);
    }

    private boolean isFenced(NodeId node) {
        return world.agent(node).obeyed.stream().anyMatch(order -> order.action() instanceof OrderAction.Fence);
    }

    private double counted(String hook, String outcome) {
        return registry.get("holdfast.failover.hooks")
                .tags("cluster", "db", "hook", hook, "outcome", outcome)
                .counter()
                .count();
    }

    @Test
    void aSwitchoverStopsThePrimaryOnlyOnceTheHooksBeforeItHaveAnswered() throws InterruptedException {
        CountDownLatch asked = new CountDownLatch(1);
        CountDownLatch answer = new CountDownLatch(1);
        declare(hook("ask", When.BEFORE, OnFailure.REFUSE), hook("tell", When.AFTER, OnFailure.CONTINUE));
        replica();
        long epoch = world.epoch(DB);
        List<Boolean> fencedWhenAsked = new ArrayList<>();
        server.answers(call -> {
            if (call.path().equals("/ask")) {
                fencedWhenAsked.add(isFenced(A));
                asked.countDown();
                try {
                    answer.await(10, TimeUnit.SECONDS);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
                fencedWhenAsked.add(isFenced(A));
            }
            return 200;
        });

        switchOver();
        assertThat(asked.await(10, TimeUnit.SECONDS)).isTrue();
        assertThat(desk.explain(DB).next()).anyMatch(step -> step.contains("waits for the hooks before it: ask"));
        assertThat(desk.explain(DB).orders()).isEmpty();
        answer.countDown();
        world.await(DB, () -> isDone(epoch));

        assertThat(fencedWhenAsked).containsExactly(false, false);
        assertThat(server.calls("/ask")).singleElement().satisfies(call -> {
            assertThat(call.key()).isEqualTo("db-failover-" + (epoch + 1) + "-ask");
            assertThat(call.told("reason")).contains("me asked", "new kernel");
        });
        assertThat(server.calls("/tell")).singleElement().satisfies(call -> {
            assertThat(call.told("from")).isEqualTo(A.value());
            assertThat(call.told("to"))
                    .isEqualTo(world.primary(DB).record().reign().primary().value());
        });
        assertThat(world.types(DB))
                .containsSubsequence(
                        EventType.FAILOVER_STARTED,
                        EventType.HOOK_CALLED,
                        EventType.FAILOVER_PROMOTING,
                        EventType.FAILOVER_RECOVERING,
                        EventType.HOOK_CALLED);
        assertThat(counted("ask", "called")).isOne();
    }

    @Test
    void aHookThatMayRefuseGivesTheSwitchoverUpBeforeThePrimaryIsStopped() {
        declare(hook("ask", When.BEFORE, OnFailure.REFUSE), hook("tell", When.AFTER, OnFailure.CONTINUE));
        replica();
        long epoch = world.epoch(DB);
        server.answers(call -> call.path().equals("/ask") ? 409 : 200);

        switchOver();
        world.await(DB, () -> isDone(epoch));

        assertThat(world.primary(DB).record().reign().primary()).isEqualTo(A);
        assertThat(isFenced(A)).isFalse();
        assertThat(world.types(DB))
                .containsSubsequence(EventType.FAILOVER_STARTED, EventType.HOOK_FAILED, EventType.FAILOVER_CANCELLED);
        assertThat(world.events(DB))
                .filteredOn(event -> event.entry().type() == EventType.HOOK_FAILED)
                .singleElement()
                .satisfies(event -> assertThat(event.entry().evidence())
                        .containsEntry("hook", "ask")
                        .containsEntry("failover", "db-failover-" + (epoch + 1)));
        assertThat(server.calls("/tell"))
                .singleElement()
                .satisfies(call -> assertThat(call.told("outcome")).isEqualTo("CANCELLED"));
        assertThat(counted("ask", "failed")).isOne();
    }

    @Test
    void theHooksBeforeASwitchoverAreCalledAlsoWhenTheStoreWasRestoredToTheMiddleOfAnother() {
        declare(hook("ask", When.BEFORE, OnFailure.REFUSE));
        replica();
        ClusterPrimary backup = world.primary(DB).withHooks(HookRuns.NONE.running("db-failover-1"));
        long first = world.epoch(DB);
        switchOver();
        world.await(DB, () -> isDone(first) && world.isWhole(DB));
        world.store.change(change -> {
            change.record(StoreFixtures.entry(EventType.REPLICATION_CHANGED).about(DB));
            return change.put(
                    backup.withVersion(change.primary(DB).orElseThrow().version()));
        });
        world.await(DB, () -> world.phase(DB) == FailoverPhase.BLOCKED);
        assertThat(world.request(DB, epoch -> new OperatorRequest.AcknowledgeFlapping(epoch, "me"))
                        .refused())
                .isEmpty();
        world.await(DB, () -> world.isWhole(DB));
        long second = world.epoch(DB);

        switchOver();
        world.await(DB, () -> isDone(second));

        assertThat(server.calls("/ask"))
                .extracting(HookServer.Call::key)
                .containsExactly("db-failover-" + (first + 1) + "-ask", "db-failover-" + (second + 1) + "-ask");
    }

    @Test
    void aSwitchoverGoesOnWhenAHookFailsThatMayNotRefuse() {
        declare(hook("prepare", When.BEFORE, OnFailure.CONTINUE));
        replica();
        long epoch = world.epoch(DB);
        server.answers(call -> 400);

        switchOver();
        world.await(DB, () -> isDone(epoch));

        assertThat(world.primary(DB).record().reign().primary()).isNotEqualTo(A);
        assertThat(world.types(DB)).contains(EventType.HOOK_FAILED, EventType.FAILOVER_COMPLETED);
    }

    @Test
    void aFailoverIsOverBeforeAHookBesideItHasAnswered() {
        CountDownLatch over = new CountDownLatch(1);
        declare(hook("prepare", When.BEFORE, OnFailure.REFUSE));
        replica();
        long epoch = world.epoch(DB);
        List<Boolean> wasOver = new ArrayList<>();
        server.answers(call -> {
            try {
                wasOver.add(over.await(10, TimeUnit.SECONDS));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return 200;
        });

        world.agent(A).die();
        world.verdict(DB, A, HealthStatus.UNHEALTHY);
        world.await(
                DB,
                () -> world.epoch(DB) > epoch
                        && !world.primary(DB).record().reign().primary().equals(A)
                        && world.primary(DB).record().reign().confirmed());
        over.countDown();
        world.await(DB, () -> isDone(epoch));

        assertThat(wasOver).contains(true);
        assertThat(world.types(DB)).doesNotContain(EventType.FAILOVER_CANCELLED);
    }

    @Test
    void anotherReplicaCallsWhatOneLeftDue() throws Exception {
        CountDownLatch asked = new CountDownLatch(1);
        declare(hook("tell", When.AFTER, OnFailure.CONTINUE));
        PrimaryLoop first = replica();
        long epoch = world.epoch(DB);
        server.answers(call -> {
            asked.countDown();
            return server.calls("/tell").size() == 1 ? HookServer.slowly(Duration.ofSeconds(5), 200) : 200;
        });

        switchOver();
        assertThat(asked.await(10, TimeUnit.SECONDS)).isTrue();
        first.close();
        assertThat(world.primary(DB).hooks().runs()).hasSize(1);
        replica();
        world.await(DB, () -> isDone(epoch));

        assertThat(server.calls("/tell").size()).isGreaterThan(1);
        assertThat(server.calls("/tell"))
                .extracting(HookServer.Call::key)
                .containsOnly("db-failover-" + (epoch + 1) + "-tell");
        assertThat(world.types(DB).stream()
                        .filter(type -> type == EventType.HOOK_CALLED)
                        .count())
                .isOne();
    }
}
