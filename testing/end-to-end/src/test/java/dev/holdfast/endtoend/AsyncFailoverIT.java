package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.endtoend.DatabaseControl.Durability;
import dev.holdfast.platform.store.postgres.FolderInMemory;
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

/** The PostgreSQL cluster without synchronous standbys: what is reported as lost is what was lost. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class AsyncFailoverIT {

    private static final Duration WHOLE_LIMIT = Duration.ofMinutes(3);

    private RunningQuickstart quickstart;
    private DatabaseControl database;

    @BeforeAll
    void start(@TempDir(factory = FolderInMemory.class) Path folder) throws Exception {
        quickstart = RunningQuickstart.start(folder.resolve("data"), RunningQuickstart.freePorts());
        quickstart.takeDown("ledger"); // It writes rows that this test doesn't count.
        database = quickstart.databaseControl();
    }

    @AfterAll
    void stop() {
        quickstart.close();
    }

    private interface Fault {
        void strike(DatabaseNode primary) throws Exception;
    }

    /** What came of a fault. */
    private record Outcome(LedgerTraffic.Result traffic, JsonNode report) {}

    private Outcome strike(String name, Fault fault) throws Exception {
        String former = database.primaryNode();
        LedgerTraffic.Result result;
        try (LedgerTraffic traffic = new LedgerTraffic(quickstart.database())) {
            traffic.start();
            TimeUnit.SECONDS.sleep(2);
            fault.strike(quickstart.databaseNode(former));
            database.awaitReplaced(former, WHOLE_LIMIT);
            database.awaitWhole(WHOLE_LIMIT);
            TimeUnit.SECONDS.sleep(1);
            result = traffic.finish();
        }
        JsonNode report = database.newestReport();
        System.out.println(name + ": " + result);
        System.out.println(name + ": " + report);
        assertThat(result.splitBrain()).isEmpty();
        assertThat(report.path("state").asString()).isEqualTo("COMPLETED");
        assertThat(report.path("former").asString()).isEqualTo(former);
        return new Outcome(result, report);
    }

    private static void assertLossIsWhatWasCounted(Outcome outcome) {
        assertThat(outcome.report().path("lost")).hasSize(1);
        assertThat(ReportedLoss.of(outcome.report()))
                .matches(loss -> loss.isWhatWasCounted(outcome.traffic()), "is what the writers miss");
    }

    @Test
    @Order(1)
    void aPrimaryThatLosesItsPowerBeforeItsLogIsSentLosesWhatIsReported() throws Exception {
        database.declare(Durability.ASYNC, WHOLE_LIMIT);
        assertThat(database.primary().path("wanted").path("required").asInt()).isZero();

        Outcome outcome = strike("async crash", primary -> {
            primary.holdBackLog();
            TimeUnit.MILLISECONDS.sleep(700);
            primary.crash();
        });

        assertThat(outcome.traffic().lost()).isNotEmpty();
        assertLossIsWhatWasCounted(outcome);
        assertThat(Path.of(outcome.report().path("lost").path(0).path("kept").asString()))
                .isDirectory();
    }

    @Test
    @Order(2)
    void aPrimaryWhoseAgentHangsIsEndedWithItsLeaseAndReplaced() throws Exception {
        String former = database.primaryNode();
        Outcome outcome = strike("async agent", primary -> {
            quickstart.freeze(former);
            database.awaitReplaced(former, WHOLE_LIMIT);
            quickstart.thaw(former);
        });

        assertLossIsWhatWasCounted(outcome);
    }

    @Test
    @Order(3)
    void backInQuorumNothingIsLost() throws Exception {
        database.declare(Durability.QUORUM, WHOLE_LIMIT);
        JsonNode lease = database.primary().path("lease");
        assertThat(lease.isMissingNode() || lease.isNull()).isTrue();

        Outcome outcome = strike("quorum crash", DatabaseNode::crash);

        assertThat(outcome.traffic().lost()).isEmpty();
        assertThat(outcome.report().path("loss").asString()).isEqualTo("no acknowledged write");
    }
}
