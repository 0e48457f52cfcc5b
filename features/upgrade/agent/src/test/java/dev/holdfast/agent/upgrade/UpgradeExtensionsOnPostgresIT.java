package dev.holdfast.agent.upgrade;

import static dev.holdfast.agent.upgrade.UpgradeUnderTest.sql;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agent.AgentUnderTest;
import dev.holdfast.api.upgrade.InventoryRequest;
import dev.holdfast.api.upgrade.ServerInventory;
import dev.holdfast.api.upgrade.UpgradeAgentApi;
import dev.holdfast.api.upgrade.UpgradeTask;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.testing.OptionalTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests major upgrades of databases that use pg_cron, PostGIS and pgvector. */
@Tag("system")
class UpgradeExtensionsOnPostgresIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Path directory;

    UpgradeExtensionsOnPostgresIT(@TempDir Path directory) {
        this.directory = directory;
    }

    private UpgradeUnderTest servers() throws IOException {
        return new UpgradeUnderTest(
                directory, OptionalTools.postgresWithExtensions(17), OptionalTools.postgresWithExtensions(18));
    }

    /** The job writes to a file, which no fence prevents. Without the log of runs, neither does the scheduler write. */
    @Test
    void runsJobsOnlyOnTheServingCluster() throws Exception {
        try (UpgradeUnderTest upgrade = servers()
                .withParameter("shared_preload_libraries", "pg_cron")
                .withParameter("cron.use_background_workers", "on")
                .withParameter("cron.log_run", "off")
                .start()) {
            sql(upgrade.source(), "postgres", """
                    CREATE EXTENSION pg_cron; ALTER TABLE cron.job ALTER nodename SET DEFAULT '';
                    SELECT cron.schedule('1 seconds', $$COPY (SELECT current_setting('port')) TO PROGRAM 'cat >>%s'$$)""".formatted(runs()));
            upgrade.copy();
            assertThat(
                            upgrade.target()
                                    .sql(
                                            "SELECT column_default FROM information_schema.columns WHERE column_name = 'nodename'"))
                    .isEqualTo("''::text");
            assertOnlyRunsOn(upgrade.source());
            upgrade.cutOver();
            assertOnlyRunsOn(upgrade.target());
            upgrade.rollBack();
            assertOnlyRunsOn(upgrade.source());
            upgrade.cancel();
            assertOnlyRunsOn(upgrade.source());

            upgrade.reset();
            upgrade.copy();
            upgrade.cutOver();
            upgrade.finish();
            assertOnlyRunsOn(upgrade.target());
            assertThat(String.join(
                            " ", UpgradeUnderTest.inspect(upgrade.target()).warnings()))
                    .contains("pg_cron");
        }
    }

    @Test
    void upgradesBetweenPatchVersionsOfPostgis() throws Exception {
        try (UpgradeUnderTest upgrade = servers().start()) {
            upgrade.source().sql("CREATE DATABASE maps");
            sql(
                    upgrade.source(),
                    "maps",
                    "CREATE EXTENSION postgis; INSERT INTO spatial_ref_sys (srid) VALUES (900001)");
            ServerInventory source = UpgradeUnderTest.inspect(upgrade.source());
            ServerInventory.Extension postgis =
                    source.databases().getFirst().extensions().getLast();

            ServerInventory target = upgrade.target()
                    .client(UpgradeAgentApi.class)
                    .inspect(new InventoryRequest(
                            new ClusterId("orders"), upgrade.target().node, Optional.of(Set.of("postgis", "pg_cron"))));

            assertThat(source.obstacles()).isEmpty();
            assertThat(target.availableExtensions().get("postgis")).isNotEqualTo(postgis.version());
            assertThat(postgis.columns()).contains("spatial_ref_sys.srtext varchar(2048)");
            assertThat(target.probedExtensions()).isEqualTo(Map.of("postgis", postgis.columns()));
            assertThat(upgrade.target().sql("SELECT string_agg(extname, ' ') FROM pg_extension"))
                    .isEqualTo("plpgsql");
            upgrade.copy();
            upgrade.cutOver();
            sql(upgrade.target(), "maps", "INSERT INTO spatial_ref_sys (srid) VALUES (900002)");
            upgrade.rollBack();
            assertThat(sql(
                            upgrade.source(),
                            "maps",
                            "SELECT count(*) FROM spatial_ref_sys WHERE srid IN (900001, 900002)"))
                    .isEqualTo("2");
        }
    }

    @Test
    void keepsWhatWasAddedToTheTableOfAnExtension() throws Exception {
        String description = """
                SELECT concat_ws(' ', relowner::regrole, to_regclass('by_authority'), has_table_privilege('reader', c.oid, 'UPDATE'),
                    (SELECT count(*) FROM pg_trigger WHERE tgname = 'audit'), relforcerowsecurity, relreplident,
                    (SELECT count(*) FROM pg_constraint WHERE conrelid = c.oid AND contype IN ('p', 'u', 'c', 'f')))
                FROM pg_class AS c WHERE relname = 'spatial_ref_sys'""";
        try (UpgradeUnderTest upgrade = servers().start()) {
            upgrade.source().sql("CREATE DATABASE maps");
            sql(upgrade.source(), "maps", """
                    CREATE EXTENSION postgis; CREATE ROLE app; CREATE ROLE reader;
                    ALTER TABLE spatial_ref_sys OWNER TO app; GRANT UPDATE ON spatial_ref_sys TO reader;
                    CREATE INDEX by_authority ON spatial_ref_sys (auth_name);
                    CREATE FUNCTION audit() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END';
                    CREATE TRIGGER audit AFTER UPDATE ON spatial_ref_sys EXECUTE FUNCTION audit();
                    ALTER TABLE spatial_ref_sys ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY, REPLICA IDENTITY FULL,
                        DROP CONSTRAINT spatial_ref_sys_pkey, ADD CONSTRAINT renamed PRIMARY KEY (srid), ADD UNIQUE (srid, auth_name),
                        ADD CHECK (srid <> 4326) NOT VALID, ADD FOREIGN KEY (auth_srid) REFERENCES spatial_ref_sys NOT VALID;
                    CREATE POLICY one ON spatial_ref_sys TO reader, app USING (srid = 4326) WITH CHECK (srid > 0)""");

            upgrade.copy();

            assertThat(sql(upgrade.target(), "maps", description)).isEqualTo("app by_authority t 1 t f 5");
            assertThat(sql(upgrade.target(), "maps", "SET ROLE reader; SELECT count(*) FROM spatial_ref_sys"))
                    .isEqualTo("1");

            // Not even an upgrade without a record of the version differences accepts these.
            sql(upgrade.target(), "maps", """
                    SET session_replication_role = replica; DROP POLICY one ON spatial_ref_sys;
                    ALTER TABLE spatial_ref_sys DISABLE ROW LEVEL SECURITY, REPLICA IDENTITY DEFAULT;
                    DELETE FROM holdfast_upgrade.local_state WHERE name = 'version differences'""");
            assertThat(upgrade.tryRun(UpgradeTask.SYNCHRONIZE).detail())
                    .contains("policy one on", "(row-level security)", "(replica identity)");
        }
    }

    /** An IVFFlat index chooses its centers from the rows that exist when it is built. */
    @Test
    void keepsTheRecallOfAVectorIndex() throws Exception {
        String recall = """
                SET enable_seqscan = off;
                SELECT avg((SELECT count(*) FROM ((SELECT id FROM docs ORDER BY e <=> q.e LIMIT 10)
                    INTERSECT (SELECT id FROM docs ORDER BY (e <=> q.e) + 0 LIMIT 10)) AS hits)) / 10
                FROM docs AS q WHERE id <= 40""";
        try (UpgradeUnderTest upgrade = servers().withParameter("jit", "off").start()) {
            upgrade.source().sql("CREATE DATABASE search");
            sql(upgrade.source(), "search", """
                    CREATE EXTENSION vector; SELECT setseed(0.1);
                    CREATE TEMP TABLE centers AS
                    SELECT c, ARRAY(SELECT random_normal(0, 1) FROM generate_series(1, 128) WHERE c > 0) AS v
                    FROM generate_series(1, 20) AS c;
                    CREATE TABLE docs (id int PRIMARY KEY, e vector(128));
                    INSERT INTO docs SELECT i, ARRAY(SELECT x + random_normal(0, 0.9) FROM unnest(v) AS x WHERE i > 0)::vector
                    FROM generate_series(1, 10000) AS i JOIN centers ON c = 1 + i % 20;
                    CREATE INDEX ON docs USING ivfflat (e vector_cosine_ops) WITH (lists = 20)""");

            upgrade.copy();
            upgrade.cutOver();

            assertThat(Double.parseDouble(sql(upgrade.target(), "search", recall)))
                    .isGreaterThan(0.8);
        }
    }

    private Path runs() {
        return directory.resolve("runs");
    }

    private void assertOnlyRunsOn(AgentUnderTest agent) throws IOException {
        Files.writeString(runs(), "");
        List<String> ports = await().atMost(TIMEOUT).until(() -> Files.readAllLines(runs()), all -> all.size() >= 5);
        assertThat(ports).containsOnly(Integer.toString(agent.port));
    }
}
