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

/** The PostgreSQL cluster on networks of its own: cut off, and with the control plane dying while it acts, or gone. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith({NetworkNamespaceCondition.class, SharedSpreadSuite.class})
class DatabaseInstallationIT {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    /** From the death of a controller until another replica holds its lease, which lasts 2 s. */
    private static final Duration TAKEOVER_LIMIT = Duration.ofSeconds(3);

    /**
     * From the death of a controller until a write is verified. The work after the takeover is CPU-bound, because the successor has just
     * started: it took up to 2.7 s on two busy cores. The limit detects a successor that waits for a timeout.
     */
    private static final Duration VERIFICATION_LIMIT = Duration.ofSeconds(7);

    private static final String LEASE = "primary-db";

    private final SpreadSuite suite;
    private SpreadDatabase database;

    DatabaseInstallationIT(SpreadSuite suite) {
        this.suite = suite;
    }

    @BeforeAll
    void startDatabase() throws Exception {
        database = SpreadDatabase.start(suite);
    }

    @AfterAll
    void stopDatabase() throws IOException {
        database.close();
    }

    @BeforeEach
    void beWhole() throws Exception {
        database.control().awaitWhole(LIMIT);
    }

    @Test
    void aPrimaryThatIsCutOffIsReplacedAndHarmlessWhenItReturns() throws Exception {
        database.control().acknowledgeFailovers();
        String former = database.control().primaryNode();
        LedgerTraffic.Result result = underTraffic(() -> {
            database.network(former).cut();
            try {
                database.control().awaitReplaced(former, LIMIT);
                TimeUnit.SECONDS.sleep(15); // Longer than isolationTimeout: it has stopped itself by then.
            } finally {
                database.network(former).join();
            }
        });

        report("cut off", result);
        assertThat(database.control().newestReport().path("loss").asString()).isEqualTo("no acknowledged write");
    }

    @ParameterizedTest
    @ValueSource(strings = {"PROMOTING", "REPOINTING", "VERIFYING", "RECOVERING"})
    void aFailoverWhoseControllerIsKilledBeforeAPhaseIsEndedByAnother(String phase) throws Exception {
        String holder = holder();
        String leaseHolder = suite.lease(LEASE).holder();
        AtomicReference<Instant> takenOverAt = new AtomicReference<>(Instant.MAX);
        Events kill = () -> {
            suite.kill(holder);
            // A restart would take CPU time from the successor.
            suite.supervisor().stop(holder);
        };
        Events awaitTakeover = () -> {
            await("another replica holds the lease")
                    .atMost(LIMIT)
                    .pollInterval(Duration.ofMillis(100))
                    .until(() -> !suite.lease(LEASE).holder().equals(leaseHolder));
            takenOverAt.set(Instant.now());
        };
        try {
            Timing timing = strike(phase, holder, kill, awaitTakeover);
            Duration takeover = Duration.between(timing.killedAt(), takenOverAt.get());
            System.out.println("lease taken over after " + takeover.toMillis() + " ms");
            assertThat(takeover).as("time to take over the lease").isLessThanOrEqualTo(TAKEOVER_LIMIT);
            assertThat(timing.untilVerified()).as("time to a verified write").isLessThanOrEqualTo(VERIFICATION_LIMIT);
        } finally {
            suite.supervisor().restart(holder, LIMIT);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"PROMOTING", "REPOINTING", "VERIFYING", "RECOVERING"})
    void aFailoverIsEndedWhenTheStoreIsRestartedBeforeAPhase(String phase) throws Exception {
        // The supervisor restarts the store.
        strike(phase, SpreadSuite.STORE, () -> suite.kill(SpreadSuite.STORE), () -> {});
    }

    private record Timing(Instant killedAt, Duration untilVerified) {}

    /**
     * Crashes the primary, and kills a process just when the failover is about to begin the phase.
     *
     * @param afterKill runs when the failover is no longer held
     */
    private Timing strike(String phase, String process, Events kill, Events afterKill) throws Exception {
        database.control().acknowledgeFailovers();
        String former = database.control().primaryNode();
        AtomicReference<Instant> killedAt = new AtomicReference<>(Instant.MAX);
        LedgerTraffic.Result result = underTraffic(() -> {
            try {
                try (HeldFailover failover = HeldFailover.before(phase, suite.store())) {
                    database.node(former).crash();
                    await("the failover is about to be " + phase)
                            .atMost(LIMIT)
                            .pollDelay(Duration.ZERO)
                            .pollInterval(Duration.ofMillis(10))
                            .until(failover::isThere);
                    killedAt.set(Instant.now());
                    kill.happen();
                }
                afterKill.happen();
                awaitAcknowledged();
            } finally {
                database.repair(former);
            }
        });
        JsonNode report = database.control().newestReport();
        Duration took = Duration.between(killedAt.get(), verifiedAt(report));
        report(
                process + " killed before " + phase + ", a write made and read back after " + took.toMillis() + " ms",
                result);
        assertThat(report.path("state").asString()).isEqualTo("COMPLETED");
        return new Timing(killedAt.get(), took);
    }

    /** Doesn't ask often: the services have better to do then. */
    private void awaitAcknowledged() {
        await("writes are acknowledged again")
                .atMost(LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> List.of("RECOVERING", "STEADY")
                        .contains(database.control().primary().path("phase").asString()));
    }

    /** By the store's clock, which is this machine's. */
    private static Instant verifiedAt(JsonNode report) {
        for (JsonNode phase : report.path("phases")) {
            if (phase.path("name").asString().equals("recover")) {
                return Instant.parse(phase.path("began").asString());
            }
        }
        throw new AssertionError("no write was made and read back: " + report);
    }

    @Test
    void writesGoOnForAMinuteWithoutControlPlaneAndStore() throws Exception {
        String before = database.control().primaryNode();
        List<String> processes = Stream.concat(
                        suite.supervisor().names().stream().filter(DatabaseInstallationIT::isControl),
                        Stream.of(SpreadSuite.STORE))
                .toList();
        LedgerTraffic.Result result = underTraffic(() -> {
            for (String process : processes) {
                suite.supervisor().stop(process);
            }
            TimeUnit.SECONDS.sleep(60);
            for (String process : processes.reversed()) {
                suite.supervisor().restart(process, LIMIT);
            }
        });

        report("no control plane and no store for a minute", result);
        assertThat(database.control().primaryNode()).isEqualTo(before);
        assertThat(result.longestSilence()).isLessThan(Duration.ofSeconds(2));
    }

    private static boolean isControl(String process) {
        return Stream.of(Services.REGION, Services.HEALTH, Services.FAILOVER).anyMatch(process::startsWith);
    }

    private interface Events {
        void happen() throws Exception;
    }

    private LedgerTraffic.Result underTraffic(Events events) throws Exception {
        try (LedgerTraffic traffic = new LedgerTraffic(database.target())) {
            traffic.start();
            TimeUnit.SECONDS.sleep(1);
            events.happen();
            database.control().awaitWhole(LIMIT);
            return traffic.finish();
        }
    }

    private static void report(String what, LedgerTraffic.Result result) {
        System.out.println(what + ": " + result);
        assertThat(result.lost()).isEmpty();
        assertThat(result.splitBrain()).isEmpty();
        assertThat(result.warned()).isZero();
    }

    /** The process of the replica that keeps the cluster. */
    private String holder() throws Exception {
        String holder = suite.lease(LEASE).holder();
        return suite.supervisor().names().stream()
                .filter(process -> process.startsWith(Services.FAILOVER))
                .filter(process ->
                        holder.contains(" " + suite.supervisor().pid(process).orElseThrow() + " "))
                .findFirst()
                .orElseThrow(() -> new AssertionError("nobody holds the lease; the last was " + holder));
    }
}
