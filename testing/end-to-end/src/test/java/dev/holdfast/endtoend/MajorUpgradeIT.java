package dev.holdfast.endtoend;

import static dev.holdfast.endtoend.BlueGreen.BLUE;
import static dev.holdfast.endtoend.BlueGreen.GREEN;
import static dev.holdfast.endtoend.BlueGreen.UPGRADES;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.testing.OptionalTools;
import dev.holdfast.testing.PgBouncer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Upgrades real clusters under load, there and back again. */
@Tag("system")
class MajorUpgradeIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(4);

    /** Counts what an upgrade adds to a database and its server. */
    static final String LEFTOVERS = """
            SELECT (SELECT count(*) FROM pg_replication_slots WHERE slot_type = 'logical') + (SELECT count(*) FROM pg_publication)
                + (SELECT count(*) FROM pg_subscription) + (SELECT count(*) FROM pg_replication_origin)
                + (SELECT count(*) FROM pg_event_trigger) + (SELECT count(*) FROM pg_trigger WHERE tgname ~ 'holdfast')
                + (SELECT count(*) FROM pg_namespace WHERE nspname = 'holdfast_upgrade')
                + (SELECT count(*) FROM pg_roles WHERE rolname = 'holdfast_upgrade')""";

    /** Moves a row between partitions, fires a trigger, and updates a table that has no key. */
    private static final String ORDER = """
            INSERT INTO orders (customer, total) VALUES (1, random());
            UPDATE orders SET state = 'paid' WHERE id = currval('orders_id_seq');
            UPDATE audit SET note = 'seen' WHERE order_id = currval('orders_id_seq');
            INSERT INTO pgboss.job (name, data) VALUES ('mail', '{}')""";

    private final Path directory;

    MajorUpgradeIT(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) {
        this.directory = directory;
    }

    @ParameterizedTest
    @ValueSource(ints = {15, 17})
    void cutsOverRollsBackAndCutsOverAgain(int version) throws Exception {
        PgBouncer.program();
        String jobQueue = jobQueueSchema();
        try (BlueGreen clusters = new BlueGreen(directory);
                UpgradeLedger ledger = new UpgradeLedger()) {
            clusters.start(
                    OptionalTools.postgresBinDir(version),
                    OptionalTools.postgresBinDir(18),
                    Optional.of(OptionalTools.pgbackrest()));
            try (PgBouncer bouncer = clusters.startPooler()) {
                load(clusters, bouncer, jobQueue);
                namesEachObstacleAndChangesNothing(clusters);
                Path output = directory.resolve("pgbench.log");
                Process pgbench = bouncer.client("pgbench", "-n", "--client=4", "--rate=30", "--time=3600", "bench")
                        .redirectOutput(output.toFile())
                        .start();
                try {
                    startClients(clusters, bouncer, ledger);
                    JsonNode upgrade = clusters.awaitRest(clusters.startUpgrade(), TIMEOUT);
                    isReadyForCutover(clusters, upgrade);
                    switchesThreeTimes(clusters, ledger, upgrade);
                    RunningQuickstart.signal("ALRM", pgbench.pid());
                    assertThat(pgbench.waitFor(TIMEOUT)).isTrue();
                } finally {
                    pgbench.destroyForcibly();
                    System.out.println(Files.readString(output));
                }
                assertThat(pgbench.exitValue()).isZero();
                assertThat(output)
                        .content()
                        .contains(
                                "number of failed transactions: 0 ",
                                "actually processed: "
                                        + clusters.asApplication("bench", "SELECT count(*) FROM pgbench_history")
                                        + "\n");
                UpgradeLedger.Audit audit = ledger.audit(() -> BlueGreen.connect(clusters.port(), "shop"));
                assertThat(audit).isEqualTo(new UpgradeLedger.Audit(audit.acknowledged(), 0, 0));
                assertThat(ledger.errorsOf("pooler")).isZero();
                assertThat(ledger.takeovers()).isEqualTo(3);
            }
            finishes(clusters);
            restoresOldBackups(clusters, version);
            handsOverThePort(clusters);
        }
    }

    /** The schema of a real application, with partitions and functions. */
    private static String jobQueueSchema() throws IOException {
        Path program = OptionalTools.require(
                OptionalTools.onPath("pg-boss").findFirst(), "pg-boss; run npm install --global pg-boss@12.45.0");
        return SystemCommand.run(program.toString(), "plans", "create");
    }

    private static void load(BlueGreen clusters, PgBouncer bouncer, String jobQueue) throws Exception {
        try (InputStream schema = requireNonNull(MajorUpgradeIT.class.getResourceAsStream("/upgrade/shop.sql"))) {
            clusters.asApplication(
                    "shop", new String(schema.readAllBytes(), StandardCharsets.UTF_8) + UpgradeLedger.TABLE);
        }
        clusters.asApplication("shop", jobQueue);
        clusters.asApplication(
                "shop", "SELECT pgboss.create_queue('mail', '{\"policy\": \"standard\", \"partition\": true}')");
        clusters.sql(BLUE, "postgres", """
                CREATE ROLE "read only" PASSWORD 'first' CONNECTION LIMIT 5; CREATE ROLE obsolete; GRANT "read only" TO app;
                ALTER ROLE "read only" IN DATABASE shop SET search_path = "$user", "a,b", public;
                ALTER DATABASE shop SET timezone = 'America/Los_Angeles'; REVOKE CONNECT ON DATABASE shop FROM PUBLIC;
                CREATE TABLE public.notes (id serial PRIMARY KEY); INSERT INTO public.notes DEFAULT VALUES""");
        assertThat(bouncer.client("pgbench", "-iq", "bench")
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start()
                        .waitFor())
                .isZero();
        clusters.awaitHealthy();
    }

    private static void namesEachObstacleAndChangesNothing(BlueGreen clusters) throws Exception {
        clusters.sql(BLUE, "shop", "SELECT pg_create_logical_replication_slot('cdc', 'pgoutput')");
        clusters.sql(BLUE, "shop", """
                GRANT SET ON PARAMETER session_replication_role TO obsolete;
                CREATE SCHEMA bad; CREATE UNLOGGED TABLE bad.cache (id int PRIMARY KEY); SELECT lo_create(4711);
                CREATE TABLE bad.documents (body json); ALTER TABLE bad.documents REPLICA IDENTITY FULL;
                CREATE TABLE bad.doubled (a int, b int GENERATED ALWAYS AS (2 * a) STORED); ALTER TABLE bad.doubled REPLICA IDENTITY FULL;
                CREATE TABLE bad.deferred (id int PRIMARY KEY DEFERRABLE)""");
        clusters.sql(BLUE, "shop", "BEGIN; PREPARE TRANSACTION 'forgotten'");
        clusters.sql(GREEN, "postgres", "CREATE TABLE public.occupied ()");

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThatThrownBy(
                                () -> clusters.control().post(UPGRADES + "?dryRun=true", "{\"toCluster\": \"db18\"}"))
                        .hasMessageContainingAll(
                                "preflight-failed",
                                "public.pgbench_history: no replica identity",
                                "bad.deferred: no replica identity",
                                "bad.documents: REPLICA IDENTITY FULL cannot compare a column of type json",
                                "bad.doubled: the replica identity has a generated column",
                                "bad.cache: unlogged",
                                "large objects (1)",
                                "the roles obsolete have or may set",
                                "slots cdc cannot be moved",
                                "'forgotten' would block",
                                "Database postgres on cluster db18 is not empty"));

        clusters.sql(BLUE, "shop", "ROLLBACK PREPARED 'forgotten'");
        clusters.sql(BLUE, "shop", "DROP SCHEMA bad CASCADE; SELECT lo_unlink(4711), pg_drop_replication_slot('cdc')");
        clusters.sql(BLUE, "postgres", "REVOKE SET ON PARAMETER session_replication_role FROM obsolete");
        clusters.sql(GREEN, "postgres", "DROP TABLE public.occupied");
        clusters.asApplication("bench", "ALTER TABLE pgbench_history REPLICA IDENTITY FULL");
        clusters.control().post(UPGRADES + "?dryRun=true", "{\"toCluster\": \"db18\"}");
        assertThat(clusters.sql(BLUE, "shop", LEFTOVERS)).isEqualTo("0");
        assertThat(clusters.control().get(UPGRADES).path("items")).isEmpty();
    }

    private static void startClients(BlueGreen clusters, PgBouncer bouncer, UpgradeLedger ledger) throws Exception {
        ledger.addClient("pooler", () -> BlueGreen.connect(bouncer, "shop"));
        addDirectClients(clusters, ledger);
        ledger.awaitWrite("pooler");
    }

    /** Adds a client of the gateway, and for each cluster one that bypasses it. */
    static void addDirectClients(BlueGreen clusters, UpgradeLedger ledger) throws Exception {
        ledger.addClient("gateway", () -> BlueGreen.connect(clusters.port(), "shop"));
        for (String cluster : List.of(BLUE, GREEN)) {
            int port = clusters.primaryPort(cluster);
            ledger.addClient(cluster, () -> BlueGreen.connect(port, "shop"));
        }
    }

    private static void isReadyForCutover(BlueGreen clusters, JsonNode upgrade) throws Exception {
        assertThat(upgrade.path("steps").valueStream().limit(7))
                .allMatch(step -> step.path("state").asString().equals("SUCCEEDED"));
        try (Connection preview = BlueGreen.connect(clusters.previewPort(), "shop")) {
            assertThat(BlueGreen.run(preview, "SELECT orders FROM grand_total")).isEqualTo("100");
            assertThat(BlueGreen.run(preview, "SELECT day FROM local_day")).isEqualTo("2026-01-01");
            assertThat(BlueGreen.run(preview, "SELECT count(*) > 0 FROM pg_stats WHERE tablename = 'customers'"))
                    .isEqualTo("t");
            BlueGreen.run(preview, "SET default_transaction_read_only = off");
            for (String write : List.of(
                    "DELETE FROM customers WHERE false",
                    "INSERT INTO paid_orders SELECT * FROM paid_orders",
                    "TRUNCATE audit")) {
                assertThatThrownBy(() -> BlueGreen.run(preview, write))
                        .hasMessageContaining("read-only because of a major upgrade");
            }
        }
        for (String ddl : List.of(
                "CREATE TABLE later ()",
                "ALTER TABLE customers ADD COLUMN later int",
                "DROP TABLE old_audit",
                "CREATE INDEX CONCURRENTLY later ON customers (name)",
                "GRANT SELECT ON customers TO PUBLIC")) {
            assertThatThrownBy(() -> clusters.asApplication("shop", ddl))
                    .hasMessageContaining("not allowed during a major upgrade");
        }
        assertThat(clusters.asApplication("shop", "SELECT to_regclass('later')"))
                .isEqualTo("null");
        clusters.asApplication(
                "shop",
                "CREATE TEMP TABLE scratch (id serial PRIMARY KEY); DROP TABLE scratch; CREATE TABLE IF NOT EXISTS ledger ()");
        assertThatThrownBy(() -> clusters.control().post(UPGRADES + "/finish")).hasMessageContaining("Cut over first");
    }

    private static void switchesThreeTimes(BlueGreen clusters, UpgradeLedger ledger, JsonNode upgrade)
            throws Exception {
        String cancel = "/api/v1/operations/" + upgrade.path("id").asString() + "/cancel";
        clusters.sql(
                BLUE,
                "postgres",
                "ALTER ROLE \"read only\" PASSWORD 'second'; DROP ROLE obsolete; CREATE ROLE recent IN ROLE \"read only\"");
        int orders = 100;
        for (String request : List.of("cutover", "rollback", "cutover")) {
            clusters.asApplication("shop", ORDER);
            orders++;
            clusters.asApplication(
                    "shop", "REFRESH MATERIALIZED VIEW CONCURRENTLY totals; REFRESH MATERIALIZED VIEW grand_total");
            String invoice = clusters.asApplication("shop", "SELECT nextval('invoices')");
            long start = System.nanoTime();

            String body = request.equals("cutover")
                    ? "{\"timeLimit\": \"10s\"}"
                    : "{\"timeLimit\": \"10s\", \"skipComparison\": true}";
            JsonNode moved = clusters.awaitRest(clusters.control().post(UPGRADES + "/" + request, body), TIMEOUT);

            String serving = request.equals("cutover") ? GREEN : BLUE;
            assertThat(moved.at("/parameters/serving").asString()).isEqualTo(serving);
            assertThat(moved.path("state").asString()).isEqualTo("WAITING_FOR_OPERATOR");
            for (String client : List.of("pooler", "gateway", serving)) {
                ledger.awaitWrite(client);
            }
            System.out.println(request + " paused PgBouncer's client for " + ledger.longestPause("pooler", start));
            assertThat(clusters.asApplication("shop", "SHOW port"))
                    .isEqualTo(Integer.toString(clusters.primaryPort(serving)));
            assertThat(clusters.asApplication("shop", "SELECT orders FROM grand_total"))
                    .isEqualTo(Integer.toString(orders));
            assertThat(clusters.asApplication("shop", "SELECT nextval('invoices') - 1"))
                    .isEqualTo(invoice);
        }
        assertThatThrownBy(() -> clusters.control().post(cancel)).hasMessageContaining("roll back or finish");
        String roles = """
                SELECT string_agg(concat_ws(' ', rolname, rolpassword, rolconnlimit, pg_has_role(oid, 'read only', 'member'),
                    has_database_privilege(oid, 'shop', 'connect'), (SELECT setconfig FROM pg_db_role_setting WHERE setrole = a.oid)), ', ' ORDER BY rolname)
                FROM pg_authid AS a WHERE rolname !~ '^(pg_|holdfast)'""";
        assertThat(clusters.sql(GREEN, "postgres", roles))
                .isEqualTo(clusters.sql(BLUE, "postgres", roles))
                .contains("recent");
    }

    private static void finishes(BlueGreen clusters) throws Exception {
        clusters.control().awaitSuccess(clusters.control().post(UPGRADES + "/finish"), TIMEOUT);

        for (String database : List.of("postgres", "shop", "bench")) {
            assertThat(clusters.sql(GREEN, database, LEFTOVERS)).isEqualTo("0");
        }
        clusters.asApplication("shop", "CREATE TABLE later ()");
        assertThat(clusters.asApplication("shop", "SELECT count(*) - (SELECT count(*) FROM ONLY audit) FROM orders"))
                .isEqualTo("-3");
        assertThat(clusters.sql(GREEN, "postgres", "INSERT INTO public.notes DEFAULT VALUES RETURNING id"))
                .isEqualTo("2");
        assertThatThrownBy(() -> clusters.sql(BLUE, "shop", "DELETE FROM ledger"))
                .hasMessageContaining("read-only");
        assertThat(clusters.sql(BLUE, "postgres", "SELECT count(*) FROM pg_subscription"))
                .isEqualTo("0");
    }

    /** The archive ends with the fence, which a restore must remove. */
    private static void restoresOldBackups(BlueGreen clusters, int version) throws Exception {
        int port = clusters.installation().addEmptyCluster("copy");
        clusters.control()
                .awaitSuccess(
                        clusters.control()
                                .post("/api/v1/restores", "{\"cluster\": \"copy\", \"source\": \"db\"}")
                                .path("operation"),
                        TIMEOUT);
        try (Connection copy = clusters.installation().connect(port, "shop")) {
            assertThat(BlueGreen.run(copy, "SHOW server_version")).startsWith(version + ".");
            assertThat(BlueGreen.run(copy, LEFTOVERS)).isEqualTo("0");
            BlueGreen.run(copy, "DELETE FROM ledger; CREATE TABLE later ()");
        }
    }

    private static void handsOverThePort(BlueGreen clusters) throws Exception {
        clusters.control()
                .patch(
                        "/api/v1/clusters/db18",
                        "{\"type\": \"POSTGRESQL\", \"listeners\": {\"readWrite\": " + clusters.port() + "}}");
        clusters.control().deleteConfirmed(DatabaseControl.CLUSTER);
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(clusters.asApplication("shop", "SHOW server_version"))
                        .startsWith("18."));
    }
}
