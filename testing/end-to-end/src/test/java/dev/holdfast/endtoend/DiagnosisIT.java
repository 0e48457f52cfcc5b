package dev.holdfast.endtoend;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.platform.postgres.InMemoryTempDirFactory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * Injects one fault at a time, and expects {@code holdfast doctor} to name its cause and its remedy, and the
 * console's overview to show the same within 30 s. The output is printed, so that a person can judge it too.
 */
@Tag("system")
@ExtendWith({ChromiumCondition.class, ConsoleTab.Extension.class})
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DiagnosisIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration CONSOLE_DELAY = Duration.ofSeconds(30);

    @AutoClose
    private RunningQuickstart quickstart;

    private ConsoleTab tab;
    private ControlApi control;
    private DatabaseControl database;
    private String primary;
    private List<String> standbys;

    @BeforeAll
    void start(@TempDir(factory = InMemoryTempDirFactory.class) Path directory) throws Exception {
        quickstart = RunningQuickstart.startDefault(
                directory,
                RunningQuickstart.freePorts(),
                Map.of(
                        "HOLDFAST_ALERTS_RECEIVERS_CHAT_TYPE", "slack",
                        "HOLDFAST_ALERTS_RECEIVERS_CHAT_MINSEVERITY", "critical",
                        "HOLDFAST_ALERTS_RECEIVERS_CHAT_URL", "http://127.0.0.1:1/hook"),
                "--no-caches");
        control = quickstart.control();
        database = quickstart.databaseControl();
    }

    @BeforeEach
    void awaitHealthy(ConsoleTab newTab) throws Exception {
        tab = newTab;
        tab.signIn(quickstart.console(), quickstart.token());
        database.awaitHealthy(TIMEOUT);
        database.acknowledgeFailovers();
        primary = database.primaryNode();
        standbys = Stream.of("db-1", "db-2", "db-3")
                .filter(node -> !node.equals(primary))
                .toList();
    }

    @Test
    void frozenAgentsThatBlockAFailover() throws Throwable {
        List<String> all = List.of(primary, standbys.get(0), standbys.get(1));
        try {
            for (String node : all) {
                quickstart.freeze(node);
            }
            quickstart.databaseNode(primary).killPostmaster();
            quickstart.databaseNode(standbys.get(0)).killPostmaster();

            assertThat(awaitDiagnosis(
                            "is blocked", standbys.get(1) + " has an unreachable agent", "resume the node-agent"))
                    .doesNotContain("allowDataLoss");
        } finally {
            for (String node : all) {
                quickstart.thaw(node);
            }
        }
    }

    @Test
    void frozenAgentOfAServerThatRuns() throws Throwable {
        String node = standbys.getFirst();
        diagnose(
                () -> quickstart.freeze(node),
                () -> quickstart.thaw(node),
                node + " has an unreachable agent",
                "passes its health checks");
    }

    @Test
    void frozenPostmaster() throws Throwable {
        long pid = quickstart.databaseNode(standbys.getFirst()).postmasterPid().orElseThrow();
        diagnose(
                () -> RunningQuickstart.signal("STOP", pid),
                () -> RunningQuickstart.signal("CONT", pid),
                "does not respond to its agent",
                "is UNHEALTHY");
    }

    @Test
    void stoppedHttpNode() throws Throwable {
        diagnose(
                () -> quickstart.stopProcess("node-1"),
                () -> startHttpNode("node-1"),
                "node-1 at 127.0.0.1",
                "connection refused");
    }

    @Test
    void frozenHttpNode() throws Throwable {
        diagnose(
                () -> quickstart.freeze("node-2"),
                () -> {
                    quickstart.thaw("node-2");
                    awaitRotation("node-2");
                },
                "node-2 at 127.0.0.1",
                "no response within");
    }

    @Test
    void checkThatExpectsAnotherStatus() throws Throwable {
        diagnose(
                () -> control.patch("/api/v1/clusters/sample", "{\"check\": {\"expectedStatus\": \"204\"}}"),
                () -> {
                    control.patch("/api/v1/clusters/sample", "{\"check\": {\"expectedStatus\": null}}");
                    List.of("node-1", "node-2", "node-3").forEach(this::awaitRotation);
                },
                "no healthy node",
                "200");
    }

    @Test
    void pausedFailover() throws Throwable {
        diagnose(
                () -> control.post(
                        DatabaseControl.CLUSTER + "/failover/pause", "{\"reason\": \"Network maintenance\"}"),
                () -> control.post(DatabaseControl.CLUSTER + "/failover/resume"),
                "paused by",
                "Network maintenance");
    }

    @Test
    void rejectedParameter() throws Throwable {
        diagnose(
                () -> control.patch(DatabaseControl.CLUSTER, "{\"parameters\": {\"work_mem\": \"16mb\"}}"),
                () -> control.patch(DatabaseControl.CLUSTER, "{\"parameters\": {\"work_mem\": null}}"),
                "rejected the parameters",
                "work_mem");
    }

    @Test
    void routeWithoutNodesAndAReceiverThatFails() throws Throwable {
        control.put("/api/v1/alert-rules/CLUSTER_DOWN", "{\"pendingPeriod\": \"0s\"}");
        diagnose(
                () -> control.put("/api/v1/clusters/blog", "{\"routes\": [{\"host\": \"blog.example\"}]}"),
                () -> control.deleteConfirmed("/api/v1/clusters/blog"),
                "blog cannot serve requests; it has no nodes",
                "Receiver chat does not accept");
        assertThat(new HoldfastCommand(quickstart).run("get receivers")).contains("FAILING");
        assertThat(new HoldfastCommand(quickstart)
                        .run("test-receiver chat", "", 7)
                        .err())
                .contains("receiver chat failed");
    }

    @Test
    void frozenStore() throws Throwable {
        DatabaseNode store = new DatabaseNode(Optional::empty, Path.of(storeDirectory()));
        diagnose(
                store::freeze,
                () -> {
                    store.thaw();
                    await().atMost(TIMEOUT)
                            .ignoreExceptions()
                            .until(() -> control.get("/api/v1/status")
                                    .path("storeReachable")
                                    .asBoolean());
                },
                "nothing fails over");
    }

    @Test
    void supportBundleHasNoSecret(@TempDir Path directory) throws Exception {
        Path bundle = directory.resolve("bundle.zip");
        doctor("--bundle " + bundle);

        StringBuilder contents = new StringBuilder();
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(bundle))) {
            while (zip.getNextEntry() != null) {
                contents.append(new String(zip.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        assertThat(contents)
                .contains("CLUSTER_DECLARED", "***")
                .doesNotContain(
                        quickstart.token(),
                        quickstart.secret("restart-hook"),
                        quickstart.database().password());
    }

    private String storeDirectory() throws SQLException {
        try (Connection connection = quickstart.connectToStore("postgres");
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SHOW data_directory")) {
            row.next();
            return row.getString(1);
        }
    }

    private void startHttpNode(String node) throws Exception {
        quickstart.startProcess(node);
        awaitRotation(node);
    }

    private void awaitRotation(String node) {
        await().atMost(TIMEOUT).until(() -> control.isInRotation(node));
    }

    private void diagnose(Executable fault, Executable repair, String... expected) throws Throwable {
        fault.execute();
        try {
            awaitDiagnosis(expected);
        } finally {
            repair.execute();
        }
    }

    private String awaitDiagnosis(String... expected) {
        String output = await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofSeconds(3))
                .until(() -> doctor(""), text -> Stream.of(expected).allMatch(text::contains));
        System.out.println("=== holdfast doctor\n" + output + "=== end");
        await().atMost(CONSOLE_DELAY)
                .pollInSameThread()
                .untilAsserted(
                        () -> assertThat(tab.card("Risks").allTextContents().toString())
                                .contains(expected));
        return output;
    }

    private String doctor(String options) throws IOException, InterruptedException {
        return new Shell(control.commandEnvironment())
                .attempt("./holdfast doctor " + options)
                .output();
    }
}
