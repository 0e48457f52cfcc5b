package dev.holdfast.failover.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.json.StoredFormat;
import dev.holdfast.api.upgrade.ServerInventory;
import dev.holdfast.api.upgrade.ServerInventory.Capacity;
import dev.holdfast.api.upgrade.ServerInventory.Database;
import dev.holdfast.api.upgrade.ServerInventory.Extension;
import dev.holdfast.api.upgrade.ServerInventory.Parameter;
import dev.holdfast.api.upgrade.UpgradeObstacle;
import dev.holdfast.failover.upgrade.decision.Upgrade;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.PostgresClusterSpec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class PreflightTest {

    private static final long GB = 1L << 30;
    private static final List<String> COLUMNS = List.of("spatial_ref_sys.srid int4 NOT NULL");
    private static final Database SHOP =
            new Database("shop", "C", 2 * GB, false, List.of(new Extension("postgis", "3.5", true, COLUMNS)));
    private static final Database EMPTY_SHOP = new Database("shop", "C", 0, true, List.of());

    static final ServerInventory SOURCE = new ServerInventory(
            15,
            List.of(SHOP),
            Set.of("shop"),
            Map.of("work_mem", new Parameter("64MB", true)),
            Set.of("work_mem", "timezone", "datestyle"),
            Map.of("postgis", "3.5"),
            List.of(),
            new Capacity(true, 3, 3, 2, 3 * GB),
            List.of(),
            List.of(),
            Map.of(),
            Optional.of(5432),
            Set.of("parameter work_mem"),
            Map.of("parameter work_mem", Set.of("function report() in database shop")));
    private static final ServerInventory TARGET = SOURCE.withMajorVersion(18).withDatabases(List.of(EMPTY_SHOP));

    private static final String ROLE = "'roles': {'shop': {'password': 'SECRET'}}";

    private static Preflight.Side side(String id, String fields, ServerInventory server) {
        String json = "{'type': 'POSTGRESQL', 'listeners': {'readWrite': 5432}, " + fields + "}";
        return new Preflight.Side(
                new ClusterId(id),
                (PostgresClusterSpec) HoldfastJson.jsonMapper().readValue(json.replace('\'', '"'), ClusterSpec.class),
                3,
                server);
    }

    private static Preflight.Result check(String targetFields, ServerInventory target) {
        return Preflight.check(side("db", ROLE, SOURCE), side("db18", targetFields, target));
    }

    @Test
    void passesWithExactlyEnoughCapacity() {
        assertThat(check(ROLE, TARGET)).isEqualTo(new Preflight.Result(List.of(), List.of()));
    }

    static List<Arguments> obstacles() {
        return List.of(
                argumentSet("older version", ROLE, TARGET.withMajorVersion(14), "version"),
                argumentSet("no pg_dump", ROLE, TARGET.withMissingPrograms(List.of("pg_dump")), "programs"),
                argumentSet("wal_level", ROLE, TARGET.withCapacity(new Capacity(false, 3, 3, 2, 3 * GB)), "wal-level"),
                argumentSet(
                        "slots", ROLE, TARGET.withCapacity(new Capacity(true, 2, 3, 2, 3 * GB)), "replication-limits"),
                argumentSet(
                        "senders",
                        ROLE,
                        TARGET.withCapacity(new Capacity(true, 3, 2, 2, 3 * GB)),
                        "replication-limits"),
                argumentSet(
                        "workers",
                        ROLE,
                        TARGET.withCapacity(new Capacity(true, 3, 3, 1, 3 * GB)),
                        "replication-limits"),
                argumentSet("disk", ROLE, TARGET.withCapacity(new Capacity(true, 3, 3, 2, 3 * GB - 1)), "disk-space"),
                argumentSet("data", ROLE, TARGET.withDatabases(List.of(SHOP)), "target-not-empty"),
                argumentSet(
                        "other database",
                        ROLE,
                        TARGET.withDatabases(List.of(new Database("x", "C", 0, true, List.of()))),
                        "target-not-empty"),
                argumentSet(
                        "locale",
                        ROLE,
                        TARGET.withDatabases(List.of(new Database("shop", "de", 0, true, List.of()))),
                        "locale"),
                argumentSet("no extension", ROLE, TARGET.withAvailableExtensions(Map.of()), "extensions"),
                argumentSet(
                        "extension version",
                        ROLE,
                        TARGET.withAvailableExtensions(Map.of("postgis", "3.6")),
                        "extensions"),
                argumentSet(
                        "removed parameter", ROLE, TARGET.withBuiltIns(Set.of("parameter jit")), "removed-features"),
                argumentSet("other role", ROLE, TARGET.withRoles(Set.of("extra")), "roles"),
                argumentSet("other password", ROLE.replace("SECRET", "SECRET2"), TARGET, "roles"),
                argumentSet("other owner", ROLE + ", 'databases': {'shop': {'owner': 'shop'}}", TARGET, "roles"),
                argumentSet(
                        "parameter",
                        ROLE,
                        TARGET.withParameters(Map.of("work_mem", new Parameter("4MB", false))),
                        "parameters"),
                argumentSet("other hba", ROLE + ", 'hba': ['host all all 10.0.0.0/8 scram-sha-256']", TARGET, "hba"),
                argumentSet(
                        "role only on the target", ROLE.replace("{'shop'", "{'other': {}, 'shop'"), TARGET, "roles"),
                argumentSet("role only on the source", "'roles': {}", TARGET, "roles"),
                argumentSet("other time zone", ROLE, withParameter(TARGET, "timezone", "CET"), "parameters"),
                argumentSet(
                        "parameter of an application", ROLE, withParameter(TARGET, "app.key", "SECRET"), "parameters"),
                argumentSet("async", ROLE + ", 'failover': {'durability': 'ASYNC'}", TARGET, "durability"));
    }

    private static ServerInventory withParameter(ServerInventory server, String name, String value) {
        Map<String, Parameter> parameters = new HashMap<>(server.parameters());
        parameters.put(name, new Parameter(value, true));
        return server.withParameters(parameters);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void comparesPasswordsAndBehaviorButNotTuningBeforeTheListenersMove(boolean rollback) {
        Preflight.Side target = side("db18", ROLE, TARGET);

        assertThat(DeclarationComparison.obstacles(
                        side("db", ROLE.replace("SECRET", "rotated"), withParameter(SOURCE, "timezone", "CET")),
                        target,
                        rollback))
                .extracting(UpgradeObstacle::type)
                .containsExactly("roles", "parameters");
        assertThat(DeclarationComparison.obstacles(
                        side("db", ROLE, withParameter(SOURCE, "shared_buffers", "8GB")), target, rollback))
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("obstacles")
    void namesTheObstacle(String targetFields, ServerInventory target, String type) {
        assertThat(check(targetFields, target).obstacles()).singleElement().satisfies(obstacle -> {
            assertThat(obstacle.type()).isEqualTo(type);
            assertThat(obstacle.message()).doesNotContain("SECRET");
        });
    }

    @Test
    void acceptsAnotherVersionOfAnExtensionOnlyWithTheSameColumns() {
        ServerInventory newer = TARGET.withAvailableExtensions(Map.of("postgis", "3.6"));
        List<String> more = List.of(COLUMNS.getFirst(), "spatial_ref_sys.wkt text");

        assertThat(Preflight.extensionsToProbe(SOURCE, TARGET.withAvailableExtensions(Map.of())))
                .isEmpty();
        assertThat(Preflight.extensionsToProbe(SOURCE, newer)).containsExactly("postgis");
        assertThat(check(ROLE, newer.withProbedExtensions(Map.of("postgis", COLUMNS)))
                        .obstacles())
                .isEmpty();
        assertThat(check(ROLE, newer.withProbedExtensions(Map.of("postgis", more)))
                        .obstacles())
                .singleElement()
                .satisfies(obstacle -> assertThat(obstacle.message()).contains("[spatial_ref_sys.wkt text]"));
    }

    @Test
    void rejectsAColumnThatWasChangedInTheTableOfAnExtension() {
        ServerInventory target = TARGET.withProbedExtensions(Map.of("postgis", List.of("spatial_ref_sys.srid int2")));

        assertThat(Preflight.extensionsToProbe(SOURCE, TARGET)).containsExactly("postgis");
        assertThat(check(ROLE, target).obstacles())
                .singleElement()
                .satisfies(obstacle -> assertThat(obstacle.message()).contains("spatial_ref_sys.srid", "Undo"));
    }

    @Test
    void requiresThatTheJobsOfPgCronCanRunOnTheTarget() {
        Parameter preloaded = new Parameter("auto_explain, pg_cron", true);
        ServerInventory source = SOURCE.withDatabases(List.of(
                        new Database("shop", "C", 0, false, List.of(new Extension("pg_cron", "1.6", true, COLUMNS)))))
                .withAvailableExtensions(Map.of("pg_cron", "1.6"))
                .withParameters(Map.of("shared_preload_libraries", preloaded));
        ServerInventory target = source.withDatabases(List.of(EMPTY_SHOP));
        ServerInventory otherPort = target.withPort(Optional.of(5433));
        Map<String, Parameter> workers =
                Map.of("shared_preload_libraries", preloaded, "cron.use_background_workers", new Parameter("on", true));

        assertThat(obstacleTypes(source, target)).isEmpty();
        assertThat(obstacleTypes(source, otherPort)).containsExactly("scheduler");
        assertThat(obstacleTypes(source.withParameters(workers), otherPort.withParameters(workers)))
                .isEmpty();
        assertThat(obstacleTypes(
                        source,
                        target.withParameters(Map.of("shared_preload_libraries", new Parameter("auto_explain", true)))))
                .containsExactly("extensions");
        assertThat(obstacleTypes(
                        source,
                        target.withParameters(Map.of(
                                "shared_preload_libraries",
                                preloaded,
                                "cron.database_name",
                                new Parameter("shop", true)))))
                .containsExactly("parameters");
    }

    private static List<String> obstacleTypes(ServerInventory source, ServerInventory target) {
        return Preflight.check(side("db", ROLE, source), side("db18", ROLE, target)).obstacles().stream()
                .map(UpgradeObstacle::type)
                .toList();
    }

    @Test
    void onlyWarnsAboutParametersThatWereRemovedOrNotDeclared() {
        ServerInventory source = SOURCE.withParameters(Map.of(
                "work_mem",
                new Parameter("1GB", true),
                "old_snapshot_threshold",
                new Parameter("1h", true),
                "datestyle",
                new Parameter("iso, dmy", false)));

        Preflight.Result result = Preflight.check(side("db", ROLE, source), side("db18", ROLE, TARGET));

        assertThat(result.obstacles()).isEmpty();
        assertThat(String.join(" ", result.warnings()))
                .contains("[datestyle]", "no longer has the parameters [old_snapshot_threshold]");
    }

    @ParameterizedTest
    @CsvSource({"Etc/UTC, 0", "GMT, 0", "Europe/Berlin, 1"})
    void comparesTheTimeZoneOfAnAdoptedServer(String zone, int obstacles) {
        ServerInventory adopted = SOURCE.withParameters(Map.of("timezone", new Parameter(zone, false)));

        assertThat(Preflight.check(
                                side("db", ROLE, adopted), side("db18", ROLE, withParameter(TARGET, "timezone", "UTC")))
                        .obstacles())
                .hasSize(obstacles);
    }

    @Test
    void requiresBackupsOfTheTargetIfTheSourceHasThem() {
        assertThat(Preflight.check(
                                side("db", ROLE + ", 'backup': {'repository': {'directory': '/b'}}", SOURCE),
                                side("db18", ROLE, TARGET))
                        .obstacles())
                .extracting(UpgradeObstacle::type)
                .containsExactly("backups");
    }

    @Test
    void storedFormatsAreUnchanged() throws Exception {
        StoredFormat.verify(UpgradePassword.TYPE.kind(), UpgradePassword.class);
        StoredFormat.verify("upgrade", Upgrade.class);
    }
}
