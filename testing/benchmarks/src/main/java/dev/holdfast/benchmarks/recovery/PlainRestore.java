package dev.holdfast.benchmarks.recovery;

import dev.holdfast.endtoend.CompactInstallation;
import dev.holdfast.endtoend.SystemCommand;
import dev.holdfast.testing.FreePort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Restores with pgBackRest and {@code pg_ctl} alone, as "Without Holdfast" in the guide to backups describes. */
final class PlainRestore {

    private static final Pattern START_OPTIONS =
            Pattern.compile("### Without Holdfast.*?pg_ctl start -D /srv/restored -o \"(.*?)\"", Pattern.DOTALL);

    /** Empty while recovery makes progress. */
    private static final String RECOVERY_END = """
            SELECT CASE WHEN pg_is_in_recovery() THEN 'paused' ELSE 'promoted' END
            WHERE CASE WHEN pg_is_in_recovery() THEN pg_get_wal_replay_pause_state() = 'paused' ELSE true END""";

    private final CompactInstallation installation;
    private final NodeHosts hosts;
    private final RepositoryFiles repository;
    private final Path binDir;
    private final Path pgbackrest;
    private final String serverOptions;

    /** @param build the source tree whose guide gives the options of the server */
    PlainRestore(
            CompactInstallation installation,
            NodeHosts hosts,
            RepositoryFiles repository,
            Path build,
            Path binDir,
            Path pgbackrest)
            throws IOException {
        this.installation = installation;
        this.hosts = hosts;
        this.repository = repository;
        this.binDir = binDir;
        this.pgbackrest = pgbackrest;
        Path guide = build.resolve("docs/guides/backups.md");
        Matcher matcher = START_OPTIONS.matcher(Files.readString(guide));
        if (!matcher.find()) {
            throw new IOException(guide + " has no pg_ctl command under \"Without Holdfast\"");
        }
        this.serverOptions = matcher.group(1).replace("\\\n", "");
    }

    /** Restores the backup, and starts to replay all WAL that leads to the timeline. */
    Server start(String label, int timeline) throws IOException {
        Server server = new Server(hosts.createScratchDirectory(), FreePort.find());
        Files.createDirectory(server.directory.resolve("tablespace"));
        server.run(
                pgbackrest,
                "restore",
                "--pg1-path=" + server.data(),
                "--set=" + label,
                "--archive-mode=off",
                "--tablespace-map-all=" + server.directory.resolve("tablespaces"),
                "--target-timeline=" + timeline);
        server.pgCtl("start", "--no-wait", "--log=" + server.log(), "-o", serverOptions + " -p " + server.port);
        return server;
    }

    /** A restored server. Closing it stops it and deletes its data, but keeps its log. */
    final class Server implements AutoCloseable {

        private final Path directory;
        private final int port;

        private Server(Path directory, int port) {
            this.directory = directory;
            this.port = port;
        }

        int port() {
            return port;
        }

        /** Returns what went wrong, or empty once the server has been promoted. */
        Optional<String> awaitEndOfRecovery() throws IOException {
            String end = Polling.eventually("recovery has ended")
                    .until(this::recoveryEnd, states -> !states.isEmpty())
                    .getFirst();
            if (end.equals("promoted")) {
                return Optional.empty();
            }
            List<String> reasons = Files.readAllLines(log()).stream()
                    .filter(
                            line -> line.matches(
                                    ".*(WARNING|FATAL|PANIC|DETAIL): (?!.*(starting up|not yet|not accepting|Hot standby mode|onsistent recovery)).*"))
                    .toList();
            return Optional.of(end + " before the end of the archive: " + reasons);
        }

        private List<String> recoveryEnd() throws IOException, SQLException {
            if (Files.readString(log()).contains("database system is shut down")) {
                return List.of("exited");
            }
            try (Connection connection = installation.connect(port, "postgres")) {
                return Workload.query(connection, RECOVERY_END);
            }
        }

        private Path data() {
            return directory.resolve("data");
        }

        private Path log() {
            return directory.resolve("postgres.log");
        }

        private void pgCtl(String... arguments) throws IOException {
            run(binDir.resolve("pg_ctl"), arguments);
        }

        /** The user namespace hides root, as which neither program runs. */
        private void run(Path program, String... arguments) throws IOException {
            List<String> command = new ArrayList<>(List.of(
                    "PGDATA=" + data(),
                    "PGBACKREST_STANZA=" + repository.stanza(),
                    "PGBACKREST_REPO1_PATH=" + repository.root(),
                    "PGBACKREST_LOCK_PATH=" + directory.resolve("lock"),
                    "PGBACKREST_LOG_LEVEL_FILE=off"));
            command.addAll(hosts.withTablespaceDirectory(directory.resolve("tablespace")));
            command.addAll(List.of("unshare", "--user", program.toString()));
            command.addAll(List.of(arguments));
            SystemCommand.run("env", command.toArray(String[]::new));
        }

        @Override
        public void close() throws IOException {
            if (Files.exists(data().resolve("postmaster.pid"))) {
                pgCtl("stop", "--mode=immediate");
            }
            SystemCommand.run("rm", "-r", data().toString());
        }
    }
}
