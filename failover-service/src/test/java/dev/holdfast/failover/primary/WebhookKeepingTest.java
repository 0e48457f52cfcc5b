package dev.holdfast.failover.primary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.agent.AgentSurvey;
import dev.holdfast.failover.hook.HookServer;
import dev.holdfast.failover.promotion.OperatorRequest;
import dev.holdfast.failover.report.FailoverMetrics;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.FailoverPolicy;
import dev.holdfast.model.replication.Refusal;
import dev.holdfast.model.replication.WebhookSettings;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.NodeId;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.LongFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clusters driven by webhooks, over the store's twin and a real server of hooks. */
class WebhookKeepingTest {

    private static final ClusterId MAIL = new ClusterId("mail");
    private static final NodeId A = PretendedClusters.node(MAIL, "a");
    private static final NodeId B = PretendedClusters.node(MAIL, "b");
    private static final NodeId C = PretendedClusters.node(MAIL, "c");

    private final PretendedClusters world = new PretendedClusters();
    private final PretendedService service = new PretendedService();
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final List<AutoCloseable> running = new ArrayList<>();
    private final FailoverDesk desk = new FailoverDesk(world.store, new AgentSurvey(world.calls, System::nanoTime));

    WebhookKeepingTest() {
        world.declareService(MAIL.value(), settings());
    }

    private WebhookSettings settings() {
        return new WebhookSettings(
                Optional.of(service.server.url("/fence")),
                service.server.url("/promote"),
                Optional.of(service.server.url("/verify")),
                Optional.of(service.server.url("/rejoin")),
                Optional.empty(),
                Duration.ofMillis(500),
                Optional.of("Bearer secret"),
                new FailoverPolicy.Timing(
                        Duration.ofMillis(200),
                        Duration.ofSeconds(1),
                        Duration.ofSeconds(1),
                        Duration.ofSeconds(5),
                        Duration.ofSeconds(1),
                        Duration.ofSeconds(1),
                        Duration.ofMillis(100)),
                FailoverPolicy.Flapping.DEFAULT,
                List.of());
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable one : running) {
            one.close();
        }
        service.close();
        executor.close();
        assertThat(service.broken()).isEmpty();
    }

    private PrimaryLoop replica() {
        ClusterStateReplica copy = new ClusterStateReplica(
                world.store, ClusterState.EMPTY, Thread.ofPlatform().daemon().factory());
        PrimaryLoop loop = new PrimaryLoop(
                new PrimaryRunner.SharedState(world.store, world.store, copy),
                new PrimaryRunner.Reach(world.calls, world.web, executor),
                new PrimaryTimings(Duration.ofMillis(20), Duration.ofMillis(500), Duration.ofMillis(20)),
                new PrimaryRunner.Self(
                        "replica-" + running.size(),
                        System::nanoTime,
                        new FailoverMetrics(new SimpleMeterRegistry(), world.store)),
                Thread.ofPlatform().factory());
        copy.start();
        loop.start();
        running.add(loop);
        running.add(copy);
        return loop;
    }

    private void awaitSteady(NodeId primary) {
        world.await(
                MAIL,
                () -> world.known(MAIL)
                        .filter(known -> known.record().phase() == FailoverPhase.STEADY
                                && known.record().reign().primary().equals(primary))
                        .isPresent());
    }

    private FailoverDesk.Outcome ask(LongFunction<OperatorRequest> request) {
        return world.request(MAIL, request);
    }

    private List<HookServer.Call> calls(String path) {
        return service.server.calls(path);
    }

    @Test
    void theFirstActiveNodeIsToldSoAndTheOthersRejoinIt() {
        replica();
        awaitSteady(A);

        assertThat(service.active()).containsExactly(A.value());
        assertThat(service.isFollowing(B.value(), A.value())).isTrue();
        assertThat(service.isFollowing(C.value(), A.value())).isTrue();
        assertThat(calls("/promote")).first().satisfies(call -> {
            assertThat(call.key()).isEqualTo("mail-1-promote-mail-a");
            assertThat(call.authorization()).contains("Bearer secret");
            assertThat(call.document())
                    .containsEntry("cluster", "mail")
                    .containsEntry("action", "PROMOTE")
                    .containsEntry("epoch", 1)
                    .containsEntry("address", "mail-a:5432");
        });
        assertThat(calls("/verify")).isNotEmpty();
    }

    @Test
    void aLostNodeIsFencedBeforeAnotherIsPromotedAndRejoinsWhenItIsBack() {
        replica();
        awaitSteady(A);

        service.die(A.value());
        world.verdict(MAIL, A, HealthStatus.UNHEALTHY);
        awaitSteady(B);

        List<String> paths = service.server.calls().stream()
                .filter(call -> call.told("epoch").equals("2"))
                .map(call -> call.path() + " " + call.told("node"))
                .distinct()
                .toList();
        assertThat(paths).startsWith("/fence " + A, "/promote " + B).contains("/verify " + B, "/rejoin " + C);
        assertThat(service.active()).containsExactly(B.value());
        assertThat(world.types(MAIL))
                .containsSubsequence(
                        EventType.PRIMARY_SUSPECTED,
                        EventType.FAILOVER_STARTED,
                        EventType.FAILOVER_PROMOTING,
                        EventType.PRIMARY_CHANGED,
                        EventType.FAILOVER_VERIFYING,
                        EventType.FAILOVER_RECOVERING,
                        EventType.FAILOVER_COMPLETED);

        service.comeBack(A.value());
        world.await(MAIL, () -> service.isFollowing(A.value(), B.value()));
        world.verdict(MAIL, A, HealthStatus.HEALTHY);
        assertThat(ask(epoch -> new OperatorRequest.Switchover(epoch, "me", Optional.of(A), "back home"))
                        .refused())
                .isEmpty();
        awaitSteady(A);
        assertThat(service.active()).containsExactly(A.value());
    }

    @Test
    @Tag("system")
    void nobodyIsPromotedWithoutTheWordOfTheFenceUnlessAnOperatorGivesTheirs() {
        replica();
        awaitSteady(A);
        service.script("/fence", 500);

        world.verdict(MAIL, A, HealthStatus.UNHEALTHY);
        world.await(MAIL, () -> world.types(MAIL).contains(EventType.FAILOVER_GIVEN_UP));

        assertThat(service.active()).containsExactly(A.value());
        assertThat(world.primary(MAIL).record().reign().primary()).isEqualTo(A);
        world.await(MAIL, () -> world.phase(MAIL) == FailoverPhase.FENCING);
        assertThat(desk.explain(MAIL).inaction().map(Refusal::code)).contains(Refusal.Code.NOT_FENCED);

        world.await(MAIL, () -> world.phase(MAIL) == FailoverPhase.BLOCKED);
        service.switchOff(A.value());
        assertThat(ask(epoch -> new OperatorRequest.Failover(
                                epoch, "me", Optional.empty(), true, "the machine is switched off"))
                        .refused())
                .isEmpty();
        awaitSteady(B);
        assertThat(service.active()).containsExactly(B.value());
    }

    @Test
    void aCandidateThatCannotBePromotedIsFencedAndAnotherTried() {
        replica();
        awaitSteady(A);
        service.die(B.value());

        service.die(A.value());
        world.verdict(MAIL, A, HealthStatus.UNHEALTHY);
        awaitSteady(C);

        assertThat(calls("/fence").stream().map(call -> call.told("node")).distinct())
                .contains(A.value(), B.value());
        assertThat(service.active()).containsExactly(C.value());
        assertThat(world.types(MAIL).stream()
                        .filter(type -> type == EventType.FAILOVER_STARTED)
                        .count())
                .isEqualTo(2);
    }

    @Test
    void anotherReplicaGoesOnFromEachPhase() throws Exception {
        PrimaryLoop one = replica();
        awaitSteady(A);
        service.script("/promote", 503);
        service.die(A.value());
        world.verdict(MAIL, A, HealthStatus.UNHEALTHY);
        world.await(MAIL, () -> world.phase(MAIL) == FailoverPhase.PROMOTING);
        one.close();

        service.script("/promote", null);
        service.script("/verify", 503);
        PrimaryLoop two = replica();
        world.await(MAIL, () -> world.phase(MAIL) == FailoverPhase.VERIFYING);
        two.close();

        service.script("/verify", null);
        replica();
        world.await(MAIL, () -> world.phase(MAIL) == FailoverPhase.STEADY);
        assertThat(service.active()).hasSize(1).doesNotContain(A.value());
    }

    @Test
    void aSwitchoverThatCannotFenceIsGivenUpAndTheActiveNodeGoesOn() {
        replica();
        awaitSteady(A);
        service.script("/fence", 503);

        assertThat(ask(epoch -> new OperatorRequest.Switchover(epoch, "me", Optional.empty(), "kernel"))
                        .refused())
                .isEmpty();
        world.await(MAIL, () -> world.types(MAIL).contains(EventType.FAILOVER_GIVEN_UP));
        awaitSteady(A);

        assertThat(service.active()).containsExactly(A.value());
        // It may have been fenced although the hook said otherwise: it is told again that it is active, in the new
        // epoch.
        assertThat(calls("/promote")).anySatisfy(call -> {
            assertThat(call.told("node")).isEqualTo(A.value());
            assertThat(call.told("epoch")).isEqualTo("3");
        });
    }

    @Test
    void nodesObeyAClusterThatWasDeletedAndIsDeclaredAnew() {
        replica();
        awaitSteady(A);
        service.script("/fence", 503);
        assertThat(ask(epoch -> new OperatorRequest.Switchover(epoch, "me", Optional.empty(), "kernel"))
                        .refused())
                .isEmpty();
        world.await(MAIL, () -> world.types(MAIL).contains(EventType.FAILOVER_GIVEN_UP));
        awaitSteady(A);

        world.delete(MAIL);
        world.declareService(MAIL.value(), settings());
        awaitSteady(A);
        assertThat(service.active()).containsExactly(A.value());
    }

    @Test
    void nothingBeginsByItselfWhilePausedOrWithoutAHealthyStandby() {
        replica();
        awaitSteady(A);
        world.verdict(MAIL, B, HealthStatus.UNHEALTHY);
        world.verdict(MAIL, C, HealthStatus.UNHEALTHY);
        world.verdict(MAIL, A, HealthStatus.UNHEALTHY);
        world.await(MAIL, () -> world.phase(MAIL) == FailoverPhase.BLOCKED);
        assertThat(blockedBy()).isEqualTo(Refusal.Code.TOO_FEW_STANDBYS);

        world.store.change(change -> FailoverDesk.pause(change, MAIL, "me", "network work"));
        world.verdict(MAIL, B, HealthStatus.HEALTHY);
        world.await(MAIL, () -> blockedBy() == Refusal.Code.PAUSED);
        assertThat(calls("/fence")).isEmpty();

        world.store.change(change -> FailoverDesk.resume(change, MAIL, "me"));
        awaitSteady(B);
    }

    private Refusal.Code blockedBy() {
        return world.primary(MAIL).record().blocked().map(Refusal::code).orElse(Refusal.Code.NOTHING_RUNS);
    }

    @Test
    void theReportSaysWhatTheServiceAloneKnows() {
        replica();
        awaitSteady(A);
        world.verdict(MAIL, A, HealthStatus.UNHEALTHY);
        awaitSteady(B);

        assertThat(world.events(MAIL))
                .filteredOn(event -> event.entry().type() == EventType.FAILOVER_PROMOTING)
                .extracting((JournalEvent event) -> event.entry().evidence().get("loss"))
                .containsExactly("what the fenced primary had not handed on, which the service knows");
        assertThat(desk.explain(MAIL).automaticFailover()).isEmpty();
    }
}
