package dev.holdfast.agent.upgrade;

import static dev.holdfast.agent.upgrade.UpgradeUnderTest.sql;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import dev.holdfast.agent.AgentUnderTest;
import dev.holdfast.api.upgrade.ServerInventory;
import dev.holdfast.api.upgrade.UpgradeObstacle;
import dev.holdfast.api.upgrade.UpgradeTask;
import dev.holdfast.testing.OptionalTools;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what the dry run of a major upgrade finds, and what applications can and cannot do while it runs. */
@Tag("system")
@ParameterizedClass
@ValueSource(ints = {15, 17})
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UpgradeFreezeOnPostgresIT {

    private static final String FROZEN = "not allowed during a major upgrade";

    /** What an application runs at each of its starts. */
    private static final List<String> STARTUP = List.of(
            "CREATE EXTENSION IF NOT EXISTS citext",
            "CREATE SCHEMA IF NOT EXISTS cache",
            "CREATE TABLE IF NOT EXISTS keyv (key text PRIMARY KEY, value text, hits int, state state)",
            "ALTER TABLE keyv ADD COLUMN IF NOT EXISTS expires bigint",
            "ALTER TABLE keyv DROP COLUMN IF EXISTS obsolete, DROP CONSTRAINT IF EXISTS obsolete",
            "ALTER TABLE keyv ALTER hits SET DEFAULT 0, ALTER hits SET NOT NULL, SET (fillfactor = 90)",
            "ALTER TABLE keyv ENABLE ROW LEVEL SECURITY",
            "CREATE INDEX IF NOT EXISTS keyv_expires ON keyv (expires)",
            "CREATE INDEX CONCURRENTLY IF NOT EXISTS \"Hits\" ON public.keyv USING btree (hits)",
            "CREATE TABLE IF NOT EXISTS tags (key text PRIMARY KEY REFERENCES keyv)",
            "COMMENT ON INDEX keyv_expires IS 'For the cleanup'",
            "CREATE SEQUENCE IF NOT EXISTS numbers",
            "ALTER TYPE state ADD VALUE IF NOT EXISTS 'old'",
            "CREATE OR REPLACE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END'",
            "CREATE OR REPLACE TRIGGER touch BEFORE UPDATE ON keyv FOR EACH ROW EXECUTE FUNCTION touch()",
            "CREATE OR REPLACE VIEW hot AS SELECT key FROM keyv WHERE hits > 9",
            "GRANT SELECT ON keyv TO PUBLIC",
            "ALTER DEFAULT PRIVILEGES GRANT USAGE ON SEQUENCES TO PUBLIC",
            "COMMENT ON TABLE keyv IS 'A cache'");

    private static final List<String> CHANGES = List.of(
            "ALTER TABLE keyv ADD COLUMN IF NOT EXISTS later int",
            "ALTER TABLE keyv ALTER hits SET DEFAULT 1",
            "ALTER TABLE keyv ALTER value TYPE text USING upper(value)",
            "ALTER TABLE keyv ALTER value SET STATISTICS 5",
            "ALTER TABLE keyv SET (fillfactor = 80)",
            "ALTER TABLE keyv FORCE ROW LEVEL SECURITY",
            "ALTER TABLE keyv ADD CHECK (hits >= 0)",
            "ALTER TABLE keyv DISABLE TRIGGER holdfast_upgrade",
            "ALTER TABLE keyv DROP COLUMN value, ADD COLUMN value text",
            "ALTER TABLE keyv RENAME TO other",
            "ALTER INDEX keyv_expires SET (fillfactor = 50)",
            "CREATE OR REPLACE TRIGGER holdfast_upgrade BEFORE INSERT ON keyv EXECUTE FUNCTION touch()",
            "CREATE INDEX IF NOT EXISTS later ON keyv (value)",
            "CREATE INDEX CONCURRENTLY IF NOT EXISTS hits ON keyv (hits)",
            "ALTER SEQUENCE numbers INCREMENT 2",
            "ALTER TYPE state ADD VALUE IF NOT EXISTS 'later'",
            "CREATE OR REPLACE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN OLD; END'",
            "ALTER FUNCTION touch SECURITY DEFINER",
            "CREATE OR REPLACE VIEW hot AS SELECT key FROM keyv WHERE hits > 8",
            "GRANT UPDATE (value) ON keyv TO PUBLIC",
            "REVOKE USAGE ON TYPE state FROM PUBLIC",
            "GRANT USAGE ON SCHEMA cache TO PUBLIC",
            "ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO PUBLIC",
            "COMMENT ON TABLE keyv IS NULL");

    @Parameter
    int sourceVersion;

    @SuppressWarnings("NullAway.Init") // JUnit calls start first.
    private UpgradeUnderTest upgrade;

    @BeforeParameterizedClassInvocation
    void start(int version, @TempDir Path directory) throws Exception {
        upgrade = new UpgradeUnderTest(directory, version).start();
    }

    @AfterParameterizedClassInvocation
    void stop() throws Exception {
        upgrade.close();
    }

    @BeforeEach
    void createDatabase() throws SQLException {
        upgrade.source().sql("CREATE ROLE app LOGIN PASSWORD 'app'");
        upgrade.source().sql("CREATE DATABASE shop OWNER app");
    }

    @AfterEach
    void reset() throws SQLException {
        upgrade.reset();
    }

    private static String asApp(AgentUnderTest agent, String statements) throws SQLException {
        return asApp(agent, "shop", statements);
    }

    private static String asApp(AgentUnderTest agent, String database, String statements) throws SQLException {
        try (Connection connection = UpgradeUnderTest.connect(agent, database, "app", "app")) {
            return sql(connection, statements);
        }
    }

    private String obstacles(String type) {
        return UpgradeUnderTest.inspect(upgrade.source()).obstacles().stream()
                .filter(obstacle -> obstacle.type().equals(type))
                .map(UpgradeObstacle::message)
                .collect(Collectors.joining("\n"));
    }

    @Test
    void keepsForcedRowSecurityInBothDirections() throws Exception {
        asApp(upgrade.source(), """
                CREATE TABLE invoices (id serial PRIMARY KEY, tenant int, paid boolean, source regclass DEFAULT 'invoices');
                INSERT INTO invoices (tenant) VALUES (1), (2), (3);
                ALTER TABLE invoices ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
                CREATE POLICY tenant ON invoices USING (tenant = current_setting('app.tenant')::int)""");
        assertThat(UpgradeUnderTest.inspect(upgrade.source()).obstacles()).isEmpty();
        upgrade.copy();

        int rows = 1;
        for (Runnable move : List.<Runnable>of(upgrade::cutOver, upgrade::rollBack, upgrade::cutOver)) {
            asApp(upgrade.serving(), """
                    SET app.tenant = 1; INSERT INTO invoices (tenant) VALUES (1), (1); UPDATE invoices SET paid = true;
                    DELETE FROM invoices WHERE id = lastval()""");
            rows++;
            move.run();
            for (AgentUnderTest agent : List.of(upgrade.source(), upgrade.target())) {
                assertThat(
                                asApp(
                                        agent,
                                        "SET app.tenant = 1; SELECT count(*) FROM invoices WHERE source = 'invoices'::regclass"))
                        .isEqualTo(Integer.toString(rows));
            }
        }
        upgrade.assertEqualDumps();
    }

    @Test
    void rejectsMaterializedViewsThatDependOnASession() throws Exception {
        asApp(upgrade.source(), """
                CREATE TABLE invoices (id int PRIMARY KEY, tenant int);
                ALTER TABLE invoices ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
                CREATE POLICY tenant ON invoices USING (tenant = current_setting('app.tenant')::int);
                CREATE FUNCTION tenant() RETURNS text LANGUAGE sql AS $$SELECT current_setting('app.tenant', true)$$;
                SET app.tenant = 1; CREATE VIEW called AS SELECT tenant();
                CREATE MATERIALIZED VIEW by_policy AS SELECT * FROM invoices;
                CREATE MATERIALIZED VIEW by_function AS SELECT * FROM called;
                CREATE MATERIALIZED VIEW harmless AS SELECT current_setting('block_size')""");

        assertThat(UpgradeUnderTest.inspect(upgrade.source()).obstacles())
                .singleElement()
                .satisfies(obstacle ->
                        assertThat(obstacle.message()).contains("views public.by_function, public.by_policy depend"));

        asApp(upgrade.source(), """
                REFRESH MATERIALIZED VIEW by_policy WITH NO DATA; REFRESH MATERIALIZED VIEW by_function WITH NO DATA""");
        upgrade.copy();
    }

    @Test
    void namesWhatKeepsTheListenersFromMoving() throws Exception {
        asApp(upgrade.source(), """
                CREATE TABLE divisors (id int PRIMARY KEY); CREATE MATERIALIZED VIEW ratios AS SELECT 1 / id FROM divisors""");
        upgrade.copy();

        asApp(upgrade.source(), "REFRESH MATERIALIZED VIEW ratios; INSERT INTO divisors VALUES (0)");
        assertThat(upgrade.tryRun(UpgradeTask.SYNCHRONIZE).detail()).contains("ratios", "division by zero");
        asApp(upgrade.source(), "DELETE FROM divisors");
        upgrade.cutOver();

        upgrade.target().sql("ALTER ROLE app SET enable_distinct_reordering = off");
        assertThat(upgrade.tryRun(UpgradeTask.MONITOR).detail()).contains("Cannot copy", "app");
        assertThat(problemsOf(upgrade.source())).contains("so the listeners cannot move");
        upgrade.target().sql("ALTER ROLE app RESET enable_distinct_reordering");
        upgrade.run(UpgradeTask.MONITOR);
        assertThat(problemsOf(upgrade.source())).doesNotContain("so the listeners cannot move");
    }

    private static String problemsOf(AgentUnderTest agent) {
        return agent.report().exposure().conditions().problems().toString();
    }

    @Test
    void rejectsValuesThatBelongToOneServer() throws Exception {
        asApp(upgrade.source(), """
                CREATE DOMAIN place AS xid8; CREATE TYPE progress AS (name text, seen place[]);
                CREATE TABLE outbox (id int PRIMARY KEY, tx xid8, snapshot pg_snapshot, old txid_snapshot, nested progress,
                    number bigint DEFAULT txid_current(), lsn pg_lsn, object oid, callback regproc, kind regtype, other bigint,
                    unused oid);
                INSERT INTO outbox (id) VALUES (1);
                INSERT INTO outbox (id, lsn, object, callback, kind) VALUES (2, '0/1', 16384, 'now', 'text');
                CREATE VIEW pending AS SELECT tx FROM outbox""");

        assertThat(obstacles("transaction-ids"))
                .contains("outbox.tx", "outbox.snapshot", "outbox.old", "outbox.nested", "outbox.number", "pg_upgrade")
                .doesNotContain("pending", "outbox.other");
        assertThat(obstacles("server-values"))
                .contains("outbox.lsn", "outbox.object", "outbox.callback")
                .doesNotContain("outbox.kind", "outbox.unused");
        assertThat(UpgradeUnderTest.inspect(upgrade.source()).warnings())
                .anyMatch(warning -> warning.contains("outbox.unused"));
    }

    @Test
    void rejectsSchemasThatTheTargetCannotRestore() throws Exception {
        asApp(upgrade.source(), """
                CREATE TYPE mood AS ENUM ('a'); CREATE DOMAIN moods AS mood[];
                CREATE TABLE by_enum (m mood) PARTITION BY HASH (m); CREATE TABLE by_domain (m moods) PARTITION BY HASH (m);
                CREATE TABLE by_expression (m mood) PARTITION BY HASH (coalesce(m, 'a'));
                CREATE TABLE by_list (m mood) PARTITION BY LIST (m); CREATE TABLE by_id (id int, m mood) PARTITION BY HASH (id);
                CREATE TABLE users (id int PRIMARY KEY, email text NOT NULL, nick text,
                    name text NOT NULL CONSTRAINT users_name_not_null CHECK (name IS NOT NULL));
                ALTER TABLE users ADD CONSTRAINT users_email_not_null CHECK (email IS NOT NULL) NOT VALID,
                    ADD CONSTRAINT users_nick_not_null CHECK (nick IS NOT NULL) NOT VALID""");

        assertThat(obstacles("hash-partitions"))
                .contains("by_enum", "by_domain", "by_expression")
                .doesNotContain("by_list", "by_id");
        assertThat(obstacles("constraint-names"))
                .contains("users_email_not_null on public.users")
                .doesNotContain("users_nick", "users_name");

        asApp(upgrade.source(), """
                DROP TABLE by_enum, by_domain, by_expression;
                ALTER TABLE users RENAME CONSTRAINT users_email_not_null TO users_email_check""");
        assertThat(UpgradeUnderTest.inspect(upgrade.source()).obstacles()).isEmpty();
        upgrade.copy();
    }

    @Test
    void findsFunctionsThatNeedASearchPath() throws Exception {
        asApp(upgrade.source(), """
                CREATE EXTENSION citext; CREATE TABLE codes (code text PRIMARY KEY); CREATE TYPE mood AS ENUM ('a');
                CREATE FUNCTION helper(text) RETURNS boolean LANGUAGE sql IMMUTABLE AS 'SELECT $1 <> ''''';
                CREATE FUNCTION in_check(text) RETURNS boolean LANGUAGE sql IMMUTABLE AS 'SELECT Helper ($1)';
                CREATE FUNCTION in_domain(text) RETURNS boolean LANGUAGE plpgsql AS
                    'DECLARE m mood; BEGIN RETURN true; END';
                CREATE FUNCTION in_index(citext) RETURNS boolean LANGUAGE sql IMMUTABLE AS 'SELECT $1 = ''a''';
                CREATE FUNCTION called(text) RETURNS boolean LANGUAGE plpgsql IMMUTABLE AS 'BEGIN RETURN helper($1); END';
                CREATE FUNCTION caller(text) RETURNS boolean LANGUAGE sql IMMUTABLE AS 'SELECT public.called($1)';
                CREATE FUNCTION in_view() RETURNS bigint LANGUAGE sql AS 'SELECT count(*) FROM codes';
                CREATE FUNCTION harmless(mood text) RETURNS boolean LANGUAGE sql IMMUTABLE AS
                    'SELECT public.helper(lower(mood)) AND mood <> ''helper(codes)'' -- Not helper().';
                CREATE FUNCTION in_default() RETURNS boolean LANGUAGE sql AS 'SELECT helper(''a'')';
                CREATE DOMAIN checked AS text CHECK (in_domain(VALUE));
                CREATE TABLE items (id serial PRIMARY KEY, a text CHECK (in_check(a) AND harmless(a)), b checked, c citext,
                    d boolean GENERATED ALWAYS AS (caller(a)) STORED, e boolean DEFAULT in_default());
                CREATE INDEX ON items (in_index(c));
                CREATE VIEW counted AS SELECT in_view(); CREATE MATERIALIZED VIEW total AS SELECT * FROM counted WITH NO DATA;
                INSERT INTO items (a, b, c) VALUES ('a', 'b', 'A')""");
        List<String> functions = List.of("in_check", "in_domain", "in_index", "called", "in_view");

        assertThat(obstacles("search-path")).contains(functions).doesNotContain("harmless", "in_default", "caller");

        for (String function : functions) {
            asApp(upgrade.source(), "ALTER FUNCTION " + function + " SET search_path = public, pg_temp");
        }
        assertThat(UpgradeUnderTest.inspect(upgrade.source()).obstacles()).isEmpty();
        upgrade.copy();
        asApp(upgrade.source(), "INSERT INTO items (a, b, c) VALUES ('a', 'b', 'c'); REFRESH MATERIALIZED VIEW total");
        upgrade.cutOver();
        assertThat(asApp(upgrade.target(), "SELECT count(*) FROM items WHERE d"))
                .isEqualTo("2");
    }

    @Test
    void warnsAboutWhatBehavesDifferently() throws Exception {
        upgrade.source().sql("CREATE ROLE manager CREATEROLE");
        asApp(upgrade.source(), """
                CREATE TABLE events (day date PRIMARY KEY) PARTITION BY RANGE (day);
                CREATE TABLE shards (id int PRIMARY KEY) PARTITION BY HASH (id);
                CREATE FUNCTION audit() RETURNS bigint LANGUAGE sql AS 'SELECT txid_current()';
                CREATE TABLE secrets (id int PRIMARY KEY); ALTER TABLE secrets ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
                CREATE FUNCTION is_known(int) RETURNS boolean LANGUAGE sql IMMUTABLE AS 'SELECT $1 IN (SELECT id FROM public.shards)';
                ALTER TABLE secrets ADD CONSTRAINT known CHECK (is_known(id));
                CREATE MATERIALIZED VIEW report AS SELECT * FROM secrets""");

        String warnings =
                String.join("\n", UpgradeUnderTest.inspect(upgrade.source()).warnings());

        assertThat(warnings)
                .contains("public.events", "public.audit()", "public.report", "known on public.secrets")
                .doesNotContain("shards");
        assertThat(warnings.contains("manager")).isEqualTo(sourceVersion < 16);
    }

    @Test
    void reportsTheBuiltInsThatObjectsUse() throws Exception {
        asApp(upgrade.source(), """
                ALTER ROLE app SET work_mem = '1MB';
                CREATE FUNCTION report() RETURNS int LANGUAGE sql SET jit = off AS 'SELECT 1';
                CREATE VIEW stats AS SELECT %s FROM pg_stat_bgwriter""".formatted(sourceVersion < 17 ? "checkpoints_timed" : "buffers_clean"));

        Map<String, Set<String>> used =
                UpgradeUnderTest.inspect(upgrade.source()).usedBuiltIns();

        assertThat(used)
                .hasSize(3)
                .containsEntry("parameter work_mem", Set.of("the settings of role app"))
                .containsEntry("parameter jit", Set.of("function public.report() in database shop"))
                .containsValue(Set.of("view public.stats in database shop"));
        Set<String> removed = new HashSet<>(used.keySet());
        removed.removeAll(UpgradeUnderTest.inspect(upgrade.target()).builtIns());
        assertThat(removed)
                .isEqualTo(sourceVersion < 17 ? Set.of("column pg_stat_bgwriter.checkpoints_timed") : Set.of());
    }

    @Test
    void advisesNothingThatOpensAccessOrFiresTriggers() throws Exception {
        upgrade.source().sql("CREATE DATABASE closed ALLOW_CONNECTIONS false");
        sql(upgrade.source(), "shop", """
                CREATE TABLE items (id int PRIMARY KEY);
                CREATE TRIGGER replicated BEFORE UPDATE ON items FOR EACH ROW EXECUTE FUNCTION suppress_redundant_updates_trigger();
                ALTER TABLE items ENABLE REPLICA TRIGGER replicated;
                CREATE FUNCTION log_ddl() RETURNS event_trigger LANGUAGE plpgsql AS 'BEGIN END';
                CREATE EVENT TRIGGER log_ddl ON ddl_command_end EXECUTE FUNCTION log_ddl();
                ALTER EVENT TRIGGER log_ddl ENABLE ALWAYS;
                ALTER ROLE app SET session_replication_role = 'REPLICA'""");

        assertThat(obstacles("databases")).contains("closed", "CONNECTION LIMIT 0");
        assertThat(obstacles("replica-triggers").lines())
                .satisfiesExactly(
                        always -> assertThat(always).contains("log_ddl"),
                        replica -> assertThat(replica).contains("replicated").doesNotContain("ENABLE TRIGGER"));
        assertThat(obstacles("replica-role")).contains("app");
    }

    @Test
    void allowsOnlyDdlThatLeavesTheDefinitionsEqual() throws Exception {
        asApp(upgrade.source(), "CREATE TYPE state AS ENUM ('new')");
        for (String statement : STARTUP) {
            asApp(upgrade.source(), statement);
        }
        asApp(upgrade.source(), "INSERT INTO keyv VALUES ('a', 'b')");
        upgrade.copy();

        for (Runnable move : List.<Runnable>of(upgrade::cutOver, upgrade::rollBack)) {
            asApp(upgrade.serving(), "VACUUM FULL ANALYZE keyv");
            asApp(upgrade.serving(), "REINDEX TABLE CONCURRENTLY keyv");
            try (Connection app = UpgradeUnderTest.connect(upgrade.serving(), "shop", "app", "app")) {
                sql(
                        app,
                        "CREATE TEMP TABLE scratch (id serial PRIMARY KEY CHECK (id > 0)); ALTER TABLE scratch ALTER id TYPE bigint");
                sql(app, "COMMENT ON TABLE scratch IS 'Temporary'");
                assertSoftly(softly -> {
                    for (String statement : STARTUP) {
                        // The offsets of tokens are part of a stored expression.
                        softly.assertThatCode(() -> sql(app, "  " + statement))
                                .as(statement)
                                .doesNotThrowAnyException();
                    }
                    for (String statement : CHANGES) {
                        softly.assertThatCode(() -> sql(app, statement))
                                .as(statement)
                                .hasMessageContaining(FROZEN);
                    }
                });
            }
            move.run();
        }
        assertThat(asApp(upgrade.serving(), "SELECT value FROM keyv")).isEqualTo("b");
    }

    @Test
    void restoredDumpAcceptsWritesAndDdl(@TempDir Path directory) throws Exception {
        asApp(upgrade.source(), "CREATE TABLE items (id int PRIMARY KEY)");
        upgrade.copy();
        upgrade.run(UpgradeTask.FENCE);

        for (String content : List.of("--no-subscriptions", "--schema-only")) {
            String dump = "--file=" + directory.resolve("dump");
            run("pg_dump", "--dbname=shop", "--format=custom", content, dump);
            upgrade.source().sql("CREATE DATABASE restored");
            run("pg_restore", "--dbname=restored", directory.resolve("dump").toString());

            sql(
                    upgrade.source(),
                    "restored",
                    "INSERT INTO items VALUES (1); ALTER TABLE items ADD later int; DROP TABLE items");
            upgrade.source().sql("DROP DATABASE restored WITH (FORCE)");
        }
        assertThatThrownBy(() -> asApp(upgrade.source(), "DROP TABLE items")).hasMessageContaining(FROZEN);
    }

    private void run(String program, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                OptionalTools.postgresBinDir(sourceVersion).resolve(program).toString(),
                "--host=127.0.0.1",
                "--port=" + upgrade.source().port,
                "--username=" + AgentUnderTest.USER));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("PGPASSWORD", AgentUnderTest.PASSWORD);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    @Test
    void clusterThatDoesNotServeRejectsSequencesAndLargeObjects() throws Exception {
        asApp(upgrade.source(), "CREATE SEQUENCE numbers");
        upgrade.copy();

        int number = 0;
        for (Runnable move : List.<Runnable>of(() -> {}, upgrade::cutOver, upgrade::rollBack)) {
            move.run();
            upgrade.run(UpgradeTask.MONITOR);
            assertThat(asApp(upgrade.serving(), "SELECT nextval('numbers')")).isEqualTo(Integer.toString(++number));
            for (String write : List.of("nextval('numbers')", "setval('numbers', 1)")) {
                assertThatThrownBy(() -> asApp(upgrade.subscriber(), "SELECT " + write))
                        .hasMessageContaining("read-only");
            }
        }

        assertThatThrownBy(() -> asApp(upgrade.target(), "SELECT lo_create(0)")).hasMessageContaining("read-only");
        asApp(upgrade.target(), "BEGIN READ WRITE; SELECT lo_create(4711); COMMIT");
        assertThat(upgrade.tryRun(UpgradeTask.SYNCHRONIZE).detail()).contains("large objects (1)");
        upgrade.cancel();
        assertThat(upgrade.target().sql("SELECT count(*) FROM pg_db_role_setting WHERE setconfig::text ~ 'read_only'"))
                .isEqualTo("0");
    }

    @Test
    void discardedCopyOfPostgresRejectsWritesUntilItIsDropped() throws Exception {
        upgrade.source().sql("CREATE TABLE public.notes (id int PRIMARY KEY); ALTER TABLE public.notes OWNER TO app");
        upgrade.copy();

        upgrade.cancel();

        String insert = "INSERT INTO notes VALUES (1)";
        asApp(upgrade.source(), "postgres", insert);
        assertThatThrownBy(() -> asApp(upgrade.target(), "postgres", insert)).hasMessageContaining("read-only");
        upgrade.target().sql("DROP TABLE public.notes; DROP SCHEMA holdfast_upgrade CASCADE");
        assertThat(UpgradeUnderTest.inspect(upgrade.target()).databases())
                .filteredOn(database -> database.name().equals("postgres"))
                .allMatch(ServerInventory.Database::empty);
    }
}
