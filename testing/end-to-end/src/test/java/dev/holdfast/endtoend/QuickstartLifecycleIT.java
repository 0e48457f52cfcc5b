package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.holdfast.platform.store.postgres.InMemoryTempDirFactory;
import dev.holdfast.quickstart.port.Ports;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

@Tag("system")
class QuickstartLifecycleIT {

    @Test
    void stopsAllProcessesAndRetainsDataAcrossRestart(@TempDir(factory = InMemoryTempDirFactory.class) Path directory)
            throws Exception {
        Ports ports = RunningQuickstart.freePorts();
        String token;
        try (RunningQuickstart first = RunningQuickstart.start(directory.resolve("the data"), ports, "--no-database")) {
            token = first.token();
            assertThat(first.processes())
                    .containsOnlyKeys(
                            "postgres",
                            "region-service",
                            "health-service-1",
                            "health-service-2",
                            "health-service-3",
                            "failover-service",
                            "gateway-service",
                            "node-1",
                            "node-2",
                            "node-3",
                            "node-4");
            first.control().put("/api/v1/regions/elsewhere", "{\"zones\": [\"z\"]}");
            List<ProcessHandle> running = first.launcher().descendants().toList();
            assertThat(running)
                    .extracting(ProcessHandle::pid)
                    .containsAll(first.processes().values());
            // A frozen process cannot handle the termination signal.
            first.freeze("node-4");
            RunningQuickstart.signal("INT", first.launcher().pid()); // Same as Ctrl-C.
            assertThat(first.launcher().waitFor(1, TimeUnit.MINUTES)).isTrue();
            assertThat(first.launcher().exitValue()).isZero();
            assertThat(running).noneMatch(ProcessHandle::isAlive);
            assertThat(first.processes()).isEmpty();
        }
        try (RunningQuickstart second = RunningQuickstart.start(directory.resolve("the data"), ports)) {
            assertThat(second.token()).isEqualTo(token);
            assertThat(second.control()
                            .get("/api/v1/regions/elsewhere")
                            .path("zones")
                            .path(0)
                            .asString())
                    .isEqualTo("z");
            assertThat(second.processes()).containsKeys("db-1", "db-2", "db-3", "ledger");
            runSuggestedCommands(second);
            List<ProcessHandle> running = second.launcher().descendants().toList();
            second.launcher().destroyForcibly().waitFor();
            await("all processes exit after the launcher is killed")
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> running.stream().noneMatch(ProcessHandle::isAlive));
        }
    }

    /** Runs the commands that the quickstart prints for users to paste into a terminal. */
    private static void runSuggestedCommands(RunningQuickstart quickstart) throws Exception {
        List<String> lines = quickstart.suggestedCommands();
        assertThat(lines).hasSize(18);
        String watchCommand = lines.get(0);
        assertThat(watchCommand).startsWith("while sleep 0.2; do ").endsWith("; done");
        assertThat(shell(watchCommand.replace("while sleep 0.2", "for time in 1 2 3")))
                .contains("node-");

        shell(lines.get(1));
        await("the response shows that the node is unhealthy")
                .atMost(Duration.ofSeconds(20))
                .until(() -> shell(lines.get(2)).contains("UNHEALTHY"));
        shell(lines.get(3));
        await("the node is back in rotation")
                .atMost(Duration.ofSeconds(30))
                .until(() -> quickstart.control().isInRotation("node-1"));

        await("the rolling restart starts")
                .atMost(Duration.ofSeconds(20))
                .until(() -> shell(lines.get(4)).contains("ROLLING_RESTART"));
        await("all four nodes are restarted")
                .atMost(Duration.ofMinutes(2))
                .until(() -> shell(lines.get(5)).contains("SUCCEEDED"));

        shell(lines.get(6).replace("tail -f", "test -f"));
        await("the switchover starts")
                .atMost(Duration.ofSeconds(30))
                .until(() -> shell(lines.get(7)).contains("SWITCHOVER"));
        awaitCompleted(quickstart, "SWITCHOVER");
        assertThat(shell(lines.get(9))).contains("SWITCHOVER");

        shell(lines.get(8));
        awaitCompleted(quickstart, "AUTOMATIC_FAILOVER");

        assertThat(shell(lines.get(16))).contains("promote");
        assertThat(shell(lines.get(17))).contains("promote", "READY");
        // The target is two timelines after the backup, because of the preceding switchover and failover.
        assertThat(assertTimeoutPreemptively(
                        Duration.ofMinutes(3), () -> shell(String.join("\n", lines.subList(10, 16)))))
                .contains("Restored backup")
                .endsWith("1000\n");
        JsonNode restore = quickstart.control().get("/api/v1/restores").at("/items/0");
        assertThat(restore.path("state").asString()).isEqualTo("SUCCEEDED");
    }

    /** Checks only the latest report, because the list may contain earlier ones. */
    private static void awaitCompleted(RunningQuickstart quickstart, String kind) {
        await("the latest report is a completed " + kind)
                .atMost(Duration.ofMinutes(1))
                .until(() -> {
                    JsonNode latest = quickstart
                            .control()
                            .get("/api/v1/failovers?limit=1")
                            .path("items")
                            .path(0);
                    return latest.path("kind").asString().equals(kind)
                            && latest.path("state").asString().equals("COMPLETED")
                            && latest.path("dataLossSummary").asString().equals("no acknowledged write");
                });
    }

    private static String shell(String line) throws IOException, InterruptedException {
        Process process = new ProcessBuilder("/bin/sh", "-c", line)
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(line + " printed " + output).isZero();
        return output;
    }
}
