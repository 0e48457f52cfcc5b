package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.platform.store.postgres.FolderInMemory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The PostgreSQL cluster under faults, with writers through the gateway and sessions from before the fault. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("system")
class DatabaseFailoverIT {

    private static final Duration WHOLE_LIMIT = Duration.ofMinutes(2);

    private RunningQuickstart quickstart;
    private DatabaseControl database;

    @BeforeAll
    void start(@TempDir(factory = FolderInMemory.class) Path folder) throws Exception {
        quickstart = RunningQuickstart.start(folder.resolve("data"), RunningQuickstart.freePorts());
        database = quickstart.databaseControl();
    }

    @AfterAll
    void stop() {
        quickstart.close();
    }

    private interface Fault {
        void strike(DatabaseNode primary) throws Exception;
    }

    @Test
    void aPrimaryThatLosesItsPowerIsReplacedAndNothingAcknowledgedIsLost() throws Exception {
        JsonNode report = strike("crash", DatabaseNode::crash);

        assertThat(report.path("loss").asString()).isEqualTo("no acknowledged write");
    }

    @Test
    void aPrimaryWhosePostmasterIsKilledIsReplaced() throws Exception {
        strike("postmaster", DatabaseNode::killPostmaster);
    }

    @Test
    void aFrozenPrimaryIsReplacedAndHarmlessWhenItThaws() throws Exception {
        strike("freeze", primary -> {
            primary.freeze();
            TimeUnit.SECONDS.sleep(10);
            primary.thaw();
        });
    }

    /** A primary that a busy machine makes slow is not handed over until it answers as usual. */
    @Test
    void aSwitchoverLosesNothing() throws Exception {
        strike(
                "switchover",
                primary -> await("the switchover is begun")
                        .atMost(WHOLE_LIMIT)
                        .ignoreExceptionsInstanceOf(IOException.class)
                        .untilAsserted(database::switchover));
    }

    /** Writes, strikes the primary, waits until another one is primary and all three are whole, and looks for every row. */
    private JsonNode strike(String name, Fault fault) throws Exception {
        database.awaitWhole(WHOLE_LIMIT);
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
        System.out.println(name + ": " + result);
        assertThat(result.lost()).isEmpty();
        assertThat(result.splitBrain()).isEmpty();
        assertThat(result.warned()).isZero();
        JsonNode report = database.newestReport();
        System.out.println(name + ": " + report);
        assertThat(report.path("state").asString()).isEqualTo("COMPLETED");
        assertThat(report.path("former").asString()).isEqualTo(former);
        return report;
    }
}
