package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.endtoend.DatabaseControl.Durability;
import dev.holdfast.platform.postgres.InMemoryTempDirFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Verifies that the reported data loss matches the actual loss in a cluster without synchronous standbys. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class AsyncFailoverIT {

    private static final Duration RECOVERY_TIMEOUT = Duration.ofMinutes(3);

    private RunningQuickstart quickstart;
    private DatabaseControl database;

    @BeforeAll
    void start(@TempDir(factory = InMemoryTempDirFactory.class) Path directory) throws Exception {
        quickstart = RunningQuickstart.start(directory.resolve("data"), RunningQuickstart.freePorts());
        quickstart.stopProcess("ledger"); // It writes rows that this test does not count.
        database = quickstart.databaseControl();
    }

    @AfterAll
    void stop() {
        quickstart.close();
    }

    private interface Fault {
        void inject(DatabaseNode primary) throws Exception;
    }

    /** The result of a fault injection. */
    private record Outcome(WriteTraffic.Result traffic, JsonNode report) {}

    private Outcome runWithFault(String name, Fault fault) throws Exception {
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
        JsonNode report = database.latestReport();
        System.out.println(name + ": " + result);
        System.out.println(name + ": " + report);
        assertThat(result.splitBrain()).isEmpty();
        assertThat(report.path("state").asString()).isEqualTo("COMPLETED");
        assertThat(report.path("formerPrimary").asString()).isEqualTo(formerPrimary);
        return new Outcome(result, report);
    }

    private static void assertReportedLossMatchesMissingRows(Outcome outcome) {
        assertThat(outcome.report().path("dataLoss")).hasSize(1);
        assertThat(ReportedDataLoss.of(outcome.report()))
                .matches(loss -> loss.isConsistentWith(outcome.traffic()), "matches the writers' missing rows");
    }

    @Test
    @Order(1)
    void reportsDataLossWhenPrimaryCrashesWithUnsentWal() throws Exception {
        database.setDurability(Durability.ASYNC, RECOVERY_TIMEOUT);
        assertThat(database.primary().path("desired").path("required").asInt()).isZero();

        Outcome outcome = runWithFault("async crash", primary -> {
            primary.freezeWalSenders();
            TimeUnit.MILLISECONDS.sleep(700);
            primary.crash();
        });

        assertThat(outcome.traffic().lost()).isNotEmpty();
        assertReportedLossMatchesMissingRows(outcome);
        assertThat(Path.of(outcome.report()
                        .path("dataLoss")
                        .path(0)
                        .path("retainedDirectory")
                        .asString()))
                .isDirectory();
    }

    @Test
    @Order(2)
    void replacesPrimaryWithFrozenAgentAfterLeaseExpires() throws Exception {
        String formerPrimary = database.primaryNode();
        Outcome outcome = runWithFault("async agent", primary -> {
            quickstart.freeze(formerPrimary);
            database.awaitPrimaryReplaced(formerPrimary, RECOVERY_TIMEOUT);
            quickstart.thaw(formerPrimary);
        });

        assertReportedLossMatchesMissingRows(outcome);
    }

    @Test
    @Order(3)
    void losesNoWritesAfterSwitchingBackToQuorumDurability() throws Exception {
        database.setDurability(Durability.QUORUM, RECOVERY_TIMEOUT);
        JsonNode lease = database.primary().path("lease");
        assertThat(lease.isMissingNode() || lease.isNull()).isTrue();

        Outcome outcome = runWithFault("quorum crash", DatabaseNode::crash);

        assertThat(outcome.traffic().lost()).isEmpty();
        assertThat(outcome.report().path("dataLossSummary").asString()).isEqualTo("None");
    }
}
