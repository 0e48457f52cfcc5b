package dev.holdfast.endtoend;

import static dev.holdfast.endtoend.BlueGreen.BLUE;
import static dev.holdfast.endtoend.BlueGreen.GREEN;
import static dev.holdfast.endtoend.BlueGreen.UPGRADES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.quickstart.service.Services;
import dev.holdfast.testing.OptionalTools;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Interrupts upgrades from 15 to 18. The tests share one installation, and each leaves the old cluster serving. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class UpgradeFaultsIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(4);
    private static final String WAITING = "WAITING_FOR_OPERATOR";

    @SuppressWarnings("NullAway.Init") // Set before the first test.
    private BlueGreen clusters;

    private UpgradeLedger ledger = new UpgradeLedger();

    @BeforeAll
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        clusters = new BlueGreen(directory);
        clusters.start(OptionalTools.postgresBinDir(15), OptionalTools.postgresBinDir(18), Optional.empty());
        clusters.asApplication(
                "shop",
                UpgradeLedger.TABLE
                        + "; CREATE TABLE items (id int PRIMARY KEY, name text); INSERT INTO items VALUES (1, 'a'), (2, 'b')");
    }

    @AfterAll
    void stop() throws IOException {
        clusters.close();
    }

    @BeforeEach
    void emptyTheTargetAndStartClients() throws Exception {
        clusters.awaitHealthy();
        for (String database : List.of("shop", "bench")) {
            clusters.sql(GREEN, "postgres", "DROP DATABASE IF EXISTS " + database + " WITH (FORCE)");
        }
        ledger = new UpgradeLedger();
        ledger.addClient("gateway", () -> BlueGreen.connect(clusters.port(), "shop"));
        ledger.awaitWrite("gateway");
    }

    @AfterEach
    void losesNothing() throws Exception {
        try (UpgradeLedger _ = ledger) {
            ledger.awaitWrite("gateway");
            UpgradeLedger.Audit audit = ledger.audit(() -> BlueGreen.connect(clusters.port(), "shop"));
            assertThat(audit).isEqualTo(new UpgradeLedger.Audit(audit.acknowledged(), 0, 0));
        }
    }

    @Test
    void continuesWhenTheControllerIsKilledAtEachStep() throws Exception {
        JsonNode upgrade = killAt(
                List.of("prepare-source", "copy-schema", "copy-data", "analyze", "await-standbys", "compare"),
                clusters::startUpgrade);
        assertThat(upgrade.path("state").asString()).isEqualTo(WAITING);
        try (UpgradeLedger direct = new UpgradeLedger()) {
            MajorUpgradeIT.addDirectClients(clusters, direct);
            for (String event : List.of("UPGRADE_LISTENERS_HELD", "UPGRADE_CUTOVER_COMMITTED")) {
                JsonNode aborted = killAt(List.of(event), () -> request("cutover", "{}"));
                assertServing(BLUE, aborted);
                assertThat(aborted.at("/parameters/lastCutover/failure").asString())
                        .contains("interrupted");
                direct.awaitWrite(BLUE);
            }
            assertServing(
                    GREEN,
                    killAt(
                            List.of("catch-up", "UPGRADE_LISTENERS_RELEASED", "follow"),
                            () -> request("cutover", "{}")));
            direct.awaitWrite(GREEN);
            assertServing(BLUE, clusters.awaitRest(request("rollback", "{}"), TIMEOUT));
            direct.awaitWrite(BLUE);
            assertThat(direct.audit(() -> BlueGreen.connect(clusters.port(), "shop"))
                            .lost())
                    .isZero();
            assertThat(direct.takeovers()).isEqualTo(2);
        }
        assertEnded("CANCELLED", "Cluster db is serving", killAt(List.of("clean-up-serving"), () -> cancel(upgrade)));
    }

    @Test
    void resumesWhenTheCutoverExceedsItsTimeLimit() throws Exception {
        JsonNode upgrade = prepare();
        DatabaseNode green = clusters.installation().node(clusters.primary(GREEN));
        try (StoreBreakpoint breakpoint = breakpoint("UPGRADE_LISTENERS_HELD")) {
            request("cutover", "{\"timeLimit\": \"2s\"}");
            awaitReached(breakpoint);
            green.signalChildren("apply worker", "STOP");
        }
        JsonNode aborted = clusters.awaitRest(upgrade, TIMEOUT);
        ledger.awaitWrite("gateway");
        green.signalChildren("apply worker", "CONT");

        assertServing(BLUE, aborted);
        assertThat(aborted.at("/parameters/lastCutover/failure").asString())
                .contains("did not complete within the time limit");
        assertEnded("CANCELLED", "Cluster db is serving", clusters.awaitRest(cancel(upgrade), TIMEOUT));
    }

    @Test
    void fencesOpenTransactionsAndRefusesLargeObjects() throws Exception {
        JsonNode upgrade = prepare();
        clusters.asApplication("shop", "SELECT lo_create(4711)");
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThatThrownBy(() -> clusters.control().post(UPGRADES + "/cutover?dryRun=true"))
                                .hasMessageContaining("large objects (1)"));
        JsonNode refused = clusters.awaitRest(request("cutover", "{}"), TIMEOUT);
        assertServing(BLUE, refused);
        assertThat(refused.toString()).contains("large objects (1) are not replicated");
        clusters.asApplication("shop", "SELECT lo_unlink(4711)");

        // A session under this name is not ended, so only the fence can stop it.
        try (Connection writer = BlueGreen.connect(clusters.primaryPort(BLUE), "shop");
                Connection reader = clusters.installation().connect(clusters.primaryPort(BLUE), "shop")) {
            BlueGreen.run(writer, "BEGIN; DELETE FROM items");
            BlueGreen.run(reader, "SET application_name = 'pgBackRest'");
            BlueGreen.run(reader, "BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT count(*) FROM items");

            assertServing(GREEN, clusters.awaitRest(request("cutover", "{\"skipComparison\": true}"), TIMEOUT));

            assertThatThrownBy(() -> BlueGreen.run(writer, "COMMIT")).isInstanceOf(SQLException.class);
            assertThatThrownBy(() -> BlueGreen.run(reader, "INSERT INTO items VALUES (3)"))
                    .hasMessageContaining("read-only");
        }
        assertThat(clusters.asApplication("shop", "SELECT count(*) FROM items")).isEqualTo("2");
        assertServing(BLUE, clusters.awaitRest(request("rollback", "{}"), TIMEOUT));
        assertEnded("CANCELLED", "Cluster db is serving", clusters.awaitRest(cancel(upgrade), TIMEOUT));
    }

    /** The slots of PostgreSQL 15 cannot fail over. */
    @Test
    void holdsSwitchoversAndParameterRollouts() throws Exception {
        JsonNode upgrade = prepare();
        String primary = clusters.primary(BLUE);
        clusters.control().patch("/api/v1/clusters/db", """
                {"type": "POSTGRESQL", "parameters": {"shared_buffers": "96MB"}}""");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(clusters.control()
                                .get("/api/v1/clusters/db/parameters")
                                .at("/rollout/detail")
                                .asString())
                        .contains("which waits for operation "
                                + upgrade.path("id").asString()));
        for (String request : List.of("switchover", "rolling-restart")) {
            assertThatThrownBy(() -> clusters.control().post("/api/v1/clusters/db/" + request))
                    .hasMessageContainingAll("409", "holds the primary");
        }
        assertThat(clusters.control().get("/api/v1/status").toString()).contains("KEEP_PRIMARY", "WRITES_FENCED");

        clusters.control()
                .awaitSuccess(
                        clusters.control().post("/api/v1/nodes/" + primary + "/restart", "{\"primary\": \"IN_PLACE\"}"),
                        TIMEOUT);
        clusters.control().patch("/api/v1/clusters/db18", """
                {"type": "POSTGRESQL", "parameters": {"shared_buffers": "96MB"}}""");
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() ->
                        clusters.sql(GREEN, "postgres", "SHOW shared_buffers").equals("96MB"));
        clusters.awaitHealthy();

        assertThat(clusters.primary(BLUE)).isEqualTo(primary);
        assertServing(GREEN, clusters.awaitRest(request("cutover", "{}"), TIMEOUT));
        assertServing(BLUE, clusters.awaitRest(request("rollback", "{}"), TIMEOUT));
        assertEnded("CANCELLED", "Cluster db is serving", clusters.awaitRest(cancel(upgrade), TIMEOUT));
    }

    @Test
    void stopsWhenRowsDiffer() throws Exception {
        prepare();
        clusters.sql(
                GREEN,
                "shop",
                "SET session_replication_role = replica; UPDATE items SET name = CASE id WHEN 1 THEN 'b' ELSE 'a' END");

        assertEnded(
                "FAILED",
                "different rows in database shop: \"public\".\"items\"",
                clusters.awaitRest(request("cutover", "{}"), TIMEOUT));
    }

    @Test
    void stopsWhenDdlBypassesTheTriggers() throws Exception {
        JsonNode upgrade = prepare();
        clusters.sql(BLUE, "shop", "SET session_replication_role = replica; CREATE TABLE unseen (id int PRIMARY KEY)");

        assertEnded(
                "FAILED",
                "was changed on the serving cluster",
                clusters.control().awaitEnd(upgrade, TIMEOUT));
    }

    @Test
    void stopsWhenTheOldPrimaryFailsBeforeTheCutover() throws Exception {
        JsonNode upgrade = prepare();
        clusters.crashPrimary(BLUE);

        assertEnded(
                "FAILED",
                "The primary of cluster db has changed",
                clusters.control().awaitEnd(upgrade, TIMEOUT));
    }

    @Test
    void stopsWhenTheOldPrimaryFailsWhileItIsFenced() throws Exception {
        JsonNode upgrade = prepare();
        try (Connection blocker = blockCatchUp()) {
            DatabaseNode blue = awaitFence(blocker);
            blue.freeze();
            clusters.awaitNewPrimary(BLUE, blue);
            blue.crash();
        }

        assertEnded(
                "FAILED",
                "The primary of cluster db has changed",
                clusters.control().awaitEnd(upgrade, TIMEOUT));
    }

    @Test
    void comparesAgainWhenTheNewPrimaryFailsBeforeOrDuringTheCutover() throws Exception {
        JsonNode upgrade = prepare();
        // Without writes, the failovers cannot lose an asynchronous commit, which would end the upgrade.
        ledger.audit(() -> BlueGreen.connect(clusters.port(), "shop"));
        clusters.crashPrimary(GREEN);
        clusters.awaitHealthy();
        assertThatThrownBy(() -> request("cutover", "{\"skipComparison\": true}"))
                .hasMessageContaining("has not been compared");
        try (Connection blocker = blockCatchUp()) {
            awaitFence(blocker);
            clusters.crashPrimary(GREEN);
        }
        assertServing(BLUE, clusters.awaitRest(upgrade, TIMEOUT));
        ledger = new UpgradeLedger();
        ledger.addClient("gateway", () -> BlueGreen.connect(clusters.port(), "shop"));
        clusters.awaitHealthy();

        assertServing(GREEN, clusters.awaitRest(request("cutover", "{}"), TIMEOUT));
        assertServing(BLUE, clusters.awaitRest(request("rollback", "{}"), TIMEOUT));
        assertEnded("CANCELLED", "Cluster db is serving", clusters.awaitRest(cancel(upgrade), TIMEOUT));
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void finishesWhenTheNewPrimaryFailsAfterTheCommitPoint() throws Exception {
        JsonNode upgrade = prepare();
        DatabaseNode green = clusters.installation().node(clusters.primary(GREEN));
        try (StoreBreakpoint breakpoint = breakpoint("UPGRADE_CUTOVER_COMMITTED")) {
            request("cutover", "{}");
            awaitReached(breakpoint);
            green.freeze();
        }
        clusters.awaitNewPrimary(GREEN, green);
        green.crash();

        // The standbys have had only a moment to synchronize the slots. Without them, the upgrade finishes by itself.
        if (clusters.awaitRest(upgrade, TIMEOUT).path("state").asString().equals(WAITING)) {
            request("finish", "{}");
        }
        JsonNode ended = clusters.control().awaitSuccess(upgrade, TIMEOUT);
        assertThat(ended.path("outcome").asString()).contains("Cluster db18 is serving");
        assertThat(ended.path("outcome").asString().contains("a rollback was no longer possible"))
                .isEqualTo(ended.path("parameters").hasNonNull("rollbackLost"));
        assertThat(clusters.sql(GREEN, "shop", MajorUpgradeIT.LEFTOVERS)).isEqualTo("0");
        assertThatThrownBy(() -> clusters.sql(BLUE, "shop", "DELETE FROM items"))
                .hasMessageContaining("read-only");
    }

    private JsonNode prepare() throws Exception {
        JsonNode upgrade = clusters.awaitRest(clusters.startUpgrade(), TIMEOUT);
        assertServing(BLUE, upgrade);
        return upgrade;
    }

    private JsonNode request(String action, String body) throws Exception {
        return clusters.control().post(UPGRADES + "/" + action, body);
    }

    private JsonNode cancel(JsonNode upgrade) throws Exception {
        return clusters.control()
                .post("/api/v1/operations/" + upgrade.path("id").asString() + "/cancel");
    }

    private StoreBreakpoint breakpoint(String eventOrStep) throws SQLException {
        return StoreBreakpoint.beforeEvent(eventOrStep, clusters.installation().connectToStore());
    }

    private static void awaitReached(StoreBreakpoint breakpoint) {
        await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(20)).until(breakpoint::isReached);
    }

    /** Sends the request, and kills the services when they are about to record each of the events or steps. */
    private JsonNode killAt(List<String> eventsOrSteps, Callable<JsonNode> request) throws Exception {
        clusters.awaitHealthy();
        List<StoreBreakpoint> breakpoints = new ArrayList<>();
        for (String name : eventsOrSteps) {
            breakpoints.add(breakpoint(name));
        }
        JsonNode upgrade = request.call();
        for (StoreBreakpoint breakpoint : breakpoints) {
            try (breakpoint) {
                awaitReached(breakpoint);
                clusters.installation().killServices();
            }
            clusters.installation().restart(List.of(Services.CONTROL_PLANE));
        }
        return clusters.awaitRest(upgrade, TIMEOUT);
    }

    /** Returns a session that the cutover does not end. */
    private Connection blockCatchUp() throws Exception {
        Connection blocker = clusters.installation().connect(clusters.primaryPort(GREEN), "shop");
        BlueGreen.run(blocker, "SET application_name = 'pgBackRest'");
        return blocker;
    }

    /** Starts a cutover that cannot catch up, and returns the old primary once it is fenced. */
    private DatabaseNode awaitFence(Connection blocker) throws Exception {
        DatabaseNode blue = clusters.installation().node(clusters.primary(BLUE));
        try (StoreBreakpoint breakpoint = breakpoint("UPGRADE_LISTENERS_HELD")) {
            request("cutover", "{\"timeLimit\": \"20s\"}");
            awaitReached(breakpoint);
            BlueGreen.run(blocker, "BEGIN; LOCK holdfast_upgrade.marker");
        }
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> clusters.sql(BLUE, "shop", "SELECT fenced FROM holdfast_upgrade.fence")
                        .equals("t"));
        return blue;
    }

    /** The node is frozen first, because it would otherwise restart before the failover. */
    private void assertServing(String cluster, JsonNode upgrade) throws Exception {
        assertThat(upgrade.path("state").asString()).isEqualTo(WAITING);
        assertThat(upgrade.at("/parameters/serving").asString()).isEqualTo(cluster);
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(clusters.asApplication("shop", "SHOW server_version"))
                        .startsWith(cluster.equals(BLUE) ? "15." : "18."));
    }

    private void assertEnded(String state, String reason, JsonNode upgrade) throws Exception {
        assertThat(upgrade.path("state").asString()).isEqualTo(state);
        assertThat(upgrade.path("outcome").asString())
                .contains(reason, "Cluster db is serving")
                .doesNotContain("may remain");
        assertThatThrownBy(
                        () -> BlueGreen.connect(clusters.previewPort(), "shop").close())
                .hasMessageContaining("too many connections");
        for (String cluster : List.of(BLUE, GREEN)) {
            for (String database : List.of("postgres", "shop", "bench")) {
                assertThat(clusters.sql(cluster, database, MajorUpgradeIT.LEFTOVERS))
                        .as(cluster + "/" + database)
                        .isEqualTo("0");
            }
        }
    }
}
