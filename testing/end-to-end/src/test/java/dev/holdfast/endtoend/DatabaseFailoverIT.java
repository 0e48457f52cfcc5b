package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.platform.postgres.InMemoryTempDirFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Injects faults into the PostgreSQL cluster while clients write through the gateway and over existing direct sessions.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("system")
class DatabaseFailoverIT {

    private static final Duration RECOVERY_TIMEOUT = Duration.ofMinutes(2);

    private RunningQuickstart quickstart;
    private DatabaseControl database;

    @BeforeAll
    void start(@TempDir(factory = InMemoryTempDirFactory.class) Path directory) throws Exception {
        quickstart = RunningQuickstart.start(directory.resolve("data"), RunningQuickstart.freePorts());
        database = quickstart.databaseControl();
    }

    @AfterAll
    void stop() {
        quickstart.close();
    }

    private interface Fault {
        void inject(DatabaseNode primary) throws Exception;
    }

    @Test
    void replacesCrashedPrimaryWithoutLosingAcknowledgedWrites() throws Exception {
        JsonNode report = runWithFault("crash", DatabaseNode::crash);

        assertThat(report.path("dataLossSummary").asString()).isEqualTo("None");
    }

    @Test
    void replacesPrimaryAfterPostmasterIsKilled() throws Exception {
        runWithFault("postmaster", DatabaseNode::killPostmaster);
    }

    @Test
    void replacesFrozenPrimaryWithoutSplitBrainAfterThaw() throws Exception {
        runWithFault("freeze", primary -> {
            primary.freeze();
            TimeUnit.SECONDS.sleep(10);
            primary.thaw();
        });
    }

    @Test
    void switchoverLosesNoWrites() throws Exception {
        runWithFault("switchover", _ -> database.switchover());
    }

    /** A rolling restart does this. */
    @Test
    void switchoverAndBackLosesNoWrites() throws Exception {
        database.awaitHealthy(RECOVERY_TIMEOUT);
        String original = database.primaryNode();
        try (WriteTraffic traffic = new WriteTraffic(quickstart.database())) {
            traffic.start();
            for (String request : List.of("{}", "{\"target\": \"" + original + "\"}")) {
                traffic.awaitRows(100, RECOVERY_TIMEOUT);
                String formerPrimary = database.primaryNode();
                quickstart.control().post(DatabaseControl.CLUSTER + "/switchover", request);
                database.awaitPrimaryReplaced(formerPrimary, RECOVERY_TIMEOUT);
                database.awaitHealthy(RECOVERY_TIMEOUT);
            }
            traffic.awaitRows(100, RECOVERY_TIMEOUT);
            WriteTraffic.Result result = traffic.finish();

            assertThat(database.primaryNode()).isEqualTo(original);
            assertThat(result.lost()).isEmpty();
            assertThat(result.splitBrain()).isEmpty();
        }
    }

    /** Injects the fault under write load, waits for a new primary and a healthy cluster, and checks every row. */
    private JsonNode runWithFault(String name, Fault fault) throws Exception {
        database.awaitHealthy(RECOVERY_TIMEOUT);
        String formerPrimary = database.primaryNode();
        WriteTraffic.Result result;
        try (WriteTraffic traffic = new WriteTraffic(quickstart.database())) {
            traffic.start();
            TimeUnit.SECONDS.sleep(2);
            fault.inject(quickstart.databaseNode(formerPrimary));
            database.awaitPrimaryReplaced(formerPrimary, RECOVERY_TIMEOUT);
            database.awaitHealthy(RECOVERY_TIMEOUT);
            TimeUnit.SECONDS.sleep(1);
            result = traffic.finish();
        }
        System.out.println(name + ": " + result);
        assertThat(result.lost()).isEmpty();
        assertThat(result.splitBrain()).isEmpty();
        assertThat(result.warnings()).isZero();
        JsonNode report = database.latestReport();
        System.out.println(name + ": " + report);
        assertThat(report.path("state").asString()).isEqualTo("COMPLETED");
        assertThat(report.path("formerPrimary").asString()).isEqualTo(formerPrimary);
        return report;
    }
}
