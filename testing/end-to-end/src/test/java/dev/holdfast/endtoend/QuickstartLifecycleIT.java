package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.platform.postgres.InMemoryTempDirFactory;
import dev.holdfast.quickstart.port.Ports;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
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
            // Version 0.1.0 declared two zones. The database of the next start needs the third.
            first.control().patch("/api/v1/nodes/node-3", "{\"zone\": \"a\"}");
            first.control().put("/api/v1/regions/local", "{\"zones\": [\"a\", \"b\"]}");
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
            runOperations(second);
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
        List<String> commands = quickstart.suggestedCommands();
        Shell shell = new Shell(Map.of());
        assertThat(commands).hasSize(3);
        assertThat(shell.run(commands.get(0))).contains("Cluster db", "PRIMARY", "node-4");
        assertThat(shell.run(commands.get(1))).doesNotContain("CRITICAL");
        assertThat(shell.run(commands.get(2))).endsWith("Nothing was lost.");
        awaitCompleted(quickstart, "AUTOMATIC_FAILOVER");
    }

    /** Requires the failover of the demo. */
    private static void runOperations(RunningQuickstart quickstart) throws Exception {
        assertThat(runWhenAccepted(quickstart, "restart sample --wait"))
                .containsPattern("node-4.*\n(.*\n)*operation/\\S+ SUCCEEDED");
        assertThat(runWhenAccepted(quickstart, "switchover db --wait")).contains("COMPLETED", "data loss: None");
        awaitCompleted(quickstart, "SWITCHOVER");

        HoldfastCommand holdfast = new HoldfastCommand(quickstart);
        assertThat(holdfast.run("describe node node-1")).containsPattern("\n +health: +HEALTHY\n");
        assertThat(holdfast.run("get failovers")).contains("SWITCHOVER", "AUTOMATIC_FAILOVER");
        quickstart.databaseControl().awaitHealthy(Duration.ofMinutes(2));
        assertThat(holdfast.run("runbook replace-primary")).contains("promote");
        assertThat(runWhenAccepted(quickstart, "drill replace-primary --wait"))
                .contains("promote", "SUCCEEDED", "RTO INCONCLUSIVE");
        // The target is two timelines after the backup, because of the preceding failover and switchover.
        assertThat(runWhenAccepted(quickstart, "restore db --confirm db --wait"))
                .contains("Restored backup");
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
                            && latest.path("dataLossSummary").asString().equals("None");
                });
    }

    /** Repeats a command while the API rejects it (exit code 3), as it does until the previous step has settled. */
    private static String runWhenAccepted(RunningQuickstart quickstart, String arguments) throws Exception {
        return new Shell(quickstart.control().commandEnvironment(), Duration.ofMinutes(3))
                .run("until ./holdfast " + arguments
                        + " 2>&1; do [ $? = 3 ] && [ $((tries += 1)) -lt 30 ] || exit 1; sleep 1; done");
    }
}
