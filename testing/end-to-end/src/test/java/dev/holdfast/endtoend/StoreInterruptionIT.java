package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Ends sessions of the store at random, in the middle of transactions, while all reconcilers run. */
@Tag("system")
class StoreInterruptionIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final int MINIMUM_ROUNDS = 3;
    private static final int MINIMUM_INTERRUPTIONS = 300;

    private static final String END_ONE_SESSION = """
            SELECT pg_terminate_backend(pid) FROM (
                SELECT pid FROM pg_stat_activity
                WHERE datname = 'holdfast' AND xact_start IS NOT NULL AND backend_type = 'client backend'
                ORDER BY random() LIMIT 1) AS victim""";

    private static final List<String> EXISTING = List.of(
            "/api/v1/clusters/sample",
            "/api/v1/nodes/node-1",
            "/api/v1/nodes/db-1/health",
            DatabaseControl.CLUSTER + "/primary");

    private final AtomicBoolean stopped = new AtomicBoolean();
    private final AtomicInteger interruptions = new AtomicInteger();

    @Test
    void lostSessionsCauseNoAbsenceDeletionOrFalseSuccess(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        try (RunningQuickstart quickstart =
                        RunningQuickstart.startDefault(directory, RunningQuickstart.freePorts(), "--no-caches");
                ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            ControlApi control = quickstart.control();
            quickstart.databaseControl().awaitHealthy(TIMEOUT);
            long before = control.latestRevision();
            List<String> backups = backupLabels(control);
            Future<?> interrupter = executor.submit(() -> interrupt(quickstart));
            Future<List<String>> writer = executor.submit(() -> readAndDeclare(control));
            try {
                for (int round = 0; round < MINIMUM_ROUNDS || interruptions.get() < MINIMUM_INTERRUPTIONS; round++) {
                    assertThat(interrupter).isNotDone();
                    changeAdminState(control, "drain", "DRAINING");
                    changeAdminState(control, "enable", "ENABLED");
                }
                switchOver(quickstart);
            } finally {
                stopped.set(true);
            }
            interrupter.get();

            assertThat(writer.get()).isNotEmpty();
            for (String region : writer.get()) {
                assertThat(repeat(() -> control.get(region)).at("/spec/zones")).hasSize(1);
            }
            assertThat(repeat(() -> backupLabels(control))).containsAll(backups);
            assertThat(control.eventsAfter(before, ".*_DELETED|.*_WITHDRAWN|CLUSTER_BOOTSTRAPPED|OPERATION_FAILED"))
                    .isEmpty();
        }
    }

    private boolean interrupt(RunningQuickstart quickstart) throws SQLException, InterruptedException {
        try (Connection connection = quickstart.connectToStore("postgres");
                Statement statement = connection.createStatement()) {
            while (!stopped.get()) {
                try (ResultSet ended = statement.executeQuery(END_ONE_SESSION)) {
                    boolean found = ended.next();
                    interruptions.addAndGet(found ? 1 : 0);
                    TimeUnit.MILLISECONDS.sleep(found ? 100 : 2);
                }
            }
        }
        return true;
    }

    /** Returns the paths of the regions whose declaration was acknowledged. */
    private List<String> readAndDeclare(ControlApi control) throws Exception {
        List<String> declared = new ArrayList<>();
        for (int number = 0; !stopped.get(); number++) {
            for (String path : EXISTING) {
                unlessUnavailable(() -> control.get(path));
            }
            String region = "/api/v1/regions/region-" + number;
            if (number % 10 == 0) {
                unlessUnavailable(() -> control.put(region, "{\"zones\": [\"a\"]}"))
                        .ifPresent(_ -> declared.add(region));
            }
        }
        return declared;
    }

    private static void changeAdminState(ControlApi control, String action, String expected) {
        // A session that ends during its commit causes a 503 although the operation has started.
        UUID key = UUID.randomUUID();
        JsonNode operation = repeat(() -> control.post("/api/v1/nodes/node-1/" + action, "{}", key));
        String path = "/api/v1/operations/" + operation.path("id").asString();
        JsonNode ended = await().atMost(TIMEOUT)
                .until(() -> repeat(() -> control.get(path)), current -> current.hasNonNull("endedAt"));

        assertThat(ended.path("state").asString()).as("%s", ended).isEqualTo("SUCCEEDED");
        assertThat(repeat(() -> control.nodeStatus("node-1")).path("adminState").asString())
                .isEqualTo(expected);
    }

    private static void switchOver(RunningQuickstart quickstart) {
        DatabaseControl database = quickstart.databaseControl();
        String former = repeat(database::primaryNode);
        UUID key = UUID.randomUUID();
        repeat(() -> quickstart.control().post(DatabaseControl.CLUSTER + "/switchover", "{}", key));
        database.awaitPrimaryReplaced(former, TIMEOUT);
        database.awaitHealthy(TIMEOUT);
    }

    private static List<String> backupLabels(ControlApi control) throws IOException, InterruptedException {
        return control.get(DatabaseControl.CLUSTER + "/backups").path("backups").findValuesAsString("label");
    }

    private static <T> T repeat(Callable<T> call) {
        return await().atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .until(() -> unlessUnavailable(call), Optional::isPresent)
                .orElseThrow();
    }

    /** Returns empty for 503, which is the only acceptable error. */
    private static <T> Optional<T> unlessUnavailable(Callable<T> call) throws Exception {
        try {
            return Optional.of(call.call());
        } catch (IOException e) {
            assertThat(e).hasMessageContaining(" returned 503: ");
            return Optional.empty();
        }
    }
}
