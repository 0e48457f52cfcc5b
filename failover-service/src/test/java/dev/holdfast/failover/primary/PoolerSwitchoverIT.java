package dev.holdfast.failover.primary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.secret.SecretFields;
import dev.holdfast.failover.pooler.PoolerEvent;
import dev.holdfast.failover.pooler.PoolerPause;
import dev.holdfast.failover.pooler.PoolerReconciler;
import dev.holdfast.failover.pooler.PoolerTarget;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.journal.JournalEventType;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.policy.Pooler;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.PostgresClusterSpec;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.secret.SecretFiles;
import dev.holdfast.testing.FreePort;
import dev.holdfast.testing.PgBouncer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests switchovers with a real PgBouncer and fake agents. */
class PoolerSwitchoverIT {

    private static final ClusterId DB = new ClusterId("db");
    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    private final FakeClusters clusters = new FakeClusters();
    private final Deque<AutoCloseable> running = new ArrayDeque<>();
    private final PgBouncer bouncer =
            new PgBouncer("127.0.0.1", FreePort.find(), "host=127.0.0.1 port=1", Optional.empty());
    private final Pooler pooler = pooler(bouncer.address());
    private final ControllerReplica replica;

    PoolerSwitchoverIT() throws IOException {
        running.push(bouncer);
        clusters.declare(DB.value());
        declare(pooler);
        replica = startReplica();
        clusters.await(DB, () -> clusters.isFullyRecovered(DB));
    }

    @BeforeAll
    static void requirePgBouncer() {
        PgBouncer.program();
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable resource : running) {
            resource.close();
        }
    }

    @Test
    void pausesBeforeTheFenceAndResumesAfterThePromotion() throws Exception {
        startResumer();
        switchOverUntilFence();
        assertThat(bouncer.isPaused()).isTrue();

        clusters.agent(DB, "a").failingCommands.clear();

        awaitEvent(PoolerEvent.POOLERS_RESUMED);
        assertThat(bouncer.isPaused()).isFalse();
        assertThat(pauses()).isEmpty();
        assertThat(List.of(
                        revisionOf(PoolerEvent.POOLERS_PAUSING),
                        revisionOf(EventType.POOLERS_PAUSED),
                        revisionOf(EventType.PRIMARY_CHANGED),
                        revisionOf(PoolerEvent.POOLERS_RESUMED)))
                .isSorted();
        assertThat(clusters.events(DB).toString()).doesNotContain(PgBouncer.ADMIN_PASSWORD);
    }

    @Test
    void resumesAfterCancellationAlthoughThePoolerWasRemoved() throws Exception {
        startResumer();
        switchOverUntilFence();
        declare();

        assertThat(clusters.request(DB, epoch -> new OperatorRequest.Cancel(epoch, "me"))
                        .rejection())
                .isEmpty();

        awaitEvent(PoolerEvent.POOLERS_RESUMED);
        assertThat(bouncer.isPaused()).isFalse();
    }

    @Test
    @Tag("system")
    void resumesDuringAStoreOutage() throws Exception {
        switchOverUntilFence();
        clusters.store.startOutage();
        assertThat(bouncer.isPaused()).isTrue();

        await().atMost(TIMEOUT).pollInterval(Duration.ofSeconds(1)).until(() -> !bouncer.isPaused());
    }

    @Test
    void leavesAnOperatorsPauseInPlace() throws Exception {
        bouncer.execute("pgbouncer", "PAUSE app");

        switchOver();

        awaitEvent(EventType.FAILOVER_COMPLETED);
        assertThat(awaitEvent(EventType.POOLERS_PAUSED).entry().message()).contains("Already paused");
        assertThat(pauses()).isEmpty();
        assertThat(bouncer.isPaused()).isTrue();
    }

    @Test
    void continuesWithoutAPoolerThatDoesNotRespond() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + silent.getLocalPort();
            declare(pooler(address), pooler);

            switchOver();

            assertThat(awaitEvent(EventType.POOLER_PAUSE_FAILED).entry().message())
                    .contains(
                            "Paused PgBouncer " + bouncer.address(),
                            "cannot connect to " + address + "/app: timed out");
            assertThat(revisionOf(EventType.FAILOVER_PROMOTING))
                    .isGreaterThan(revisionOf(EventType.POOLER_PAUSE_FAILED));
        }
    }

    @Test
    void failoverDoesNotContactPoolers() throws Exception {
        clusters.agent(DB, "a").crash();
        clusters.setVerdict(DB, FakeClusters.node(DB, "a"), HealthStatus.UNHEALTHY);

        awaitEvent(EventType.PRIMARY_CHANGED);
        assertThat(bouncer.log()).doesNotContain("login attempt");
    }

    @Test
    void undoesALatePauseFromADeposedController() throws Exception {
        Process deposed = bouncer.client("psql", "-X", "dbname=pgbouncer application_name=deposed")
                .start();
        running.push(deposed::destroy);
        await().atMost(TIMEOUT)
                .until(() -> bouncer.execute("pgbouncer", "SHOW CLIENTS").contains("deposed"));
        leavePaused();
        startResumer();
        await().atMost(TIMEOUT).until(() -> !bouncer.isPaused());

        try (Writer input = deposed.outputWriter(StandardCharsets.UTF_8)) {
            input.write("PAUSE app;\n");
        }
        assertThat(deposed.inputReader(StandardCharsets.UTF_8).readLine()).isEqualTo("PAUSE");

        awaitEvent(PoolerEvent.POOLERS_RESUMED);
        assertThat(bouncer.isPaused()).isFalse();
    }

    @Test
    void resumesAfterTheClusterWasDeleted() throws Exception {
        leavePaused();
        clusters.delete(DB);
        assertThat(pauses()).hasSize(1);

        startResumer();

        await().atMost(TIMEOUT).until(() -> pauses().isEmpty());
        assertThat(bouncer.isPaused()).isFalse();
    }

    @Test
    void alertsUntilThePasswordIsCorrected() throws Exception {
        leavePaused();
        declare(SecretFields.map(pooler, _ -> Secret.of("wrong")));
        PoolerReconciler resumer = startResumer();

        awaitEvent(PoolerEvent.POOLER_RESUME_FAILED);
        assertThat(resumer.signals()).extracting(Signal::rule).containsExactly(AlertType.CLUSTER_DOWN);

        declare(pooler);
        awaitEvent(PoolerEvent.POOLERS_RESUMED);
        await().atMost(TIMEOUT).until(() -> resumer.signals().isEmpty());
        assertThat(bouncer.isPaused()).isFalse();
    }

    @Test
    void abandonsAnUnreachablePoolerOnlyAfterItsRemoval() throws Exception {
        leavePaused();
        bouncer.close();
        clusters.advanceClock(Duration.ofMinutes(6));
        startResumer();
        awaitEvent(PoolerEvent.POOLER_RESUME_FAILED);
        assertThat(pauses()).hasSize(1);

        declare();

        awaitEvent(PoolerEvent.POOLER_ABANDONED);
        assertThat(pauses()).isEmpty();
    }

    private static Pooler pooler(String address) {
        return new Pooler(
                Endpoint.parse(address),
                PgBouncer.ADMIN,
                Optional.of(Secret.of(PgBouncer.ADMIN_PASSWORD)),
                List.of("app"),
                Optional.empty());
    }

    private void declare(Pooler... poolers) {
        clusters.store.change(change -> {
            change.record(StoreFixtures.entry(EventType.CLUSTER_DECLARED).about(DB));
            Cluster declared = change.cluster(DB).orElseThrow();
            PostgresClusterSpec settings = PostgresClusterSpec.DEFAULT
                    .withCheck(declared.spec().check())
                    .withPoolers(List.of(poolers));
            return change.put(new Cluster(DB, settings, declared.version()));
        });
    }

    private ControllerReplica startReplica() {
        ControllerReplica started =
                ControllerReplica.start(clusters, clusters.agentClients, Runnable::run, new SimpleMeterRegistry());
        running.push(started);
        return started;
    }

    private PoolerReconciler startResumer() {
        PoolerReconciler reconciler = new PoolerReconciler(
                replica.runtime(),
                replica.cache(),
                ControllerReplica.TIMINGS.controllerOptions("poolers", 1),
                SecretFiles.NONE);
        Controller<ClusterId> controller = replica.runtime().newController(reconciler, replica.cache());
        controller.start();
        running.push(controller::stop);
        return reconciler;
    }

    /** Creates the state that a dead controller leaves behind. */
    private void leavePaused() throws IOException {
        clusters.store.change(change -> {
            change.record(JournalEntry.of(PoolerEvent.POOLERS_PAUSING, "test", "Pausing")
                    .about(DB));
            PoolerTarget target = new PoolerTarget(pooler, pooler.address(), "app");
            return change.put(
                    PoolerPause.TYPE, new PoolerPause(DB, 1, "deposed", target, change.now(), false, Revision.NONE));
        });
        assertThat(bouncer.execute("pgbouncer", "PAUSE app")).isEqualTo("PAUSE");
    }

    private void switchOver() {
        assertThat(clusters.request(DB, epoch -> new OperatorRequest.Switchover(epoch, "me", Optional.empty(), "test"))
                        .rejection())
                .isEmpty();
    }

    private void switchOverUntilFence() {
        clusters.agent(DB, "a").failingCommands.add(CommandAction.Fence.class);
        switchOver();
        awaitEvent(EventType.POOLERS_PAUSED);
    }

    private List<PoolerPause> pauses() {
        return clusters.store.read(view -> view.resources(PoolerPause.TYPE));
    }

    private long revisionOf(JournalEventType type) {
        return awaitEvent(type).revision().value();
    }

    private JournalEvent awaitEvent(JournalEventType type) {
        Supplier<Optional<JournalEvent>> first = () -> clusters.events(DB).stream()
                .filter(event -> event.entry().hasType(type))
                .findFirst();
        clusters.await(DB, () -> first.get().isPresent());
        return first.get().orElseThrow();
    }
}
