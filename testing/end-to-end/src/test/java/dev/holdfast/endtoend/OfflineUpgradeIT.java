package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.awaitility.Awaitility.await;

import dev.holdfast.quickstart.database.DatabaseNodes;
import dev.holdfast.testing.OptionalTools;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Follows the offline procedure of the upgrade guide, with data that logical replication cannot carry. */
@Tag("system")
class OfflineUpgradeIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final String CONTENT =
            "SELECT (SELECT count(*) FROM public.cache) || encode(lo_get(4711), 'escape')";

    @Test
    void upgradesAndKeepsTheOldData(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        Path oldBin = OptionalTools.postgresBinDir(15);
        Path newBin = OptionalTools.postgresBinDir(18);
        try (CompactInstallation installation = new CompactInstallation(directory.resolve("installation"))) {
            installation.start(oldBin, Path.of("pgbackrest"), Map.of());
            installation.database().awaitHealthy(TIMEOUT);
            try (Connection connection = installation.connect()) {
                BlueGreen.run(
                        connection,
                        "CREATE UNLOGGED TABLE public.cache AS SELECT 1; SELECT lo_from_bytea(4711, 'large')");
            }
            String primary = installation.database().primaryNode();
            installation.control().post(DatabaseControl.CLUSTER + "/failover/pause", "{\"reason\": \"upgrade\"}");
            installation.stop(DatabaseNodes.names().stream()
                    .filter(node -> !node.equals(primary))
                    .toList());
            installation.stop(List.of(primary));

            Map<String, String> variables = new HashMap<>(Map.of(
                    "OLD_BIN",
                    oldBin.toString(),
                    "NEW_BIN",
                    newBin.toString(),
                    "OLD_DATA",
                    installation.node(primary).data().toString(),
                    "NEW_DATA",
                    installation.node("db18-2").data().toString(),
                    "PGPASSWORD",
                    installation.superuserPassword(),
                    "ADDRESSES",
                    "127.0.0.1"));
            runGuide(directory, 1, variables);

            installation.restart(DatabaseNodes.names());
            awaitContent(installation, "15.");

            installation.control().deleteConfirmed(DatabaseControl.CLUSTER);
            List<Integer> ports = installation.addCluster(
                    "db18",
                    List.of("db18-1", "db18-2"),
                    Optional.of(newBin),
                    Map.of("listeners", Map.of("readWrite", installation.readWritePort())));
            variables.put("PORT", ports.getLast().toString());
            runGuide(directory, 2, variables);
            awaitContent(installation, "18.");
        }
    }

    private static void awaitContent(CompactInstallation installation, String version) {
        await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> {
            try (Connection connection = installation.connect()) {
                assertThat(BlueGreen.run(connection, "SHOW server_version")).startsWith(version);
                assertThat(BlueGreen.run(connection, "SELECT bool_or(sync_state = 'quorum') FROM pg_stat_replication"))
                        .isEqualTo("t");
                assertThat(BlueGreen.run(connection, "CREATE TABLE IF NOT EXISTS public.later (); " + CONTENT))
                        .isEqualTo("1large");
            }
        });
    }

    /** Runs the first or second script of the procedure. */
    private static void runGuide(Path directory, int number, Map<String, String> variables) throws Exception {
        String guide = Files.readString(RunningQuickstart.home().resolve("docs/guides/major-upgrades.md"));
        String script = guide.substring(guide.indexOf("## Upgrade offline")).split("```sh\n", -1)[number];
        Path output = directory.resolve("pg_upgrade.log");
        List<String> command = new ArrayList<>(
                "root".equals(System.getProperty("user.name")) ? List.of("unshare", "--user", "--") : List.of());
        command.addAll(List.of("bash", "-euc", script.substring(0, script.indexOf("```"))));
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().putAll(variables);
        assertThat(builder.start().waitFor())
                .as(() -> contentOf(output.toFile()))
                .isZero();
    }
}
