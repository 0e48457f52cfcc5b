package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.model.postgres.NodeProblem;
import dev.holdfast.model.postgres.ReplicationSlot;
import dev.holdfast.model.replication.SyncQuorum;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;
import org.postgresql.replication.PGReplicationStream;

/** Tests the replication slots of other clients on a primary and a standby without synchronous replication. */
@Tag("system")
class SlotsOnPostgresIT {

    private static final String CREATE_FAILOVER_SLOT =
            "SELECT pg_create_logical_replication_slot('cdc', 'pgoutput', false, false, true)";

    private static final String USER_SLOTS = "SELECT coalesce(string_agg(slot_name, ' ' ORDER BY slot_name), '')"
            + " FROM pg_replication_slots WHERE NOT starts_with(slot_name, 'holdfast_')";

    private final List<AutoCloseable> resources = new ArrayList<>();

    private AgentUnderTest first;
    private AgentUnderTest second;

    @BeforeEach
    void startCluster(@TempDir Path directory) throws Exception {
        first = startAgent("db-1", directory);
        second = startAgent("db-2", directory);
        first.execute(1, 1, new CommandAction.Create());
        first.sql("CREATE TABLE events (name text PRIMARY KEY); CREATE PUBLICATION events FOR TABLE events");
        second.execute(1, 1, first.followAction());
    }

    private AgentUnderTest startAgent(String name, Path directory) throws IOException {
        AgentUnderTest agent = new AgentUnderTest(name, directory, TestPostgresBinaries.binDir())
                .with("holdfast.agent.postgres.stop-timeout", "20s")
                .with("holdfast.agent.postgres.parameters.wal_level", "logical")
                .with("holdfast.agent.postgres.parameters.sync_replication_slots", "on");
        resources.add(agent);
        return agent.start();
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable resource : resources.reversed()) {
            resource.close();
        }
    }

    @Test
    void consumerThatConfirmsOnlyProcessedChangesDoesNotPreventCleanShutdown() throws Exception {
        first.sql(CREATE_FAILOVER_SLOT);
        Consumer consumer = consume(first);
        first.sql("INSERT INTO events VALUES ('published')");
        await().until(() -> consumer.hasReceived("published"));
        first.sql("CREATE TABLE unpublished ()");

        first.execute(2, 2, new CommandAction.Fence(CommandAction.FenceMode.FAST));

        assertThat(first.report().stoppedCleanly()).isTrue();
        second.execute(2, 2, new CommandAction.Detach());
        assertThat(second.report().position()).isEqualTo(first.report().position());
    }

    @Test
    void consumerWaitsForAsynchronousStandbyUntilItIsGone() throws Exception {
        first.sql(CREATE_FAILOVER_SLOT);
        Consumer consumer = consume(first);
        first.sql("INSERT INTO events VALUES ('replicated')");
        await().until(() -> consumer.hasReceived("replicated"));
        await().during(Duration.ofSeconds(3)).until(() -> second.probe("/replica") == 200);

        String sender = first.sql("SELECT pid FROM pg_stat_replication WHERE application_name = 'db-2'");
        AgentUnderTest.signal("STOP", sender);
        try {
            first.sql("INSERT INTO events VALUES ('stalled')");
            Awaitility.await().during(Duration.ofSeconds(3)).until(() -> !consumer.hasReceived("stalled"));
        } finally {
            AgentUnderTest.signal("CONT", sender);
        }
        await().until(() -> consumer.hasReceived("stalled"));

        first.stopAgent();
        first.start().execute(1, 2, new CommandAction.Resume());
        assertThat(first.sql("SHOW synchronized_standby_slots")).isEqualTo("holdfast_db_2");

        second.execute(1, 2, new CommandAction.Fence(CommandAction.FenceMode.FAST));
        first.sql("INSERT INTO events VALUES ('alone')");
        await().until(() -> consumer.hasReceived("alone"));
    }

    @Test
    void reportsConsumerThatCanGetAheadAndInvalidatedSlot() throws Exception {
        first.sql(CREATE_FAILOVER_SLOT);
        first.sql("ALTER SYSTEM SET synchronized_standby_slots = ''");
        first.sql("SELECT pg_reload_conf()");
        await().untilAsserted(() -> assertThat(slotProblems(first)).contains("can get ahead", "cdc"));

        first.sql("ALTER SYSTEM SET max_slot_wal_keep_size = '32MB'");
        first.sql("ALTER SYSTEM SET wal_keep_size = 0");
        first.sql("SELECT pg_reload_conf()");
        await().pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            first.sql("SELECT pg_logical_emit_message(false, '', ''), pg_switch_wal()");
            first.sql("CHECKPOINT");
            assertThat(slotProblems(first)).contains("invalidated replication slots: cdc");
        });
        assertThat(first.report().exposure().conditions().logicalSlots()).isEmpty();
    }

    @Test
    void formerPrimaryReportsSlotsAndDropsOnlyThoseThatThePrimaryHas() throws Exception {
        second.sql("ALTER SYSTEM SET sync_replication_slots = off");
        second.sql("SELECT pg_reload_conf()");
        await().until(() -> second.sql("SHOW sync_replication_slots").equals("off"));
        first.sql(CREATE_FAILOVER_SLOT);
        first.sql("SELECT pg_create_logical_replication_slot('ordinary', 'pgoutput')");
        first.sql("SELECT pg_create_physical_replication_slot('barman', true)");
        first.execute(3, 4, new CommandAction.Fence(CommandAction.FenceMode.FAST));
        assertThat(first.report().exposure().conditions().replicationSlots()).isEmpty();
        second.execute(3, 4, new CommandAction.Detach());
        second.execute(3, 5, new CommandAction.Promote(SyncQuorum.NONE));
        first.execute(3, 5, second.followAction());
        first.sql("SELECT pg_create_physical_replication_slot('holdfast_db_9', true)");

        await().untilAsserted(() -> assertThat(slotProblems(first)).contains("unused", "barman, cdc, ordinary"));
        await().until(() -> first.report().slots().equals(List.of("holdfast_db_2")));
        assertThat(first.sql(USER_SLOTS)).isEqualTo("barman cdc ordinary");

        // While the primary cannot be queried, it is unknown whether it has the slot.
        try (Connection connection = second.connect();
                Statement statement = connection.createStatement()) {
            statement.execute("ALTER ROLE holdfast PASSWORD 'other'");
            statement.execute(CREATE_FAILOVER_SLOT);
            await().untilAsserted(() ->
                    assertThat(problems(first, NodeProblem.Type.TASK_FAILING)).contains("slots"));
            assertThat(first.report().exposure().conditions().replicationSlots().orElseThrow())
                    .extracting(ReplicationSlot::name)
                    .contains("cdc");
            statement.execute("ALTER ROLE holdfast PASSWORD '" + AgentUnderTest.PASSWORD.replace("'", "''") + "'");
        }

        await().untilAsserted(() -> assertThat(slotProblems(first)).contains("barman, ordinary"));
        first.sql("SELECT pg_drop_replication_slot('barman'), pg_drop_replication_slot('ordinary')");
        await().untilAsserted(() -> assertThat(slotProblems(first)).isEmpty());
    }

    @Test
    void dropsNoStandbySlotWithoutItsUpstream() throws Exception {
        first.execute(2, 2, new CommandAction.Fence(CommandAction.FenceMode.FAST));
        await().until(() -> second.report().upstream().isEmpty());
        second.sql("SELECT pg_create_physical_replication_slot('holdfast_db_9', true)");
        second.sql("SELECT pg_create_physical_replication_slot('barman', true)");

        await().untilAsserted(() -> assertThat(slotProblems(second)).contains("barman"));
        assertThat(second.report().slots()).contains("holdfast_db_9");

        first.execute(2, 3, new CommandAction.Resume());
        await().until(() -> second.report().slots().equals(List.of("holdfast_db_1")));
    }

    @Test
    void keepsReportingUnusedSlotWhileSlotsCannotBeRead() throws Exception {
        second.sql("SELECT pg_create_physical_replication_slot('barman', true)");
        await().untilAsserted(() -> assertThat(slotProblems(second)).contains("barman"));

        first.sql("SET allow_system_table_mods = on; ALTER VIEW pg_catalog.pg_replication_slots RENAME TO hidden");
        await().until(() ->
                second.report().exposure().conditions().replicationSlots().isEmpty());
        await().during(Duration.ofSeconds(3)).until(() -> slotProblems(second).contains("barman"));
        assertThat(second.sql("SELECT min(slot_name::text) FROM pg_catalog.hidden"))
                .isEqualTo("barman");
    }

    private static String slotProblems(AgentUnderTest agent) {
        return problems(agent, NodeProblem.Type.REPLICATION_SLOT);
    }

    private static String problems(AgentUnderTest agent, NodeProblem.Type type) {
        return agent.report().exposure().conditions().problems().stream()
                .filter(problem -> problem.type() == type)
                .map(NodeProblem::description)
                .collect(Collectors.joining("; "));
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(250));
    }

    private Consumer consume(AgentUnderTest primary) throws SQLException {
        Consumer consumer = new Consumer(primary);
        resources.add(consumer);
        return consumer;
    }

    /** Streams the slot {@code cdc}. Like Debezium, it confirms the changes that it has processed, and no later WAL. */
    private static final class Consumer implements AutoCloseable {

        private final List<String> messages = new CopyOnWriteArrayList<>();
        private final Connection connection;

        Consumer(AgentUnderTest primary) throws SQLException {
            connection = DriverManager.getConnection(
                    "jdbc:postgresql://" + primary.address()
                            + "/postgres?replication=database&preferQueryMode=simple&assumeMinServerVersion=14",
                    AgentUnderTest.USER,
                    AgentUnderTest.PASSWORD);
            PGReplicationStream stream = connection
                    .unwrap(PGConnection.class)
                    .getReplicationAPI()
                    .replicationStream()
                    .logical()
                    .withSlotName("cdc")
                    .withSlotOption("proto_version", 1)
                    .withSlotOption("publication_names", "events")
                    .withAutomaticFlush(false)
                    .withStatusInterval(1, TimeUnit.SECONDS)
                    .start();
            var _ = Thread.ofPlatform().daemon().start(() -> read(stream));
        }

        private void read(PGReplicationStream stream) {
            try {
                for (ByteBuffer message = stream.read(); message != null; message = stream.read()) {
                    messages.add(StandardCharsets.ISO_8859_1.decode(message).toString());
                    stream.setFlushedLSN(stream.getLastReceiveLSN());
                }
            } catch (SQLException e) {
                messages.add("The stream has ended: " + e.getMessage());
            }
        }

        boolean hasReceived(String name) {
            return messages.stream().anyMatch(message -> message.contains(name));
        }

        @Override
        public void close() throws SQLException {
            connection.abort(Runnable::run);
        }
    }
}
