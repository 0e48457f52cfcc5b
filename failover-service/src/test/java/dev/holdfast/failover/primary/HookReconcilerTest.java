package dev.holdfast.failover.primary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.failover.agent.ClusterAgentClient;
import dev.holdfast.failover.hook.HookServer;
import dev.holdfast.failover.primary.api.FailoverCommands;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.hook.FailoverHook;
import dev.holdfast.model.hook.FailoverHook.OnFailure;
import dev.holdfast.model.hook.FailoverHook.When;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.HookRuns;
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

/** Tests how the primary reconciler calls failover hooks, with a real hook server and fake agents. */
class HookReconcilerTest {

    private static final ClusterId DB = new ClusterId("db");
    private static final NodeId A = FakeClusters.node(DB, "a");

    private final FakeClusters clusters = new FakeClusters();
    private final HookServer server = new HookServer();
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final List<AutoCloseable> running = new ArrayList<>();
    private final FailoverCommands commands =
            new FailoverCommands(clusters.store, new ClusterAgentClient(clusters.agentClients, System::nanoTime));

    HookReconcilerTest() {
        clusters.declare(DB.value());
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable resource : running) {
            resource.close();
        }
        server.close();
        executor.close();
    }

    private FailoverHook hook(String name, When when, OnFailure onFailure) {
        return hook(name, when, onFailure, Duration.ofMillis(500));
    }

    private FailoverHook hook(String name, When when, OnFailure onFailure, Duration timeout) {
        return new FailoverHook(name, server.url("/" + name), when, timeout, onFailure, Optional.empty());
    }

    private void declare(FailoverHook... hooks) {
        clusters.setHooks(DB, List.of(hooks));
    }

    private ControllerReplica startReplica() {
        ControllerReplica replica = ControllerReplica.start(clusters, clusters.agentClients, executor, registry);
        running.add(replica);
        clusters.await(DB, () -> clusters.isFullyRecovered(DB));
        return replica;
    }

    private void switchOver() {
        FailoverCommands.Outcome outcome = clusters.request(
                DB, epoch -> new OperatorRequest.Switchover(epoch, "me", Optional.empty(), "new kernel"));
        assertThat(outcome.rejection()).isEmpty();
    }

    private boolean isDone(long epoch) {
        return clusters.epoch(DB) > epoch
                && clusters.phase(DB) == FailoverPhase.STEADY
                && clusters.primary(DB).hooks().equals(HookRuns.NONE);
    }

    private boolean isFenced(NodeId node) {
        return clusters.agent(node).receivedCommands.stream()
                .anyMatch(command -> command.action() instanceof CommandAction.Fence);
    }

    private double hookCallCount(String hook, String outcome) {
        return registry.get("holdfast.failover.hooks")
                .tags("cluster", "db", "hook", hook, "outcome", outcome)
                .counter()
                .count();
    }

    @Test
    void switchoverStopsPrimaryOnlyAfterBeforeHooksRespond() throws InterruptedException {
        CountDownLatch hookCalled = new CountDownLatch(1);
        CountDownLatch mayRespond = new CountDownLatch(1);
        // The test withholds the response while it inspects the cluster, which must time out neither hook nor phase.
        clusters.setPhaseTimeouts(DB, Duration.ofMinutes(1));
        declare(
                hook("ask", When.BEFORE, OnFailure.ABORT, Duration.ofSeconds(30)),
                hook("tell", When.AFTER, OnFailure.CONTINUE, Duration.ofSeconds(30)));
        startReplica();
        long epoch = clusters.epoch(DB);
        List<Boolean> fencedDuringHook = new ArrayList<>();
        server.respondWith(call -> {
            if (call.path().equals("/ask")) {
                fencedDuringHook.add(isFenced(A));
                hookCalled.countDown();
                try {
                    mayRespond.await(10, TimeUnit.SECONDS);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
                fencedDuringHook.add(isFenced(A));
            }
            return 200;
        });

        switchOver();
        assertThat(hookCalled.await(10, TimeUnit.SECONDS)).isTrue();
        // A slow machine can take this long, during which the switchover must keep waiting.
        clusters.advanceClock(Duration.ofSeconds(5));
        assertThat(commands.explain(DB).next()).anyMatch(step -> step.contains("waiting for hooks: ask"));
        assertThat(commands.explain(DB).commands()).isEmpty();
        mayRespond.countDown();
        clusters.await(DB, () -> isDone(epoch));

        assertThat(fencedDuringHook).containsExactly(false, false);
        assertThat(server.calls("/ask")).singleElement().satisfies(call -> {
            assertThat(call.key()).isEqualTo("db-failover-" + (epoch + 1) + "-ask");
            assertThat(call.field("reason")).contains("requested by me", "new kernel");
        });
        assertThat(server.calls("/tell")).singleElement().satisfies(call -> {
            assertThat(call.field("from")).isEqualTo(A.value());
            assertThat(call.field("to"))
                    .isEqualTo(clusters.primary(DB)
                            .record()
                            .primaryState()
                            .primary()
                            .value());
        });
        assertThat(clusters.eventTypes(DB))
                .containsSubsequence(
                        EventType.FAILOVER_STARTED,
                        EventType.HOOK_CALLED,
                        EventType.FAILOVER_PROMOTING,
                        EventType.FAILOVER_RECOVERING,
                        EventType.HOOK_CALLED);
        assertThat(hookCallCount("ask", "succeeded")).isOne();
    }

    @Test
    void failedAbortHookCancelsSwitchoverBeforePrimaryStops() {
        declare(hook("ask", When.BEFORE, OnFailure.ABORT), hook("tell", When.AFTER, OnFailure.CONTINUE));
        startReplica();
        long epoch = clusters.epoch(DB);
        server.respondWith(call -> call.path().equals("/ask") ? 409 : 200);

        switchOver();
        clusters.await(DB, () -> isDone(epoch));

        assertThat(clusters.primary(DB).record().primaryState().primary()).isEqualTo(A);
        assertThat(isFenced(A)).isFalse();
        assertThat(clusters.eventTypes(DB))
                .containsSubsequence(EventType.FAILOVER_STARTED, EventType.HOOK_FAILED, EventType.FAILOVER_CANCELLED);
        assertThat(clusters.events(DB))
                .filteredOn(event -> event.entry().type() == EventType.HOOK_FAILED)
                .singleElement()
                .satisfies(event -> assertThat(event.entry().evidence())
                        .containsEntry("hook", "ask")
                        .containsEntry("failover", "db-failover-" + (epoch + 1)));
        assertThat(server.calls("/tell"))
                .singleElement()
                .satisfies(call -> assertThat(call.field("outcome")).isEqualTo("CANCELLED"));
        assertThat(hookCallCount("ask", "failed")).isOne();
    }

    @Test
    void callsBeforeHooksAfterStoreIsRestoredMidSwitchover() {
        declare(hook("ask", When.BEFORE, OnFailure.ABORT));
        startReplica();
        ClusterPrimary backup = clusters.primary(DB).withHooks(HookRuns.NONE.withActiveFailover("db-failover-1"));
        long first = clusters.epoch(DB);
        switchOver();
        clusters.await(DB, () -> isDone(first) && clusters.isFullyRecovered(DB));
        clusters.store.change(change -> {
            change.record(StoreFixtures.entry(EventType.REPLICATION_CHANGED).about(DB));
            return change.put(
                    backup.withVersion(change.primary(DB).orElseThrow().version()));
        });
        clusters.await(DB, () -> clusters.phase(DB) == FailoverPhase.BLOCKED);
        assertThat(clusters.request(DB, epoch -> new OperatorRequest.AcknowledgeFlapping(epoch, "me", Optional.empty()))
                        .rejection())
                .isEmpty();
        clusters.await(DB, () -> clusters.isFullyRecovered(DB));
        long second = clusters.epoch(DB);

        switchOver();
        clusters.await(DB, () -> isDone(second));

        assertThat(server.calls("/ask"))
                .extracting(HookServer.Call::key)
                .containsExactly("db-failover-" + (first + 1) + "-ask", "db-failover-" + (second + 1) + "-ask");
    }

    @Test
    void switchoverProceedsWhenContinueHookFails() {
        declare(hook("prepare", When.BEFORE, OnFailure.CONTINUE));
        startReplica();
        long epoch = clusters.epoch(DB);
        server.respondWith(call -> 400);

        switchOver();
        clusters.await(DB, () -> isDone(epoch));

        assertThat(clusters.primary(DB).record().primaryState().primary()).isNotEqualTo(A);
        assertThat(clusters.eventTypes(DB)).contains(EventType.HOOK_FAILED, EventType.FAILOVER_COMPLETED);
    }

    @Test
    void failoverDoesNotWaitForHook() {
        CountDownLatch failoverDone = new CountDownLatch(1);
        declare(hook("prepare", When.BEFORE, OnFailure.ABORT));
        startReplica();
        long epoch = clusters.epoch(DB);
        List<Boolean> doneBeforeResponse = new ArrayList<>();
        server.respondWith(call -> {
            try {
                doneBeforeResponse.add(failoverDone.await(10, TimeUnit.SECONDS));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return 200;
        });

        clusters.agent(A).crash();
        clusters.setVerdict(DB, A, HealthStatus.UNHEALTHY);
        clusters.await(
                DB,
                () -> clusters.epoch(DB) > epoch
                        && !clusters.primary(DB)
                                .record()
                                .primaryState()
                                .primary()
                                .equals(A)
                        && clusters.primary(DB).record().primaryState().confirmed());
        failoverDone.countDown();
        clusters.await(DB, () -> isDone(epoch));

        assertThat(doneBeforeResponse).contains(true);
        assertThat(clusters.eventTypes(DB)).doesNotContain(EventType.FAILOVER_CANCELLED);
    }

    @Test
    void anotherReplicaCallsPendingHook() throws Exception {
        CountDownLatch hookCalled = new CountDownLatch(1);
        declare(hook("tell", When.AFTER, OnFailure.CONTINUE));
        ControllerReplica first = startReplica();
        long epoch = clusters.epoch(DB);
        server.respondWith(call -> {
            hookCalled.countDown();
            return server.calls("/tell").size() == 1 ? HookServer.delayedStatus(Duration.ofSeconds(5), 200) : 200;
        });

        switchOver();
        assertThat(hookCalled.await(10, TimeUnit.SECONDS)).isTrue();
        first.close();
        assertThat(clusters.primary(DB).hooks().runs()).hasSize(1);
        startReplica();
        clusters.await(DB, () -> isDone(epoch));

        assertThat(server.calls("/tell").size()).isGreaterThan(1);
        assertThat(server.calls("/tell"))
                .extracting(HookServer.Call::key)
                .containsOnly("db-failover-" + (epoch + 1) + "-tell");
        assertThat(clusters.eventTypes(DB).stream()
                        .filter(type -> type == EventType.HOOK_CALLED)
                        .count())
                .isOne();
    }
}
