package dev.holdfast.agent.upgrade;

import static dev.holdfast.agent.upgrade.UpgradeUnderTest.connect;
import static dev.holdfast.agent.upgrade.UpgradeUnderTest.sql;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agent.AgentUnderTest;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.upgrade.UpgradeTask;
import dev.holdfast.api.upgrade.UpgradeTaskStatus;
import dev.holdfast.api.upgrade.UpgradeTaskStatus.State;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.testing.NormalizedDump;
import dev.holdfast.testing.OptionalTools;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.core.io.ClassPathResource;

/** Tests that a major upgrade gives an equal database. Most tests share two servers, of versions 17 and 18. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UpgradeCopyOnPostgresIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String SHOP = "shop";
    private static final String BYPASS = "SET session_replication_role = replica; ";

    /** The larger table is copied first. */
    private static final String TWO_TABLES = """
            CREATE TABLE parents (id int PRIMARY KEY, name text); CREATE INDEX ON parents (name);
            CREATE TABLE small (id int PRIMARY KEY, parent int REFERENCES parents); CREATE INDEX ON small (parent);
            INSERT INTO parents SELECT n, n FROM generate_series(1, 5000) AS n; INSERT INTO small VALUES (1, 1), (2, 2)""";

    @SuppressWarnings("NullAway.Init") // Set before the first test.
    private UpgradeUnderTest upgrade;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        upgrade = new UpgradeUnderTest(directory, 17).start();
    }

    @AfterAll
    void stop() throws IOException {
        upgrade.close();
    }

    @BeforeEach
    void createDatabase() throws SQLException {
        createDatabase(upgrade.source());
    }

    private static void createDatabase(AgentUnderTest source) throws SQLException {
        source.sql("CREATE ROLE app LOGIN PASSWORD 'app'; CREATE ROLE reader; CREATE ROLE admin SUPERUSER");
        source.sql("CREATE DATABASE shop OWNER app");
    }

    @AfterEach
    void reset() throws SQLException {
        upgrade.reset();
    }

    private String onSource(String statements) throws SQLException {
        return sql(upgrade.source(), SHOP, statements);
    }

    private String onTarget(String statements) throws SQLException {
        return sql(upgrade.target(), SHOP, statements);
    }

    @Test
    void keepsEveryKindOfObjectFrom17() throws Exception {
        assertKeepsEveryKindOfObject(upgrade);
    }

    @Test
    void keepsEveryKindOfObjectFrom15(@TempDir Path directory) throws Exception {
        try (UpgradeUnderTest from15 = new UpgradeUnderTest(directory, 15).start()) {
            createDatabase(from15.source());
            assertKeepsEveryKindOfObject(from15);
        }
    }

    /** From PostgreSQL 16 on, {@code system_user} without quotes is a function. */
    @Test
    void keepsNamesThatHaveBecomeKeyWords(@TempDir Path directory) throws Exception {
        try (UpgradeUnderTest from15 = new UpgradeUnderTest(directory, 15).start()) {
            createDatabase(from15.source());
            sql(from15.source(), SHOP, """
                    CREATE TABLE logins (id int PRIMARY KEY, system_user text CHECK (system_user <> 'root'));
                    CREATE FUNCTION parse(json text) RETURNS int LANGUAGE sql AS 'SELECT 1'""");

            from15.copy();
            from15.cutOver();

            assertThatThrownBy(() -> sql(from15.target(), SHOP, "INSERT INTO logins VALUES (1, 'root')"))
                    .hasMessageContaining("violates check constraint");
        }
    }

    private static void assertKeepsEveryKindOfObject(UpgradeUnderTest upgrade) throws Exception {
        sql(
                upgrade.source(),
                SHOP,
                new ClassPathResource("upgrade/definitions.sql").getContentAsString(StandardCharsets.UTF_8));
        assertThatThrownBy(() -> sql(upgrade.source(), SHOP, "CREATE UNIQUE INDEX CONCURRENTLY ON customers (rank)"))
                .hasMessageContaining("could not create unique index");
        upgrade.source().sql("GRANT SET ON PARAMETER log_statement TO reader");
        List<String> before = comparableDump(upgrade, upgrade.source());
        assertThat(before).anyMatch(entry -> entry.contains("50@example.org"));

        upgrade.copy();
        upgrade.cutOver();
        NormalizedDump.assertEqual(before, comparableDump(upgrade, upgrade.target()));
        assertThat(sql(upgrade.target(), SHOP, "SELECT viewowner FROM pg_views WHERE viewname ~ 'statements_info'"))
                .isEqualTo("reader");
        sql(
                upgrade.target(),
                SHOP,
                "UPDATE lines SET n = n + 10; UPDATE orders SET customer = 3; DELETE FROM old_bookings");
        upgrade.rollBack();
        NormalizedDump.assertEqual(
                comparableDump(upgrade, upgrade.target()), comparableDump(upgrade, upgrade.source()));
        upgrade.cutOver();
        upgrade.finish();
    }

    /** Omits what the versions print differently, and the table whose inherited columns a restore reorders. */
    private static List<String> comparableDump(UpgradeUnderTest upgrade, AgentUnderTest agent) throws Exception {
        return upgrade.dump(agent).stream()
                .filter(entry ->
                        !entry.matches("(?s).*(COPY public.old_bookings|pg_stat_statements(_info)? (TO|FROM)).*"))
                .map(entry -> entry.contains(" VIEW ") ? entry.replaceAll("(customers|orders)\\.", "") : entry)
                .toList();
    }

    @Test
    void buildsIndexesFromTheCopiedRows() throws Exception {
        onSource("""
                CREATE TABLE events (id int PRIMARY KEY) WITH (autovacuum_enabled = off);
                INSERT INTO events SELECT generate_series(1, 5000);
                CREATE INDEX ranges ON events USING brin (id) WITH (pages_per_range = 1)""");

        upgrade.copy();

        assertThat(onTarget("SELECT brin_summarize_new_values('ranges')")).isEqualTo("0");
    }

    @Test
    void keepsRowsThatViolateConstraints() throws Exception {
        onSource(TWO_TABLES + """
                ; CREATE DOMAIN code AS text; CREATE TABLE legacy (id int PRIMARY KEY, code code);
                INSERT INTO legacy VALUES (-1, 'too long');
                ALTER TABLE legacy ADD CHECK (id > 0) NOT VALID, ADD FOREIGN KEY (id) REFERENCES parents NOT VALID;
                ALTER DOMAIN code ADD CHECK (length(VALUE) < 3) NOT VALID;
                SET session_replication_role = replica; INSERT INTO small VALUES (3, -1)""");
        assertThat(UpgradeUnderTest.inspect(upgrade.source()).warnings())
                .anyMatch(warning -> warning.contains("NOT VALID domain constraints code_check on public.code"));

        upgrade.copy();
        upgrade.cutOver();

        upgrade.assertEqualDumps();
        assertThatThrownBy(() -> onTarget("INSERT INTO legacy VALUES (-2)")).hasMessageContaining("legacy_id_check");
    }

    @Test
    void keepsTheOwnerOfAnExtension() throws Exception {
        onSource("SET ROLE app; CREATE EXTENSION citext; CREATE EXTENSION hstore");
        upgrade.target().sql("CREATE DATABASE shop");
        onTarget("CREATE EXTENSION hstore; CREATE EXTENSION pg_trgm");

        upgrade.copy();
        upgrade.cutOver();
        upgrade.finish();

        assertThat(onTarget("SELECT count(*) FROM pg_proc WHERE proowner = 'app'::regrole"))
                .isEqualTo("0");
        assertThatThrownBy(() -> onTarget("DROP ROLE app")).hasMessageContaining("owner of extension citext");
        try (Connection app = connect(upgrade.target(), SHOP, "app", "app")) {
            sql(app, "ALTER EXTENSION citext UPDATE; DROP EXTENSION citext, hstore");
        }
    }

    @Test
    void keepsThePrivilegesThatADumpOmits() throws Exception {
        onSource("""
                REVOKE USAGE ON SCHEMA information_schema FROM PUBLIC; GRANT USAGE ON SCHEMA information_schema TO app;
                REVOKE SELECT ON information_schema.tables FROM PUBLIC; GRANT SELECT (table_name) ON information_schema.tables TO app;
                ALTER DEFAULT PRIVILEGES GRANT EXECUTE ON FUNCTIONS TO reader;
                ALTER DEFAULT PRIVILEGES REVOKE EXECUTE ON FUNCTIONS FROM PUBLIC;
                CREATE EXTENSION citext; REVOKE CONNECT ON DATABASE template1 FROM PUBLIC""");
        try {
            upgrade.copy();

            assertThat(onTarget("""
                    SELECT concat_ws(' ', has_schema_privilege('reader', 'information_schema', 'USAGE'),
                        has_schema_privilege('app', 'information_schema', 'USAGE'),
                        has_table_privilege('app', 'information_schema.tables', 'SELECT'),
                        has_column_privilege('app', 'information_schema.tables', 'table_name', 'SELECT'),
                        has_function_privilege('app', 'citext_hash(citext)', 'EXECUTE'),
                        has_function_privilege('reader', 'citext_hash(citext)', 'EXECUTE'),
                        has_database_privilege('app', 'template1', 'CONNECT'))""")).isEqualTo("f t f t f t f");
            assertRefused(
                    "GRANT SELECT ON information_schema.tables TO PUBLIC",
                    "REVOKE SELECT ON information_schema.tables FROM PUBLIC",
                    "view information_schema.tables (privileges)");
        } finally {
            onSource("GRANT CONNECT ON DATABASE template1 TO PUBLIC");
        }
    }

    /** Version 0.1.0 used table synchronization, and neither copied these owners nor recorded the version differences. */
    @Test
    void continuesAnUpgradeThatTheFirstVersionStarted() throws Exception {
        onSource(TWO_TABLES + "; SET ROLE app; CREATE EXTENSION citext");
        upgrade.copy();
        onTarget(BYPASS + """
                UPDATE pg_extension SET extowner = 10; DELETE FROM holdfast_upgrade.local_state WHERE name = 'version differences';
                ALTER SUBSCRIPTION holdfast_upgrade DISABLE""");
        await().atMost(TIMEOUT)
                .until(() -> onTarget("SELECT pid FROM pg_stat_subscription WHERE subname = 'holdfast_upgrade'"
                                + " AND subid IN (SELECT srsubid FROM pg_subscription_rel)")
                        .equals("null"));
        onTarget(
                BYPASS
                        + "DELETE FROM small; UPDATE pg_subscription_rel SET srsubstate = 'i' WHERE srrelid = 'small'::regclass");

        await().atMost(TIMEOUT).until(() -> {
            UpgradeTaskStatus status = upgrade.poll(UpgradeTask.COPY_DATA);
            assertThat(status.state()).as(status.detail()).isEqualTo(State.RUNNING);
            return status.detail().contains("remaining tables of database shop");
        });
        onTarget(BYPASS + "ALTER SUBSCRIPTION holdfast_upgrade ENABLE");
        upgrade.run(UpgradeTask.COPY_DATA);

        assertThat(onTarget("SELECT count(*) FROM small")).isEqualTo("2");
        upgrade.cutOver();
        // Stands for what that version did not copy.
        onSource(BYPASS + "COMMENT ON TABLE small IS 'Only on the source'");
        upgrade.rollBack();
        assertThat(upgrade.tryRun(UpgradeTask.SYNCHRONIZE).detail()).contains("small (comment)");
    }

    @Test
    void copiesEveryStateOfASequence() throws Exception {
        onSource("""
                CREATE SEQUENCE unused; CREATE SEQUENCE same; CREATE SEQUENCE used; CREATE SEQUENCE moved; CREATE SEQUENCE reset;
                SELECT nextval('same'), nextval('used'), nextval('reset')""");
        upgrade.copy();
        onSource("SELECT nextval('used'), setval('moved', 7, false), setval('reset', 1, false)");

        upgrade.cutOver();

        assertThat(onTarget("""
                SELECT concat_ws(' ', nextval('unused'), nextval('same'), nextval('used'), nextval('moved'), nextval('reset'))""")).isEqualTo("1 2 3 7 1");
    }

    @Test
    void survivesARepairBetweenRepeatedStatements() throws Exception {
        String repeated = "ALTER TABLE small ALTER parent SET DEFAULT 1";
        onSource(TWO_TABLES + "; " + repeated);
        upgrade.copy();
        onSource(repeated);
        upgrade.run(UpgradeTask.SYNCHRONIZE);

        onSource(BYPASS + "COMMENT ON TABLE small IS 'Repaired'");
        onTarget(BYPASS + "COMMENT ON TABLE small IS 'Repaired'");

        upgrade.run(UpgradeTask.MONITOR);
        upgrade.run(UpgradeTask.SYNCHRONIZE);
        onSource(repeated);
        upgrade.cutOver();
        onTarget(repeated);
        onTarget(BYPASS + "ALTER TABLE small ALTER parent SET DEFAULT 2");
        assertThat(upgrade.tryRun(UpgradeTask.MONITOR).state()).isEqualTo(State.INVALIDATED);
    }

    @Test
    void keepsTheAbsenceOfThePublicSchema() throws Exception {
        onSource("DROP SCHEMA public");

        upgrade.copy();

        assertThat(onTarget("SELECT to_regnamespace('public')")).isEqualTo("null");
    }

    @Test
    void namesEachDifferenceBeforeACutoverAndARollback() throws Exception {
        onSource(TWO_TABLES + """
                ; CREATE EXTENSION citext; CREATE FUNCTION one() RETURNS int RETURN 1; CREATE TYPE state AS ENUM ();
                CREATE TABLE kinds (kind varchar PRIMARY KEY CHECK (kind IN ('a', 'b')))""");
        upgrade.copy();

        assertRefused(
                "COMMENT ON TABLE small IS 'x'", "COMMENT ON TABLE small IS NULL", "table public.small (comment)");
        assertRefused(
                "ALTER TYPE state OWNER TO app", "ALTER TYPE state OWNER TO holdfast", "type public.state (owner");
        assertRefused(
                "DROP INDEX parents_name_idx",
                "CREATE INDEX ON parents (name)",
                "index public.parents_name_idx (only on the serving cluster)");
        upgrade.cutOver();
        assertRefused(
                "DROP INDEX parents_name_idx; CREATE INDEX ON parents (name DESC)",
                "DROP INDEX parents_name_idx; CREATE INDEX ON parents (name)",
                "index public.parents_name_idx (definition)");
        assertRefused(
                "ALTER FUNCTION one SECURITY DEFINER",
                "ALTER FUNCTION one SECURITY INVOKER",
                "function public.one() (definition)");
        assertRefused(
                "ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO reader",
                "ALTER DEFAULT PRIVILEGES REVOKE SELECT ON TABLES FROM reader",
                "default acl for role holdfast on tables (only on the subscriber)");
        assertRefused(
                "REVOKE USAGE ON TYPE citext FROM PUBLIC",
                "GRANT USAGE ON TYPE citext TO PUBLIC",
                "type public.citext (privileges)");
        upgrade.rollBack();

        onSource(BYPASS + "GRANT SELECT ON small TO reader");
        UpgradeTaskStatus status = upgrade.tryRun(UpgradeTask.MONITOR);
        assertThat(status.state()).isEqualTo(State.INVALIDATED);
        assertThat(status.detail()).contains("table public.small (privileges)");
    }

    /** Changes the subscriber, and then undoes the change. */
    private void assertRefused(String change, String undo, String difference) throws SQLException {
        sql(upgrade.subscriber(), SHOP, BYPASS + change);
        UpgradeTaskStatus status = upgrade.tryRun(UpgradeTask.SYNCHRONIZE);
        assertThat(status.state()).as(change).isEqualTo(State.FAILED);
        assertThat(status.detail()).contains("database shop: " + difference);
        sql(upgrade.subscriber(), SHOP, BYPASS + undo);
    }

    @Test
    void appliesTheWritesThatHappenDuringTheCopy() throws Exception {
        onSource(TWO_TABLES);
        try (Connection _ = blockCopy(upgrade, "SHARE")) {
            onSource("""
                    INSERT INTO parents VALUES (0); UPDATE parents SET name = 'new' WHERE id = 1;
                    DELETE FROM parents WHERE id = 9; TRUNCATE small; INSERT INTO small VALUES (1, 0)""");
        }

        assertCompletes(upgrade);
    }

    @Test
    void copiesAgainAfterTheAgentRestartsAmongTheRows() throws Exception {
        onSource(TWO_TABLES);
        try (Connection _ = blockCopy(upgrade, "SHARE")) {
            await().atMost(TIMEOUT)
                    .until(() -> !onTarget("SELECT 1 FROM parents").isEmpty());
            restartAgent(upgrade.target());
            onSource("DELETE FROM parents WHERE id = 9");
        }

        assertCompletes(upgrade);
    }

    @Test
    void keepsTheRowsWhenTheAgentRestartsAmongTheIndexes() throws Exception {
        onSource(TWO_TABLES);
        String file;
        try (Connection _ = blockCopy(upgrade, "ROW EXCLUSIVE")) {
            file = onTarget("SELECT pg_relation_filenode('parents')");
            restartAgent(upgrade.target());
            onSource("DELETE FROM parents WHERE id = 9");
        }

        assertCompletes(upgrade);
        assertThat(onTarget("SELECT pg_relation_filenode('parents')")).isEqualTo(file);
    }

    @Test
    void continuesOnTheNewPrimaryOfTheTarget(@TempDir Path directory) throws Exception {
        try (UpgradeUnderTest own = new UpgradeUnderTest(directory, 17).start();
                AgentUnderTest standby =
                        new AgentUnderTest("new-2", directory, OptionalTools.postgresBinDir(18)).start()) {
            standby.execute(1, 1, own.target().followAction());
            standby.execute(1, 2, new CommandAction.Configure(Map.of("wal_level", "logical")));
            standby.execute(1, 3, new CommandAction.Restart("wal-level"));
            createDatabase(own.source());
            sql(own.source(), SHOP, TWO_TABLES);
            try (Connection _ = blockCopy(own, "ROW EXCLUSIVE")) {
                await().atMost(TIMEOUT)
                        .ignoreExceptions()
                        .until(() ->
                                !sql(standby, SHOP, "SELECT 1 FROM parents").isEmpty());
                own.target().execute(2, 1, new CommandAction.Fence(CommandAction.FenceMode.IMMEDIATE));
            }
            sql(own.source(), SHOP, "DELETE FROM parents WHERE id = 9");
            standby.execute(2, 2, new CommandAction.Detach());
            standby.execute(2, 3, new CommandAction.Promote(SyncQuorum.NONE));
            own.replacePrimary(own.target(), standby);

            assertCompletes(own);
        }
    }

    /**
     * Starts an upgrade, and returns the session for whose lock on the target's table {@code small} it waits.
     *
     * @param mode {@code SHARE} blocks the rows, and {@code ROW EXCLUSIVE} only the indexes
     */
    private static Connection blockCopy(UpgradeUnderTest upgrade, String mode) throws SQLException {
        upgrade.run(UpgradeTask.PREPARE);
        upgrade.run(UpgradeTask.COPY_SCHEMA);
        Connection blocker = connect(upgrade.target(), SHOP);
        sql(blocker, "BEGIN; LOCK small IN " + mode + " MODE");
        await().atMost(TIMEOUT).until(() -> {
            UpgradeTaskStatus status = upgrade.poll(UpgradeTask.COPY_DATA);
            assertThat(status.state()).as(status.detail()).isEqualTo(State.RUNNING);
            return !sql(blocker, "SELECT 1 FROM pg_locks WHERE relation = 'small'::regclass AND NOT granted")
                    .isEmpty();
        });
        return blocker;
    }

    /** In this process, the task outlives its agent, so another request interrupts it first. */
    private void restartAgent(AgentUnderTest agent) {
        assertThat(upgrade.tryRun(UpgradeTask.MONITOR).state()).isNotEqualTo(State.SUCCEEDED);
        agent.stopAgent();
        agent.start().awaitProbe("/primary", 200);
    }

    private static void assertCompletes(UpgradeUnderTest upgrade) throws Exception {
        upgrade.run(UpgradeTask.COPY_DATA);
        upgrade.run(UpgradeTask.ANALYZE);
        upgrade.cutOver();
        upgrade.assertEqualDumps();
    }

    @Test
    void copiesManySmallTablesWithOneSlot() throws Exception {
        onSource("""
                DO $$ BEGIN FOR n IN 1..%d LOOP
                    EXECUTE format('CREATE TABLE t%%1$s (id bigserial PRIMARY KEY, body text); INSERT INTO t%%1$s DEFAULT VALUES', n);
                    COMMIT;
                END LOOP; END $$""".formatted(Integer.getInteger("holdfast.upgrade.tables", 20)));

        upgrade.copy();

        assertThat(onTarget("SELECT count(*) FROM t20")).isEqualTo("1");
        assertThat(onTarget("SELECT count(*) FROM pg_subscription_rel WHERE srsublsn IS NOT NULL"))
                .isEqualTo("0");
    }
}
