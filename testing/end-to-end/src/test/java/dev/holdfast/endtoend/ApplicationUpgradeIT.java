package dev.holdfast.endtoend;

import static dev.holdfast.endtoend.BlueGreen.BLUE;
import static dev.holdfast.endtoend.BlueGreen.GREEN;
import static dev.holdfast.endtoend.BlueGreen.UPGRADES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.quickstart.database.DatabaseNodes;
import dev.holdfast.testing.NormalizedDump;
import dev.holdfast.testing.OptionalTools;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Upgrades a running Keycloak, and databases with pgvector, PostGIS, pg_cron and forced row-level security. Each move of
 * the listeners is checked with {@code pg_dumpall} and with the queries of the applications.
 */
@Tag("system")
class ApplicationUpgradeIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(8);
    private static final String TO_GREEN = "{\"toCluster\": \"db18\"}";

    /** The servers share a host, and so have different ports, which pg_cron tolerates only with background workers. */
    private static final Map<String, String> PARAMETERS = Map.of(
            "shared_preload_libraries", "pg_cron",
            "cron.use_background_workers", "on",
            "max_logical_replication_workers", "8",
            "max_worker_processes", "16",
            "max_replication_slots", "16",
            "max_wal_senders", "16");

    /** The rows that the job changes every two seconds. */
    private static final Pattern CHANGING =
            Pattern.compile("COPY (public.heartbeat|cron.job_run_details) |cron.runid_seq', ");

    private static final String INVOICES = """
            CREATE TABLE invoices (id serial PRIMARY KEY, tenant int, paid boolean DEFAULT false);
            INSERT INTO invoices (tenant) VALUES (1), (2), (3);
            ALTER TABLE invoices ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
            CREATE POLICY tenant ON invoices USING (tenant = current_setting('app.tenant')::int);
            CREATE TABLE heartbeat (port int PRIMARY KEY, runs int NOT NULL DEFAULT 1)""";

    /** The index is built after the rows, as the manual of pgvector asks. Adding 0 keeps the planner from using it. */
    private static final String EMBEDDINGS = """
            SELECT setseed(0.1);
            CREATE TEMP TABLE centers AS SELECT c, ARRAY(SELECT random_normal(0, 1) FROM generate_series(1, 128) WHERE c > 0) AS v
                FROM generate_series(1, 20) AS c;
            CREATE TABLE docs (id serial PRIMARY KEY, e vector(128));
            INSERT INTO docs (e) SELECT ARRAY(SELECT x + random_normal(0, 0.9) FROM unnest(v) AS x WHERE i > 0)::vector
                FROM generate_series(1, 5000) AS i JOIN centers ON c = 1 + i % 20 ORDER BY i;
            CREATE INDEX ON docs USING ivfflat (e vector_cosine_ops) WITH (lists = 20);
            ANALYZE docs;
            CREATE VIEW recall AS SELECT avg((SELECT count(*) FROM ((SELECT id FROM docs ORDER BY e <=> q.e LIMIT 10)
                INTERSECT (SELECT id FROM docs ORDER BY (e <=> q.e) + 0 LIMIT 10)) AS hits)) / 10 FROM docs AS q WHERE id <= 40""";

    private static final String PLACES = """
            CREATE TABLE places (id serial PRIMARY KEY, location geometry(Point, 4326) CHECK (ST_IsValid(location)));
            INSERT INTO places (location) SELECT ST_Point(n / 100.0, 50 + n % 7 / 100.0, 4326) FROM generate_series(1, 500) AS n;
            CREATE INDEX ON places USING gist (location)""";

    private final SoftAssertions softly = new SoftAssertions();
    private final Path directory;

    ApplicationUpgradeIT(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) {
        this.directory = directory;
    }

    @Test
    void applicationsAgreeAfterCutoverRollbackAndCutover() throws Exception {
        Path source = OptionalTools.postgresWithExtensions(17);
        Path target = OptionalTools.postgresWithExtensions(18);
        try (KeycloakOnPostgres keycloak = new KeycloakOnPostgres(directory.resolve("keycloak"));
                BlueGreen clusters = new BlueGreen(directory)) {
            clusters.start(source, target, Optional.empty(), PARAMETERS);
            load(clusters);
            keycloak.start(clusters.port());
            removeObstacles(clusters);

            JsonNode upgrade = clusters.awaitRest(clusters.startUpgrade(), TIMEOUT);
            assertThat(upgrade.path("state").asString()).isEqualTo("WAITING_FOR_OPERATOR");
            keycloak.stop();
            keycloak.start(clusters.port());

            move(clusters, keycloak, "cutover", 1);
            move(clusters, keycloak, "rollback", 2);
            move(clusters, keycloak, "cutover", 3);

            clusters.control().awaitSuccess(clusters.control().post(UPGRADES + "/finish"), TIMEOUT);
            keycloak.createUser("last");
            assertThat(keycloak.users()).hasSize(5);
            assertJobRunsOnlyOn(clusters, GREEN);
        }
        softly.assertAll();
    }

    private static void load(BlueGreen clusters) throws Exception {
        for (String database : List.of("keycloak", "embeddings", "maps")) {
            clusters.sql(BLUE, "postgres", "CREATE DATABASE " + database + " OWNER app");
        }
        clusters.asApplication("shop", INVOICES);
        clusters.sql(BLUE, "embeddings", "CREATE EXTENSION vector");
        clusters.asApplication("embeddings", EMBEDDINGS);
        clusters.sql(BLUE, "maps", """
                CREATE EXTENSION postgis;
                INSERT INTO spatial_ref_sys (srid, proj4text) VALUES (900001, '+proj=merc +datum=WGS84')""");
        clusters.asApplication("maps", PLACES);
        clusters.sql(BLUE, "postgres", """
                CREATE EXTENSION pg_cron;
                SELECT cron.schedule_in_database('heartbeat', '2 seconds', 'INSERT INTO heartbeat VALUES (current_setting(''port'')::int)
                    ON CONFLICT (port) DO UPDATE SET runs = heartbeat.runs + 1', 'shop', 'app')""");
        clusters.asApplication(
                "bench", "CREATE TABLE outbox (id bigserial PRIMARY KEY, tx xid8 DEFAULT pg_current_xact_id())");
    }

    /** The outbox cannot be upgraded online. Keycloak has a table without a key. */
    private static void removeObstacles(BlueGreen clusters) throws Exception {
        clusters.awaitHealthy();
        assertThatThrownBy(() -> clusters.control().post(UPGRADES + "?dryRun=true", TO_GREEN))
                .hasMessageContainingAll(
                        "public.outbox.tx store positions",
                        "Upgrade offline with pg_upgrade",
                        "public.databasechangelog: no replica identity")
                .hasMessageNotContainingAny("BYPASSRLS", "postgis");
        clusters.asApplication("bench", "DROP TABLE outbox");
        clusters.asApplication("keycloak", "ALTER TABLE databasechangelog REPLICA IDENTITY FULL");
        assertThat(clusters.control().post(UPGRADES + "?dryRun=true", TO_GREEN).toString())
                .contains("pg_cron runs its jobs only on the serving cluster");
    }

    private void move(BlueGreen clusters, KeycloakOnPostgres keycloak, String request, int round) throws Exception {
        String to = request.equals("cutover") ? GREEN : BLUE;
        keycloak.createUser("user" + round);
        clusters.asApplication(
                "shop",
                "SET app.tenant = 1; UPDATE invoices SET paid = true; INSERT INTO invoices (tenant) VALUES (1)");
        clusters.asApplication("embeddings", "INSERT INTO docs (e) SELECT e + e FROM docs WHERE id = 1000 + " + round);
        clusters.asApplication("maps", "INSERT INTO places (location) VALUES (ST_Point(1, 50, 4326))");
        List<String> results = query(clusters, keycloak, round);
        List<String> dump = dump(clusters, to.equals(GREEN) ? BLUE : GREEN);

        JsonNode moved = clusters.awaitRest(
                clusters.control().post(UPGRADES + "/" + request, "{\"timeLimit\": \"30s\"}"), TIMEOUT);

        assertThat(moved.at("/parameters/serving").asString()).isEqualTo(to);
        List<String> after = dump(clusters, to);
        softly.check(() -> NormalizedDump.assertEqual(dump, after));
        assertThat(clusters.asApplication("shop", "SHOW server_version")).startsWith(to.equals(GREEN) ? "18." : "17.");
        assertThat(query(clusters, keycloak, round)).isEqualTo(results);
        assertJobRunsOnlyOn(clusters, to);
    }

    /** Returns what the applications see. The recall varies, because each build of the index takes a random sample. */
    private static List<String> query(BlueGreen clusters, KeycloakOnPostgres keycloak, int round) throws Exception {
        double recall =
                Double.parseDouble(clusters.asApplication("embeddings", "SET enable_seqscan = off; TABLE recall"));
        System.out.println("The recall is " + recall);
        assertThat(recall).isGreaterThan(0.75);
        assertThat(clusters.asApplication("shop", "SET app.tenant = 1; SELECT count(*) FROM invoices"))
                .isEqualTo(Integer.toString(1 + round));
        List<String> users = keycloak.users();
        assertThat(users).hasSize(1 + round);
        return List.of(
                users.toString(),
                clusters.asApplication(
                        "shop", "SET app.tenant = 2; SELECT array_agg(invoices ORDER BY id) FROM invoices"),
                clusters.asApplication("maps", """
                        SELECT array_agg(ST_AsText(ST_Transform(location, 900001), 2) ORDER BY id) FROM places
                        WHERE ST_DWithin(location, ST_Point(1, 50, 4326), 0.05)"""));
    }

    private List<String> dump(BlueGreen clusters, String cluster) throws Exception {
        List<String> entries = NormalizedDump.of(
                OptionalTools.postgresWithExtensions(18),
                clusters.primaryPort(cluster),
                DatabaseNodes.USER,
                clusters.installation().superuserPassword(),
                directory);
        assertThat(entries).anyMatch(entry -> entry.contains("COPY public.user_entity"));
        // PostgreSQL 18 gives NOT NULL constraints names, and dumps those that it had to shorten.
        return entries.stream()
                .filter(CHANGING.asPredicate().negate())
                .map(entry -> entry.replaceAll("CONSTRAINT \\w+_not_null\\d* NOT NULL", "NOT NULL"))
                .toList();
    }

    /** A run on the other cluster would also make the next comparison of the rows fail. */
    private static void assertJobRunsOnlyOn(BlueGreen clusters, String cluster) throws Exception {
        String runs = "SELECT coalesce(sum(runs), 0) FROM heartbeat WHERE port %s " + clusters.primaryPort(cluster);
        String others = clusters.asApplication("shop", runs.formatted("<>"));
        int own = Integer.parseInt(clusters.asApplication("shop", runs.formatted("=")));
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> Integer.parseInt(clusters.asApplication("shop", runs.formatted("="))) >= own + 2);
        assertThat(clusters.asApplication("shop", runs.formatted("<>"))).isEqualTo(others);
    }
}
