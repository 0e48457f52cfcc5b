package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.holdfast.platform.postgres.InMemoryTempDirFactory;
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
            assertThat(new HoldfastCommand(first).run("status", "", 6).err()).contains("no quickstart is ready");
        }
        try (RunningQuickstart second = RunningQuickstart.start(directory.resolve("the data"), ports)) {
            assertThat(second.token()).isEqualTo(token);
            assertThat(second.control()
                            .get("/api/v1/regions/elsewhere")
                            .requiredAt("/spec/zones")
                            .path(0)
                            .asString())
                    .isEqualTo("z");
            assertThat(second.processes()).containsKeys("db-1", "db-2", "db-3", "ledger");
            runSuggestedCommands(second);
            runOtherCommands(second);
            handleAlert(second);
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
        String setup = lines.get(0) + "\n";
        assertThat(shell(setup + lines.get(1))).contains("Cluster db", "PRIMARY", "node-4");
        String watchCommand = lines.get(2);
        assertThat(watchCommand).startsWith("while sleep 0.2; do ").endsWith("; done");
        assertThat(shell(watchCommand.replace("while sleep 0.2", "for time in 1 2 3")))
                .contains("node-");

        shell(lines.get(3));
        await("the description shows that the node is unhealthy")
                .atMost(Duration.ofSeconds(20))
                .until(() -> shell(setup + lines.get(4)).matches("(?s).*\n +health: +UNHEALTHY\n.*"));
        shell(lines.get(5));
        await("the node is back in rotation")
                .atMost(Duration.ofSeconds(30))
                .until(() -> quickstart.control().isInRotation("node-1"));

        assertThat(shellWhenAccepted(setup, lines.get(6))).containsPattern("node-4.*\n(.*\n)*operation/\\S+ SUCCEEDED");

        shell(lines.get(7).replace("tail -f", "test -f"));
        assertThat(shellWhenAccepted(setup, lines.get(8))).contains("COMPLETED", "data loss: no acknowledged write");
        awaitCompleted(quickstart, "SWITCHOVER");

        shell(setup + lines.get(9));
        awaitCompleted(quickstart, "AUTOMATIC_FAILOVER");
        assertThat(shell(setup + lines.get(10))).contains("SWITCHOVER", "AUTOMATIC_FAILOVER");

        quickstart.databaseControl().awaitHealthy(Duration.ofMinutes(2));
        assertThat(shell(setup + lines.get(16))).contains("promote");
        assertThat(shell(setup + lines.get(17))).contains("promote", "SUCCEEDED", "RTO INCONCLUSIVE");
        // The target is two timelines after the backup, because of the preceding switchover and failover.
        assertThat(shell(setup + String.join("\n", lines.subList(11, 16))))
                .contains("Restored backup")
                .endsWith("1000\n");
        JsonNode restore = quickstart.control().get("/api/v1/restores").at("/items/0");
        assertThat(restore.path("state").asString()).isEqualTo("SUCCEEDED");
    }

    /** Runs the commands that start work and are not among the suggestions, and applies every example as it is. */
    private static void runOtherCommands(RunningQuickstart quickstart) throws Exception {
        HoldfastCommand holdfast = new HoldfastCommand(quickstart);
        holdfast.run("drain node-2 --wait");
        assertThat(quickstart.control().isInRotation("node-2")).isFalse();
        holdfast.run("enable node-2 --wait");
        assertThat(quickstart.control().isInRotation("node-2")).isTrue();

        quickstart.databaseControl().awaitHealthy(Duration.ofMinutes(2));
        String formerPrimary = quickstart.databaseControl().primaryNode();
        assertThat(holdfast.run("failover db --reason test --wait")).contains("COMPLETED", "replaced " + formerPrimary);
        assertThat(holdfast.run("events --cluster db --type PRIMARY_CHANGED --limit 1"))
                .contains(quickstart.databaseControl().primaryNode());

        holdfast.run("apply -f examples/region.yaml");
        assertThat(holdfast.run("evacuate remote --stages 100 --hold 0s --wait"))
                .contains("EVACUATED");
        assertThat(holdfast.run("failback remote --wait")).contains("ENDED");

        // Last, because nothing listens on the addresses in these files.
        assertThat(holdfast.run("apply -f examples -f examples/templates"))
                .contains("region/remote unchanged", "cluster/orders created", "application/shop created");
        assertThat(holdfast.run("diff -f examples -f examples/templates")).isEmpty();
        for (String kind : List.of("host", "application", "safety-rule")) {
            holdfast.assertOutputAppliesUnchanged(kind);
        }
    }

    /** Requires the example cluster {@code orders}, which has no servers. */
    private static void handleAlert(RunningQuickstart quickstart) throws Exception {
        HoldfastCommand holdfast = new HoldfastCommand(quickstart);
        holdfast.run("apply -f -", "{kind: AlertRule, id: CLUSTER_DOWN, spec: {pendingPeriod: 0s}}", 0);
        String alerts = "/api/v1/alerts?cluster=orders&rule=CLUSTER_DOWN";
        String id = await("the cluster without servers raises an alert")
                .atMost(Duration.ofMinutes(1))
                .until(
                        () -> quickstart.control().get(alerts).at("/items/0/id").asString(""),
                        found -> !found.isEmpty());
        assertThat(holdfast.run("status orders")).contains("CLUSTER_DOWN");

        holdfast.run("acknowledge " + id);
        holdfast.run("silence " + id + " --for 1h --reason test");
        String silence =
                quickstart.control().get(alerts).at("/items/0/silencedBy/0").asString();
        assertThat(holdfast.run("get alerts --cluster orders"))
                .containsPattern("CLUSTER_DOWN .* admin +" + silence + " ");
        holdfast.run("delete silence " + silence);
        assertThat(quickstart.control().get("/api/v1/silences").path("items")).isEmpty();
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

    /** Repeats a command while the API rejects it (exit code 3), as it does until the previous step has settled. */
    private static String shellWhenAccepted(String setup, String line) throws IOException, InterruptedException {
        return shell(
                setup + "until " + line + "; do [ $? = 3 ] && [ $((tries += 1)) -lt 30 ] || exit 1; sleep 1; done");
    }

    private static String shell(String line) throws IOException, InterruptedException {
        Process process = new ProcessBuilder("/bin/sh", "-c", line)
                .redirectErrorStream(true)
                .start();
        String output = assertTimeoutPreemptively(
                Duration.ofMinutes(3),
                () -> new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8),
                line);
        assertThat(process.waitFor()).as(line + " printed " + output).isZero();
        return output;
    }
}
