package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.testing.FreePort;
import dev.holdfast.testing.PgBouncer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests switchovers of the default quickstart's database behind a real PgBouncer with default timeouts. */
@Tag("system")
@ExtendWith(DefaultQuickstart.class)
class PgBouncerIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int SWITCHOVERS = 20;

    private final RunningQuickstart quickstart;
    private final ControlApi control;
    private final DatabaseControl database;
    private final PgBouncer bouncer;
    private final long startRevision;

    PgBouncerIT(RunningQuickstart quickstart) throws Exception {
        this.quickstart = quickstart;
        control = quickstart.control();
        database = quickstart.databaseControl();
        database.awaitHealthy(TIMEOUT);
        startRevision = control.latestRevision();
        WriteTraffic.Target target = quickstart.database();
        bouncer = new PgBouncer(
                "127.0.0.1",
                FreePort.find(),
                "host=127.0.0.1 port=%d user=holdfast password=%s"
                        .formatted(target.gateway().getPort(), target.password()),
                Optional.empty());
    }

    @BeforeAll
    static void requirePgBouncer() {
        PgBouncer.program();
    }

    @BeforeEach
    void declarePooler() throws Exception {
        control.patch(
                DatabaseControl.CLUSTER, """
                {"type": "POSTGRESQL", "poolers": [{"address": "%s", "user": "%s", "password": "%s", "databases": ["app"]}]}
                """.formatted(bouncer.address(), PgBouncer.ADMIN, PgBouncer.ADMIN_PASSWORD));
    }

    @AfterEach
    void removePooler() throws Exception {
        try (bouncer) {
            database.awaitHealthy(TIMEOUT);
            control.eventsAfter(startRevision, "POOLER.*|FAILOVER_(STARTED|ABORTED)|PRIMARY_CHANGED")
                    .forEach(event -> System.out.println(event.path("at") + " " + event.path("message")));
            control.patch(DatabaseControl.CLUSTER, "{\"type\": \"POSTGRESQL\", \"poolers\": null}");
        }
    }

    @Test
    void pgbenchHasNoFailedTransactionOverTwentySwitchovers(@TempDir Path directory) throws Exception {
        Path output = directory.resolve("pgbench.log");
        assertThat(bouncer.client("pgbench", "-iq", "app")
                        .redirectOutput(output.toFile())
                        .start()
                        .waitFor())
                .isZero();
        Process pgbench = bouncer.client("pgbench", "-n", "--client=8", "--rate=50", "--time=3600", "app")
                .redirectOutput(output.toFile())
                .start();
        try {
            for (int i = 0; i < SWITCHOVERS; i++) {
                long before = committedTransactions();
                await("pgbench commits")
                        .atMost(TIMEOUT)
                        .until(() -> !pgbench.isAlive() || committedTransactions() > before);
                assertThat(output).content().doesNotContain("aborted");
                switchOver();
            }
            // The alarm ends a timed run normally, with a summary.
            RunningQuickstart.signal("ALRM", pgbench.pid());
            assertThat(pgbench.waitFor(TIMEOUT)).isTrue();
        } finally {
            pgbench.destroyForcibly();
            System.out.println(Files.readString(output));
        }

        assertThat(pgbench.exitValue()).isZero();
        assertThat(output)
                .content()
                .contains("number of failed transactions: 0 ", "actually processed: " + committedTransactions() + "\n");
        assertThat(control.eventsAfter(startRevision, "POOLERS_PAUSED")).hasSize(SWITCHOVERS);
    }

    @Test
    void longTransactionFailsWithoutBlockingTheSwitchoverOrOtherClients() throws Exception {
        try (Connection slow = beginTransaction();
                Connection other = beginTransaction()) {
            other.commit();
            String formerPrimary = database.primaryNode();
            database.switchover();
            await("PgBouncer is paused").atMost(TIMEOUT).until(bouncer::isPaused);

            write(other);
            other.commit();

            assertThat(database.primaryNode()).isNotEqualTo(formerPrimary);
            assertThatThrownBy(slow::commit).isInstanceOf(SQLException.class);
            assertThat(control.eventsAfter(startRevision, "POOLER_PAUSE_FAILED"))
                    .hasSize(1);
            awaitResumed();
        }
    }

    @Test
    void resumesAfterTheControllerIsKilled() throws Exception {
        long killed = quickstart.pid("control-plane").orElseThrow();
        // The open transaction keeps the controller waiting for PAUSE.
        try (Connection _ = beginTransaction()) {
            database.switchover();
            await("PgBouncer is paused").atMost(TIMEOUT).until(bouncer::isPaused);
            quickstart.kill("control-plane");
        }
        try {
            assertThat(bouncer.isPaused()).isTrue();
        } finally {
            quickstart.awaitRestarted("control-plane", killed);
            quickstart.startProcess("control-plane"); // Waits until it is ready.
        }

        awaitResumed();
        try (Connection client = beginTransaction()) {
            client.commit();
        }
    }

    private void awaitResumed() throws IOException {
        await("the resume is journaled")
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() ->
                        !control.eventsAfter(startRevision, "POOLERS_RESUMED").isEmpty());
        assertThat(bouncer.isPaused()).isFalse();
    }

    private void switchOver() throws Exception {
        String formerPrimary = database.primaryNode();
        database.switchover();
        database.awaitPrimaryReplaced(formerPrimary, TIMEOUT);
        database.awaitHealthy(TIMEOUT);
    }

    private long committedTransactions() throws IOException {
        return Long.parseLong(bouncer.execute("app", "SELECT count(*) FROM pgbench_history"));
    }

    private Connection beginTransaction() throws SQLException {
        Connection connection = DriverManager.getConnection(
                "jdbc:postgresql://" + bouncer.address() + "/app?preferQueryMode=simple",
                PgBouncer.ADMIN,
                PgBouncer.ADMIN_PASSWORD);
        connection.setAutoCommit(false);
        write(connection);
        return connection;
    }

    private static void write(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("SELECT pg_current_xact_id()");
        }
    }
}
