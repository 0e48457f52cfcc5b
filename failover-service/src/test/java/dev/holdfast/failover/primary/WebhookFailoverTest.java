package dev.holdfast.failover.primary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.agent.ClusterAgentClient;
import dev.holdfast.failover.hook.HookServer;
import dev.holdfast.failover.primary.api.FailoverCommands;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.policy.WebhookSettings;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.secret.Secret;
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

/** Tests webhook clusters with an in-memory store and a real hook server. */
class WebhookFailoverTest {

    private static final ClusterId MAIL = new ClusterId("mail");
    private static final NodeId A = FakeClusters.node(MAIL, "a");
    private static final NodeId B = FakeClusters.node(MAIL, "b");
    private static final NodeId C = FakeClusters.node(MAIL, "c");

    private final FakeClusters clusters = new FakeClusters();
    private final FakeWebhookService service = new FakeWebhookService();
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final List<AutoCloseable> running = new ArrayList<>();
    private final FailoverCommands commands =
            new FailoverCommands(clusters.store, new ClusterAgentClient(clusters.agentClients, System::nanoTime));

    WebhookFailoverTest() {
        clusters.declareWebhookCluster(MAIL.value(), settings());
    }

    private WebhookSettings settings() {
        return new WebhookSettings(
                Optional.of(service.server.url("/fence")),
                service.server.url("/promote"),
                Optional.of(service.server.url("/verify")),
                Optional.of(service.server.url("/rejoin")),
                Optional.empty(),
                Duration.ofMillis(500),
                Optional.of(Secret.of("Bearer secret")),
                new FailoverPolicy.Timing(
                        Duration.ofMillis(200),
                        Duration.ofSeconds(1),
                        Duration.ofSeconds(1),
                        Duration.ofSeconds(5),
                        Duration.ofSeconds(1),
                        Duration.ofSeconds(1),
                        Duration.ofMillis(100),
                        FailoverPolicy.Timing.DEFAULT.start()),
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
        assertThat(service.violations()).isEmpty();
    }

    private ControllerReplica startReplica() {
        ControllerReplica replica =
                ControllerReplica.start(clusters, clusters.agentClients, executor, new SimpleMeterRegistry());
        running.add(replica);
        return replica;
    }

    private void awaitSteady(NodeId primary) {
        clusters.await(
                MAIL,
                () -> clusters.findPrimary(MAIL)
                        .filter(known -> known.record().phase() == FailoverPhase.STEADY
                                && known.record().primaryState().primary().equals(primary))
                        .isPresent());
    }

    private FailoverCommands.Outcome submit(LongFunction<OperatorRequest> request) {
        return clusters.request(MAIL, request);
    }

    private List<HookServer.Call> calls(String path) {
        return service.server.calls(path);
    }

    @Test
    void bootstrapPromotesFirstNodeAndRejoinsOthers() {
        startReplica();
        awaitSteady(A);

        assertThat(service.activeNodes()).containsExactly(A.value());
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
    void fencesFailedNodeBeforePromotionAndRejoinsItLater() {
        startReplica();
        awaitSteady(A);

        service.crash(A.value());
        clusters.setVerdict(MAIL, A, HealthStatus.UNHEALTHY);
        awaitSteady(B);

        List<String> paths = service.server.calls().stream()
                .filter(call -> call.field("epoch").equals("2"))
                .map(call -> call.path() + " " + call.field("node"))
                .distinct()
                .toList();
        assertThat(paths).startsWith("/fence " + A, "/promote " + B).contains("/verify " + B, "/rejoin " + C);
        assertThat(service.activeNodes()).containsExactly(B.value());
        assertThat(clusters.eventTypes(MAIL))
                .containsSubsequence(
                        EventType.PRIMARY_SUSPECTED,
                        EventType.FAILOVER_STARTED,
                        EventType.FAILOVER_PROMOTING,
                        EventType.PRIMARY_CHANGED,
                        EventType.FAILOVER_VERIFYING,
                        EventType.FAILOVER_RECOVERING,
                        EventType.FAILOVER_COMPLETED);

        service.recover(A.value());
        clusters.await(MAIL, () -> service.isFollowing(A.value(), B.value()));
        clusters.setVerdict(MAIL, A, HealthStatus.HEALTHY);
        assertThat(submit(epoch -> new OperatorRequest.Switchover(epoch, "me", Optional.of(A), "back home"))
                        .rejection())
                .isEmpty();
        awaitSteady(A);
        assertThat(service.activeNodes()).containsExactly(A.value());
    }

    @Test
    @Tag("system")
    void requiresSuccessfulFenceUnlessDataLossIsAllowed() {
        startReplica();
        awaitSteady(A);
        service.stubStatus("/fence", 500);

        clusters.setVerdict(MAIL, A, HealthStatus.UNHEALTHY);
        clusters.await(MAIL, () -> clusters.eventTypes(MAIL).contains(EventType.FAILOVER_ABORTED));

        assertThat(service.activeNodes()).containsExactly(A.value());
        assertThat(clusters.primary(MAIL).record().primaryState().primary()).isEqualTo(A);
        clusters.await(MAIL, () -> clusters.phase(MAIL) == FailoverPhase.FENCING);
        assertThat(commands.explain(MAIL).blockedReason().map(Rejection::code)).contains(Rejection.Code.NOT_FENCED);

        clusters.await(MAIL, () -> clusters.phase(MAIL) == FailoverPhase.BLOCKED);
        service.powerOff(A.value());
        assertThat(submit(epoch -> new OperatorRequest.Failover(
                                epoch, "me", Optional.empty(), true, "the machine is switched off"))
                        .rejection())
                .isEmpty();
        awaitSteady(B);
        assertThat(service.activeNodes()).containsExactly(B.value());
    }

    @Test
    void fencesFailedCandidateAndTriesAnother() {
        startReplica();
        awaitSteady(A);
        service.crash(B.value());

        service.crash(A.value());
        clusters.setVerdict(MAIL, A, HealthStatus.UNHEALTHY);
        awaitSteady(C);

        assertThat(calls("/fence").stream().map(call -> call.field("node")).distinct())
                .contains(A.value(), B.value());
        assertThat(service.activeNodes()).containsExactly(C.value());
        assertThat(clusters.eventTypes(MAIL).stream()
                        .filter(type -> type == EventType.FAILOVER_STARTED)
                        .count())
                .isEqualTo(2);
    }

    @Test
    void anotherReplicaContinuesFromEachPhase() throws Exception {
        ControllerReplica one = startReplica();
        awaitSteady(A);
        service.stubStatus("/promote", 503);
        service.crash(A.value());
        clusters.setVerdict(MAIL, A, HealthStatus.UNHEALTHY);
        clusters.await(MAIL, () -> clusters.phase(MAIL) == FailoverPhase.PROMOTING);
        one.close();

        service.stubStatus("/promote", null);
        service.stubStatus("/verify", 503);
        ControllerReplica two = startReplica();
        clusters.await(MAIL, () -> clusters.phase(MAIL) == FailoverPhase.VERIFYING);
        two.close();

        service.stubStatus("/verify", null);
        startReplica();
        clusters.await(MAIL, () -> clusters.phase(MAIL) == FailoverPhase.STEADY);
        assertThat(service.activeNodes()).hasSize(1).doesNotContain(A.value());
    }

    @Test
    void abortsSwitchoverAndKeepsActiveNodeWhenFenceFails() {
        startReplica();
        awaitSteady(A);
        service.stubStatus("/fence", 503);

        assertThat(submit(epoch -> new OperatorRequest.Switchover(epoch, "me", Optional.empty(), "kernel"))
                        .rejection())
                .isEmpty();
        clusters.await(MAIL, () -> clusters.eventTypes(MAIL).contains(EventType.FAILOVER_ABORTED));
        awaitSteady(A);

        assertThat(service.activeNodes()).containsExactly(A.value());
        // The node may have been fenced although the hook failed, so it is promoted again in the new epoch.
        assertThat(calls("/promote")).anySatisfy(call -> {
            assertThat(call.field("node")).isEqualTo(A.value());
            assertThat(call.field("epoch")).isEqualTo("3");
        });
    }

    @Test
    void nodesAcceptCommandsFromRedeclaredCluster() {
        startReplica();
        awaitSteady(A);
        service.stubStatus("/fence", 503);
        assertThat(submit(epoch -> new OperatorRequest.Switchover(epoch, "me", Optional.empty(), "kernel"))
                        .rejection())
                .isEmpty();
        clusters.await(MAIL, () -> clusters.eventTypes(MAIL).contains(EventType.FAILOVER_ABORTED));
        awaitSteady(A);

        clusters.delete(MAIL);
        clusters.declareWebhookCluster(MAIL.value(), settings());
        awaitSteady(A);
        assertThat(service.activeNodes()).containsExactly(A.value());
    }

    @Test
    void blocksFailoverWhilePausedOrWithoutHealthyStandby() {
        startReplica();
        awaitSteady(A);
        clusters.setVerdict(MAIL, B, HealthStatus.UNHEALTHY);
        clusters.setVerdict(MAIL, C, HealthStatus.UNHEALTHY);
        clusters.setVerdict(MAIL, A, HealthStatus.UNHEALTHY);
        clusters.await(MAIL, () -> clusters.phase(MAIL) == FailoverPhase.BLOCKED);
        assertThat(blockedCode()).isEqualTo(Rejection.Code.TOO_FEW_STANDBYS);

        clusters.store.change(change -> FailoverCommands.pause(change, MAIL, "me", "network work"));
        clusters.setVerdict(MAIL, B, HealthStatus.HEALTHY);
        clusters.await(MAIL, () -> blockedCode() == Rejection.Code.PAUSED);
        assertThat(calls("/fence")).isEmpty();

        clusters.store.change(change -> FailoverCommands.resume(change, MAIL, "me"));
        awaitSteady(B);
    }

    private Rejection.Code blockedCode() {
        return clusters.primary(MAIL)
                .record()
                .blocked()
                .map(Rejection::code)
                .orElse(Rejection.Code.NO_FAILOVER_IN_PROGRESS);
    }

    @Test
    void reportsThatOnlyServiceCanDetermineDataLoss() {
        startReplica();
        awaitSteady(A);
        clusters.setVerdict(MAIL, A, HealthStatus.UNHEALTHY);
        awaitSteady(B);

        assertThat(clusters.events(MAIL))
                .filteredOn(event -> event.entry().type() == EventType.FAILOVER_PROMOTING)
                .extracting((JournalEvent event) -> event.entry().evidence().get("dataLossSummary"))
                .containsExactly(
                        "any writes that the fenced primary had not replicated (known only to the managed service)");
        assertThat(commands.explain(MAIL).automaticFailoverBlockedReason()).isEmpty();
    }
}
