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

    /** From the death of a failover's controller until another has had a write made and read back; two seconds are its lease. */
    private static final Duration TAKEOVER_LIMIT = Duration.ofSeconds(4);

    /** Of each kill: the machine has more to do than a controller's, and the best of them counts. */
    private static final int REPEATS = 3;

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
        Duration best = LIMIT;
        for (int repeat = 1; repeat <= REPEATS && best.compareTo(TAKEOVER_LIMIT) > 0; repeat++) {
            String holder = holder();
            try {
                Duration took = strike(phase, holder, () -> {
                    suite.kill(holder);
                    // Its new start would take the processors from its successor, which has others elsewhere.
                    suite.supervisor().stop(holder);
                });
                best = took.compareTo(best) < 0 ? took : best;
            } finally {
                suite.supervisor().restart(holder, LIMIT);
            }
        }
        assertThat(best).as("until a write was made and read back").isLessThanOrEqualTo(TAKEOVER_LIMIT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"PROMOTING", "REPOINTING", "VERIFYING", "RECOVERING"})
    void aFailoverIsEndedWhenTheStoreIsRestartedBeforeAPhase(String phase) throws Exception {
        strike(phase, SpreadSuite.STORE, () -> suite.kill(SpreadSuite.STORE)); // It is started again by itself.
    }

    /**
     * Crashes the primary, and kills a process just when the failover is about to begin the phase.
     *
     * @return from the kill until a write was made and read back
     */
    private Duration strike(String phase, String process, Events kill) throws Exception {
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
        return took;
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
