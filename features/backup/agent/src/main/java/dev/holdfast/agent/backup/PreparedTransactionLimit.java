package dev.holdfast.agent.backup;

import dev.holdfast.agent.disk.DurableFile;
import dev.holdfast.agent.disk.FileTree;
import dev.holdfast.agent.postgres.EngineSettings;
import dev.holdfast.agent.postgres.PostgresBinaries;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.config.ManagedSettings;
import dev.holdfast.agent.postgres.process.LocalServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Checks before a cutover that this node's server has room for the prepared transactions of a restored copy. PostgreSQL
 * does not start otherwise. The limit is not raised here, because the next parameter rollout would lower it again.
 */
record PreparedTransactionLimit(LocalServer local, PostgresBinaries binaries) {

    private static final String SETTING = "max_prepared_transactions";

    /**
     * Checks a copy that was shut down cleanly.
     *
     * @param declared the cluster's server parameters
     * @throws PostgresException if the limit is too low, or the configuration cannot be evaluated
     */
    void require(IsolatedServer copy, Map<String, String> declared)
            throws IOException, PostgresException, InterruptedException {
        int prepared = FileTree.list(copy.data().resolve("pg_twophase")).size();
        if (prepared == 0) {
            return;
        }
        int limit = evaluate(copy, declared);
        if (limit < prepared) {
            throw new PostgresException(
                    "The restored data has %d prepared transactions, but %s is %d. Declare at least %1$d in the cluster's parameters, and repeat the restore"
                            .formatted(prepared, SETTING, limit));
        }
    }

    /** A node that has a database keeps its configuration files, and an empty one takes those of the copy. */
    private int evaluate(IsolatedServer copy, Map<String, String> declared)
            throws IOException, PostgresException, InterruptedException {
        EngineSettings settings = local.settings();
        Path data = settings.data();
        if (!local.dataDirectory().mayExist()) {
            data = copy.data();
            // The file has the source's declared parameters, which this node replaces before it starts the server.
            Path managed = data.resolve(ManagedSettings.FILE);
            if (Files.exists(managed)) {
                String others = Files.readString(managed).replaceAll("(?m)^" + SETTING + "\\b.*\n", "");
                DurableFile.replaceContent(managed, others.getBytes(StandardCharsets.UTF_8));
            }
        }
        Path main = settings.configuration().orElse(data).resolve("postgresql.conf");
        String value = declared.getOrDefault(SETTING, settings.parameters().get(SETTING));
        Path file = copy.directory().resolve("limit.conf");
        DurableFile.write(
                file,
                "include_if_exists " + ManagedSettings.quote(main.toString()) + "\n"
                        + (value == null ? "" : SETTING + " = " + ManagedSettings.quote(value) + "\n"));
        List<String> arguments = List.of(
                "-C", SETTING, "-D", data.toString(), "-c", "config_file=" + file, "-c", "log_min_messages=fatal");
        String output = binaries.run(
                "postgres", arguments, Map.of(), settings.timeouts().start());
        // Log messages precede the value.
        return Integer.parseInt(output.strip().lines().toList().getLast());
    }
}
