package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.endtoend.DatabaseControl.Durability;
import dev.holdfast.platform.postgres.InMemoryTempDirFactory;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;
import org.postgresql.replication.PGReplicationStream;
import tools.jackson.databind.JsonNode;

/** A failover slot through switchovers and failovers, with a consumer that is at times stopped. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LogicalReplicationIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(4);

    private static final String CREATE_SLOT =
            "SELECT pg_create_logical_replication_slot('cdc', 'pgoutput', false, false, true)";

    private RunningQuickstart quickstart;
    private DatabaseControl database;

    @BeforeAll
    void start(@TempDir(factory = InMemoryTempDirFactory.class) Path directory) throws Exception {
        quickstart =
                RunningQuickstart.startDefault(directory.resolve("data"), RunningQuickstart.freePorts(), "--no-caches");
        quickstart.stopProcess("ledger");
        database = quickstart.databaseControl();
        ControlApi control = quickstart.control();
        control.patch(DatabaseControl.CLUSTER, """
                {"type": "POSTGRESQL", "parameters": {"wal_level": "logical", "sync_replication_slots": "on"}}""");
        await().atMost(TIMEOUT)
                .until(() -> control.get(DatabaseControl.CLUSTER + "/parameters")
                        .findValuesAsString("current")
                        .equals(List.of("true", "true", "true")));
        database.awaitHealthy(TIMEOUT);
        execute("CREATE TABLE events (id serial PRIMARY KEY); CREATE PUBLICATION events FOR TABLE events");
    }

    @AfterAll
    void stop() {
        quickstart.close();
    }

    @Test
    @Order(1)
    void prefersStandbyWithSlotAndReportsItsLoss() throws Exception {
        execute(CREATE_SLOT);
        awaitSynchronizedSlot();
        // With the consumer behind, a former primary cannot synchronize the slot again.
        execute("INSERT INTO events DEFAULT VALUES; CREATE TABLE unconsumed (); SELECT pg_switch_wal()");
        String withoutSlot = database.primaryNode();
        switchOver("", "{}");
        String second = database.primaryNode();
        String withSlot = nodes().filter(node -> !List.of(withoutSlot, second).contains(node))
                .findFirst()
                .orElseThrow();
        await().untilAsserted(() -> assertThat(readiness().toString()).contains(withoutSlot + " lacks"));
        assertThat(readiness().path("candidate").asString()).isEqualTo(withSlot);
        String target = "{\"target\": \"" + withoutSlot + "\", \"reason\": \"test\"}";
        assertThatThrownBy(() -> switchOver("", target)).hasMessageContaining("SLOTS_NOT_SYNCHRONIZED");

        // The standby with the slot lacks an acknowledged row when the primary fails.
        RunningQuickstart.signal(
                "STOP",
                Long.parseLong(node(second)
                        .query("SELECT pid FROM pg_stat_replication WHERE application_name = '" + withSlot + "'")));
        execute("INSERT INTO events VALUES (-1)");
        quickstart.databaseNode(second).crash();
        database.awaitPrimaryReplaced(second, TIMEOUT);
        database.awaitHealthy(TIMEOUT);

        assertThat(database.primaryNode()).isEqualTo(withSlot);
        assertThat(node(withSlot).query("SELECT min(id) FROM events")).isEqualTo("-1");
        assertThat(hasSlot(withSlot)).isTrue();
        assertThat(quickstart.control().eventsAfter(0, "STANDBY_CATCHING_UP")).isNotEmpty();

        switchOver("?force=true", target);

        await().untilAsserted(() -> assertThat(alerts()).contains("cdc"));
        assertThat(readiness().toString()).contains("FAILOVER_SLOTS_MISSING");
        execute(CREATE_SLOT);
        await().untilAsserted(() -> assertThat(readiness().toString()).doesNotContain("FAILOVER_SLOTS_MISSING"));
    }

    @Test
    @Order(2)
    void switchesOverInAsyncDurabilityWhileConsumerIsConnected() throws Exception {
        database.setDurability(Durability.ASYNC, TIMEOUT);
        awaitSynchronizedSlot();
        String url =
                "jdbc:postgresql://127.0.0.1:" + quickstart.database().gateway().getPort()
                        + "/postgres?replication=database&preferQueryMode=simple&assumeMinServerVersion=14";
        try (Connection connection = DriverManager.getConnection(url, "holdfast", quickstart.secret("database"))) {
            PGReplicationStream stream = connection
                    .unwrap(PGConnection.class)
                    .getReplicationAPI()
                    .replicationStream()
                    .logical()
                    .withSlotName("cdc")
                    .withSlotOption("proto_version", 1)
                    .withSlotOption("publication_names", "events")
                    .withAutomaticFlush(false)
                    .start();
            // Like Debezium, it confirms the changes that it has processed, and no later WAL.
            var _ = Thread.ofPlatform().daemon().start(new FutureTask<>(() -> {
                while (stream.read() != null) {
                    stream.setFlushedLSN(stream.getLastReceiveLSN());
                }
                return "ended";
            }));
            execute("INSERT INTO events DEFAULT VALUES");
            await().until(() -> stream.getLastFlushedLSN().asLong() > 0);
            execute("CREATE TABLE unpublished ()");

            switchOver("", "{}");
        }

        assertThat(database.latestReport().path("state").asString()).isEqualTo("COMPLETED");
        assertThat(hasSlot(database.primaryNode())).isTrue();
        // The former primaries have archived the unfinished last segments of their timelines.
        assertThat(quickstart
                        .control()
                        .get(DatabaseControl.CLUSTER + "/backups")
                        .path("problems")
                        .toString())
                .doesNotContain("is damaged");
    }

    private void switchOver(String query, String body) throws Exception {
        String formerPrimary = database.primaryNode();
        quickstart.control().post(DatabaseControl.CLUSTER + "/switchover" + query, body);
        database.awaitPrimaryReplaced(formerPrimary, TIMEOUT);
        database.awaitHealthy(TIMEOUT);
    }

    /** Consumes the slot until both standbys have it. */
    private void awaitSynchronizedSlot() {
        await().until(() -> {
            execute("SELECT pg_log_standby_snapshot()");
            execute(
                    "SELECT pg_logical_slot_get_binary_changes('cdc', NULL, NULL, 'proto_version', '1', 'publication_names', 'events')");
            return nodes().allMatch(this::hasSlot)
                    && readiness().path("conditions").isEmpty();
        });
    }

    private static Stream<String> nodes() {
        return Stream.of("db-1", "db-2", "db-3");
    }

    private boolean hasSlot(String node) {
        return holds(node, "SELECT count(*) = 1 FROM pg_replication_slots WHERE slot_name = 'cdc' AND NOT temporary");
    }

    private boolean holds(String node, String condition) {
        try {
            return node(node).query(condition).equals("t");
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private void execute(String sql) throws Exception {
        try (Connection connection = node(database.primaryNode()).connect();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private Installation node(String name) {
        return new Installation(
                quickstart.gateway(),
                quickstart.control(),
                Objects.requireNonNull(quickstart.database().servers().get(name))
                        .address(),
                quickstart.secret("database"));
    }

    private JsonNode readiness() throws Exception {
        return quickstart.control().get(DatabaseControl.CLUSTER + "/readiness");
    }

    private String alerts() throws Exception {
        return quickstart
                .control()
                .get("/api/v1/alerts?rule=REPLICATION_SLOT_LOST")
                .toString();
    }

    private static ConditionFactory await() {
        return Awaitility.await()
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptions();
    }
}
