package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.quickstart.service.Services;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Tests a PostgreSQL cluster in separate network namespaces under partitions and control plane failures. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith({NetworkNamespaceCondition.class, SharedDistributedSuite.class})
class DatabaseInstallationIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Maximum time from killing a controller until another replica holds its lease, which lasts 2 s. */
    private static final Duration TAKEOVER_LIMIT = Duration.ofSeconds(3);

    /**
     * The default timeout of a failover phase. The work after a takeover is CPU-bound and depends on the machine, so the
     * test only excludes a successor that waits for this timeout.
     */
    private static final Duration PHASE_TIMEOUT = Duration.ofSeconds(10);

    private static final String LEASE = "primary-db";

    private final DistributedSuite suite;
    private DistributedDatabase database;

    DatabaseInstallationIT(DistributedSuite suite) {
        this.suite = suite;
    }

    @BeforeAll
    void startDatabase() throws Exception {
        database = DistributedDatabase.start(suite);
    }

    @AfterAll
    void stopDatabase() throws IOException {
        database.close();
    }

    @BeforeEach
    void awaitHealthyCluster() throws Exception {
        database.control().awaitHealthy(TIMEOUT);
    }

    @Test
    void replacesPartitionedPrimaryWithoutSplitBrain() throws Exception {
        database.control().acknowledgeFailovers();
        String formerPrimary = database.control().primaryNode();
        WriteTraffic.Result result = underTraffic(() -> {
            database.network(formerPrimary).partition();
            try {
                database.control().awaitPrimaryReplaced(formerPrimary, TIMEOUT);
                TimeUnit.SECONDS.sleep(15); // Exceeds isolationTimeout, so the node has stopped itself.
            } finally {
                database.network(formerPrimary).heal();
            }
        });

        assertNoDataLoss("partition", result);
        assertThat(database.control().latestReport().path("dataLossSummary").asString())
                .isEqualTo("None");
    }

    @ParameterizedTest
    @ValueSource(strings = {"PROMOTING", "REPOINTING", "VERIFYING", "RECOVERING"})
    void completesFailoverWhenControllerIsKilledBeforePhase(String phase) throws Exception {
        long epochBefore = database.control().epoch();
        String holder = leaseHolderProcess();
        String leaseHolder = suite.lease(LEASE).holder();
        AtomicReference<Instant> takenOverAt = new AtomicReference<>(Instant.MAX);
        Action kill = () -> {
            suite.kill(holder);
            // A restart would take CPU time from the successor.
            suite.supervisor().stop(holder);
        };
        Action awaitTakeover = () -> {
            await("another replica holds the lease")
                    .atMost(TIMEOUT)
                    .pollInterval(Duration.ofMillis(100))
                    .until(() -> !suite.lease(LEASE).holder().equals(leaseHolder));
            takenOverAt.set(Instant.now());
        };
        try {
            Timing timing = killBeforePhase(phase, holder, kill, awaitTakeover);
            Duration takeover = Duration.between(timing.killedAt(), takenOverAt.get());
            System.out.println("lease taken over after " + takeover.toMillis() + " ms");
            assertThat(takeover).as("time to take over the lease").isLessThanOrEqualTo(TAKEOVER_LIMIT);
            assertThat(timing.untilVerified().minus(takeover))
                    .as("time from the takeover to a verified write")
                    .isLessThan(PHASE_TIMEOUT);
            assertThat(database.control().epoch())
                    .as("the successor continues the failover instead of starting another")
                    .isEqualTo(epochBefore + 1);
        } finally {
            suite.supervisor().restart(holder, TIMEOUT);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"PROMOTING", "REPOINTING", "VERIFYING", "RECOVERING"})
    void completesFailoverWhenStoreRestartsBeforePhase(String phase) throws Exception {
        // The supervisor restarts the store.
        killBeforePhase(phase, DistributedSuite.STORE, () -> suite.kill(DistributedSuite.STORE), () -> {});
    }

    private record Timing(Instant killedAt, Duration untilVerified) {}

    /**
     * Crashes the primary, and kills a process just before the failover enters the phase.
     *
     * @param afterKill runs after the breakpoint is released
     */
    private Timing killBeforePhase(String phase, String process, Action kill, Action afterKill) throws Exception {
        database.control().acknowledgeFailovers();
        String formerPrimary = database.control().primaryNode();
        AtomicReference<Instant> killedAt = new AtomicReference<>(Instant.MAX);
        WriteTraffic.Result result = underTraffic(() -> {
            try {
                try (StoreBreakpoint failover = StoreBreakpoint.beforePhase(phase, suite.store())) {
                    database.node(formerPrimary).crash();
                    await("the failover is about to enter " + phase)
                            .atMost(TIMEOUT)
                            .pollDelay(Duration.ZERO)
                            .pollInterval(Duration.ofMillis(10))
                            .until(failover::isReached);
                    killedAt.set(Instant.now());
                    kill.run();
                }
                afterKill.run();
                awaitAcknowledged();
            } finally {
                database.restartAgent(formerPrimary);
            }
        });
        JsonNode report = database.control().latestReport();
        Duration elapsed = Duration.between(killedAt.get(), verifiedAt(report));
        assertNoDataLoss(
                process + " killed before " + phase + ", write verified after " + elapsed.toMillis() + " ms", result);
        assertThat(report.path("state").asString()).isEqualTo("COMPLETED");
        return new Timing(killedAt.get(), elapsed);
    }

    /** Polls slowly to leave CPU time for the failover. */
    private void awaitAcknowledged() {
        await("writes are acknowledged again")
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> List.of("RECOVERING", "STEADY")
                        .contains(database.control().primary().path("phase").asString()));
    }

    /** Returns the time by the store's clock, which is this machine's clock. */
    private static Instant verifiedAt(JsonNode report) {
        for (JsonNode phase : report.path("phases")) {
            if (phase.path("name").asString().equals("recover")) {
                return Instant.parse(phase.path("startedAt").asString());
            }
        }
        throw new AssertionError("the report has no verified write: " + report);
    }

    @Test
    void writesContinueForOneMinuteWithoutControlPlaneAndStore() throws Exception {
        String before = database.control().primaryNode();
        List<String> processes = Stream.concat(
                        suite.supervisor().names().stream().filter(DatabaseInstallationIT::isControlService),
                        Stream.of(DistributedSuite.STORE))
                .toList();
        WriteTraffic.Result result = underTraffic(() -> {
            for (String process : processes) {
                suite.supervisor().stop(process);
            }
            TimeUnit.SECONDS.sleep(60);
            for (String process : processes.reversed()) {
                suite.supervisor().restart(process, TIMEOUT);
            }
        });

        assertNoDataLoss("no control plane and no store for a minute", result);
        assertThat(database.control().primaryNode()).isEqualTo(before);
        assertThat(result.longestWriteOutage()).isLessThan(Duration.ofSeconds(2));
    }

    private static boolean isControlService(String process) {
        return Stream.of(Services.REGION, Services.HEALTH, Services.FAILOVER).anyMatch(process::startsWith);
    }

    private interface Action {
        void run() throws Exception;
    }

    private WriteTraffic.Result underTraffic(Action action) throws Exception {
        try (WriteTraffic traffic = new WriteTraffic(database.target())) {
            traffic.start();
            TimeUnit.SECONDS.sleep(1);
            action.run();
            database.control().awaitHealthy(TIMEOUT);
            return traffic.finish();
        }
    }

    private static void assertNoDataLoss(String scenario, WriteTraffic.Result result) {
        System.out.println(scenario + ": " + result);
        assertThat(result.lost()).isEmpty();
        assertThat(result.splitBrain()).isEmpty();
        assertThat(result.warnings()).isZero();
    }

    /** Returns the process name of the replica that owns the cluster. */
    private String leaseHolderProcess() throws Exception {
        String holder = suite.lease(LEASE).holder();
        return suite.supervisor().names().stream()
                .filter(process -> process.startsWith(Services.FAILOVER))
                .filter(process ->
                        holder.contains(" " + suite.supervisor().pid(process).orElseThrow() + " "))
                .findFirst()
                .orElseThrow(
                        () -> new AssertionError("no running replica holds the lease; the last holder was " + holder));
    }
}
