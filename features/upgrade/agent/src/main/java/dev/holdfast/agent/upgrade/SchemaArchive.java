package dev.holdfast.agent.upgrade;

import dev.holdfast.agent.disk.DurableFile;
import dev.holdfast.agent.disk.FileTree;
import dev.holdfast.agent.postgres.EngineSettings;
import dev.holdfast.agent.postgres.PostgresBinaries;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.AdminSession;
import dev.holdfast.agent.postgres.process.PostgresClient;
import dev.holdfast.model.network.Endpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Runs the target's {@code pg_dump} and {@code pg_restore} for one database, in a temporary directory. */
final class SchemaArchive implements AutoCloseable {

    /** Building the indexes of a large database can take days. A task that hangs is ended by the next one. */
    private static final Duration TIMEOUT = Duration.ofDays(30);

    private static final String SOURCE_FILE = "source";

    private final TaskContext task;
    private final PostgresBinaries binaries;
    private final String database;
    private final Path directory;

    SchemaArchive(TaskContext task, PostgresBinaries binaries, String database) throws IOException, PostgresException {
        this.task = task;
        this.binaries = binaries;
        this.database = database;
        Path data = task.server().settings().data();
        this.directory = data.resolveSibling(data.getFileName() + ".upgrade");
        FileTree.delete(directory);
        binaries.createDirectory(directory);
    }

    TableOfContents dumpSource() throws SQLException, PostgresException, InterruptedException {
        return dump(SOURCE_FILE, task.peerConninfo(database), environment(task.password(), task.peer(database)));
    }

    TableOfContents dumpTarget() throws SQLException, PostgresException, InterruptedException {
        return dump("target", localConninfo(), localEnvironment());
    }

    private TableOfContents dump(String name, String conninfo, Map<String, String> environment)
            throws PostgresException, InterruptedException {
        String file = directory.resolve(name).toString();
        binaries.run(
                "pg_dump",
                List.of(
                        "--schema-only",
                        "--format=custom",
                        // The source prints expressions, and does not know the key words of later versions.
                        "--quote-all-identifiers",
                        "--no-subscriptions",
                        "--exclude-schema=holdfast_agent",
                        "--no-sync",
                        "--file=" + file,
                        "--dbname=" + conninfo),
                environment,
                TIMEOUT);
        return TableOfContents.parse(
                binaries.run("pg_restore", List.of("--list", "--verbose", file), Map.of(), TIMEOUT));
    }

    /**
     * Creates these entries of {@link #dumpSource} on the target, each in its own transaction. One transaction for the
     * whole schema would exhaust the lock table, also on the standbys.
     *
     * @throws PostgresException with the error of {@code pg_restore}; earlier entries remain
     */
    void restore(List<TableOfContents.Entry> entries, int jobs)
            throws SQLException, PostgresException, InterruptedException, IOException {
        Path list = directory.resolve("list");
        DurableFile.write(list, entries.stream().map(entry -> entry.id() + "\n").collect(Collectors.joining()));
        try {
            binaries.run(
                    "pg_restore",
                    List.of(
                            "--exit-on-error",
                            "--use-list=" + list,
                            "--jobs=" + jobs,
                            "--dbname=" + localConninfo(),
                            directory.resolve(SOURCE_FILE).toString()),
                    localEnvironment(),
                    TIMEOUT);
        } catch (PostgresException e) {
            throw new PostgresException(
                    "Cannot create the schema of database " + database + ": "
                            + String.valueOf(e.getMessage()).replaceFirst("(?s)^\\[.*?] failed: ", ""),
                    e);
        }
    }

    private String localConninfo() {
        EngineSettings settings = task.server().settings();
        return TaskContext.conninfo(
                new Endpoint("127.0.0.1", settings.network().port()),
                settings.credentials().username(),
                database);
    }

    private Map<String, String> localEnvironment() throws SQLException {
        return environment(task.server().settings().credentials().password(), task.local(database));
    }

    private static Map<String, String> environment(String password, AdminSession server) throws SQLException {
        return Map.of(
                "PGPASSWORD",
                password,
                "PGAPPNAME",
                PostgresClient.APPLICATION_NAME,
                "PGOPTIONS",
                PostgresClient.sessionOptions(Catalog.majorVersion(server))
                        + " -c role=none -c session_replication_role=replica -c synchronous_commit=off"
                        + " -c client_connection_check_interval=1s -c jit=off");
    }

    @Override
    public void close() throws IOException {
        FileTree.delete(directory);
    }
}
