package dev.holdfast.agent.backup;

import dev.holdfast.agent.disk.DurableFile;
import dev.holdfast.agent.disk.FileTree;
import dev.holdfast.agent.postgres.ControlFile;
import dev.holdfast.agent.postgres.EngineSettings;
import dev.holdfast.agent.postgres.InternalRole;
import dev.holdfast.agent.postgres.Poller;
import dev.holdfast.agent.postgres.PostgresBinaries;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.ReplicationTls;
import dev.holdfast.agent.postgres.config.DataDirectory;
import dev.holdfast.agent.postgres.config.ManagedSettings;
import dev.holdfast.agent.postgres.process.PidFile;
import dev.holdfast.agent.postgres.process.PostgresClient;
import dev.holdfast.agent.postgres.process.PostgresProcesses;
import dev.holdfast.agent.postgres.process.Postmaster;
import dev.holdfast.agent.postgres.process.ServerLog;
import dev.holdfast.model.network.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * A temporary server on a restored copy of the data. It ignores the copy's own configuration, and cannot archive WAL,
 * replicate, or run background workers such as subscriptions and job schedulers. Not thread-safe.
 */
public final class IsolatedServer implements AutoCloseable {

    private static final int LOG_LINES = 8;
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);

    private static final String ISOLATION = """
            listen_addresses = '127.0.0.1'
            unix_socket_directories = ''
            archive_command = ''
            hot_standby = off
            max_wal_senders = 0
            max_worker_processes = 0
            max_logical_replication_workers = 0
            autovacuum = off
            restart_after_crash = off
            recovery_init_sync_method = syncfs
            superuser_reserved_connections = 0
            # Replay would otherwise delete the source's commit timestamps.
            track_commit_timestamp = on
            lc_messages = 'C'
            log_line_prefix = ''
            # A failed statement may contain a password.
            log_min_error_statement = panic
            """;

    private final Path directory;
    private final EngineSettings settings;
    private final PostgresBinaries binaries;
    private final Poller poller;
    private Optional<Process> process = Optional.empty();

    /** The copy keeps the password that it was given, even if the agent's is rotated. */
    private Optional<String> adoptedPassword = Optional.empty();

    /** The directory holds the configuration and the log, and the data in {@link #data}. */
    public IsolatedServer(Path directory, EngineSettings settings, PostgresBinaries binaries, Poller poller) {
        this.directory = directory;
        this.settings = settings;
        this.binaries = binaries;
        this.poller = poller;
    }

    /** Watches a server that is starting. */
    @FunctionalInterface
    public interface Monitor {
        /**
         * Inspects the server's progress once.
         *
         * @throws PostgresException to abort the wait for the server
         */
        void check() throws PostgresException;
    }

    public Path directory() {
        return directory;
    }

    public Path data() {
        return directory.resolve("data");
    }

    /**
     * Kills any server on this directory, including one that an earlier agent process started, and deletes it.
     *
     * @throws PostgresException if a process cannot be killed, in which case no file is deleted, or if a file cannot be
     *     deleted
     * @throws InterruptedException if interrupted while waiting for the processes to exit; no file is deleted
     */
    public void discard() throws PostgresException, InterruptedException {
        kill();
        try {
            FileTree.delete(directory);
        } catch (IOException e) {
            throw new PostgresException("Cannot delete " + directory + ": " + e, e);
        }
    }

    /**
     * Kills any server on this directory, and waits until all its processes have exited. The files are kept.
     *
     * @throws PostgresException if the postmaster cannot be signaled, or a process remains 10 seconds after it was
     *     killed
     * @throws InterruptedException if interrupted while waiting for the processes to exit, which have been killed by
     *     then
     */
    public void kill() throws PostgresException, InterruptedException {
        close();
        if (!poller.pollUntil(KILL_TIMEOUT, () -> PostgresProcesses.list(data()).isEmpty())) {
            throw new PostgresException("Cannot kill the PostgreSQL processes in " + data());
        }
    }

    /**
     * Writes the configuration. The copy's {@code postgresql.auto.conf} must have been moved away.
     *
     * <p>A promoted server writes its limits into the WAL, and any hot standby with lower ones stops replaying there. The
     * server therefore gets no higher limits than the copy's control file has.
     *
     * @throws IOException if the control file cannot be read, or a configuration file cannot be written
     * @throws PostgresException if the copy's {@code PG_VERSION} cannot be read
     */
    public void configure(Map<String, String> parameters) throws IOException, PostgresException {
        StringBuilder content = new StringBuilder(ISOLATION);
        Map<String, String> all = new TreeMap<>(parameters);
        all.putAll(ControlFile.readLimits(data()));
        // Startup fails if the source had more replication origins than this.
        all.put(
                new DataDirectory(data(), data()).majorVersion() < 18
                        ? "max_replication_slots"
                        : "max_active_replication_origins",
                "1000");
        all.putIfAbsent("hba_file", directory.resolve("pg_hba.conf").toString());
        all.putIfAbsent("ident_file", directory.resolve("pg_ident.conf").toString());
        all.forEach((name, value) -> content.append(name + " = " + ManagedSettings.quote(value) + "\n"));
        DurableFile.write(directory.resolve("postgresql.conf"), content.toString());
        DurableFile.write(
                directory.resolve("pg_hba.conf"), "host all " + quotedRole() + " 127.0.0.1/32 scram-sha-256\n");
        DurableFile.write(directory.resolve("pg_ident.conf"), "");
    }

    /**
     * Starts the server on a free loopback port, and waits until recovery has ended.
     * Only an interrupt limits the wait.
     *
     * @param monitor called during the wait; it may throw to abort it
     * @return a client with the agent's credentials
     * @throws PostgresException if there is no free port, the server cannot be started or exits, or the monitor aborts
     *     the wait. In the last case, the server runs until {@link #close}
     * @throws InterruptedException if interrupted during the wait; the server runs until {@link #close}
     */
    public PostgresClient start(Monitor monitor) throws PostgresException, InterruptedException {
        int port;
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = socket.getLocalPort();
        } catch (IOException e) {
            throw new PostgresException("Cannot find a free port: " + e.getMessage(), e);
        }
        return start(port, monitor);
    }

    /**
     * Like {@link #start(Monitor)}, on the given port. A hot standby is ready once it accepts connections.
     *
     * @throws PostgresException if the server cannot be started or exits, as when the port is in use, or the monitor
     *     aborts the wait. In the last case, the server runs until {@link #close}
     * @throws InterruptedException if interrupted during the wait; the server runs until {@link #close}
     */
    public PostgresClient start(int port, Monitor monitor) throws PostgresException, InterruptedException {
        Process started;
        try {
            started = PostgresBinaries.processBuilder(command(List.of(), "-p", Integer.toString(port)))
                    .redirectErrorStream(true)
                    .redirectOutput(logFile().toFile())
                    .start();
        } catch (IOException e) {
            throw new PostgresException("Cannot start PostgreSQL in " + data() + ": " + e.getMessage(), e);
        }
        process = Optional.of(started);
        PidFile pidFile = new PidFile(data());
        while (!started.waitFor(20, TimeUnit.MILLISECONDS)) {
            if (pidFile.status().equals(Optional.of("ready"))) {
                EngineSettings.Credentials credentials = settings.credentials();
                return new PostgresClient(
                        new Endpoint("127.0.0.1", port),
                        credentials.username(),
                        adoptedPassword.orElseGet(credentials::password),
                        ReplicationTls.DEFAULT);
            }
            monitor.check();
        }
        throw new PostgresException(new ServerLog(logFile()).tail(LOG_LINES));
    }

    /**
     * Returns whether the server that this object started has exited within the timeout.
     *
     * @throws InterruptedException if interrupted during the wait, which does not affect the server
     */
    public boolean awaitExit(Duration timeout) throws InterruptedException {
        return process.orElseThrow().waitFor(timeout);
    }

    /**
     * Shuts the server down cleanly. It must have no sessions.
     *
     * @throws PostgresException if the server exits with a code other than 0; the message has the end of its log
     * @throws InterruptedException if interrupted while waiting for the exit; the shutdown continues
     */
    public void stop() throws PostgresException, InterruptedException {
        Process running = process.orElseThrow();
        running.destroy();
        if (running.waitFor() != 0) {
            throw new PostgresException("The shutdown failed: " + new ServerLog(logFile()).tail(LOG_LINES));
        }
    }

    /**
     * Gives the stopped copy this agent's superuser and password, and the roles of the nodes, because the backup may
     * predate them.
     *
     * @param disableSubscriptions for a copy of another cluster, which would take over that cluster's publisher slots
     * @throws IOException if the script cannot be written or deleted, or the single-user server cannot be started
     * @throws PostgresException if that server fails, or cannot alter the role or the subscriptions
     * @throws InterruptedException if interrupted while that server runs, which it does until it finishes or
     *     {@link #close} is called
     */
    public void adopt(boolean disableSubscriptions) throws IOException, PostgresException, InterruptedException {
        String role = quotedRole();
        adoptedPassword = Optional.of(settings.credentials().password());
        String password =
                adoptedPassword.get().replace("\\", "\\\\").replace("'", "''").replace("\n", "\\n");
        List<InternalRole> nodeRoles = settings.credentials().certificates().isPresent()
                ? List.of(InternalRole.AGENT, InternalRole.REPLICATION)
                : List.of();
        String create = nodeRoles.stream()
                .map(internal -> "CREATE ROLE " + internal.roleName() + "\n")
                .collect(Collectors.joining());
        String alter = nodeRoles.stream()
                .map(internal -> internal.alterStatement() + "\n")
                .collect(Collectors.joining());
        // CREATE ROLE fails if the role exists.
        runSingleUser("set up the role " + role, create + """
                CREATE ROLE %1$s
                SET exit_on_error = on
                ALTER ROLE %1$s SUPERUSER LOGIN PASSWORD E'%2$s' VALID UNTIL 'infinity'
                UPDATE pg_catalog.pg_subscription SET subenabled = false WHERE %3$s
                """.formatted(role, password, disableSubscriptions) + alter);
    }

    /**
     * Runs statements, one per line, on the stopped copy as its bootstrap superuser.
     *
     * @param purpose a phrase for the error, such as {@code "list the databases"}
     * @throws IOException if the script cannot be written or deleted, or the single-user server cannot be started
     * @throws PostgresException if the server fails, or a statement does after {@code SET exit_on_error = on}
     * @throws InterruptedException if interrupted while the server runs, which it does until it finishes or
     *     {@link #close} is called
     */
    public void runSingleUser(String purpose, String statements)
            throws IOException, PostgresException, InterruptedException {
        runSingleUser(purpose, "template1", statements);
    }

    /**
     * Like {@link #runSingleUser(String, String)}, in the given database.
     *
     * @throws IOException if the script cannot be written or deleted, or the single-user server cannot be started
     * @throws PostgresException if the server fails, or a statement does after {@code SET exit_on_error = on}
     * @throws InterruptedException if interrupted while the server runs
     */
    public void runSingleUser(String purpose, String database, String statements)
            throws IOException, PostgresException, InterruptedException {
        Path script = stateFile(".sql");
        DurableFile.write(script, statements);
        try {
            Process single = PostgresBinaries.processBuilder(
                            command(List.of("--single"), "-c", "default_transaction_read_only=off", "--", database))
                    .redirectInput(script.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(logFile().toFile())
                    .start();
            process = Optional.of(single);
            if (single.waitFor() != 0) {
                throw new PostgresException(
                        "Cannot " + purpose + " in the restored database: " + new ServerLog(logFile()).tail(LOG_LINES));
            }
        } finally {
            Files.deleteIfExists(script);
        }
    }

    /**
     * Runs a query on the stopped copy, and returns the rows in the text format of {@code COPY}, with one character for
     * each byte.
     *
     * @throws IOException if the single-user server cannot be started, or its output cannot be read
     * @throws PostgresException if the query fails
     * @throws InterruptedException if interrupted while the server runs
     */
    public List<String> querySingleUser(String purpose, String query)
            throws IOException, PostgresException, InterruptedException {
        Path output = data().resolve("holdfast.query-result");
        runSingleUser(purpose, """
                SET exit_on_error = on
                SET search_path = pg_catalog, pg_temp
                COPY (%s) TO E'%s'
                """.formatted(
                        query, output.toString().replace("\\", "\\\\").replace("'", "''")));
        List<String> rows = Files.readAllLines(output, StandardCharsets.ISO_8859_1);
        Files.delete(output);
        return rows;
    }

    /**
     * Kills the server if it is running. The files are kept.
     *
     * @throws PostgresException if the postmaster cannot be signaled; no process is killed then
     */
    @Override
    public void close() throws PostgresException {
        Optional<ProcessHandle> postmaster = process.map(Process::toHandle)
                .filter(ProcessHandle::isAlive)
                .or(() -> new PidFile(data()).pid().flatMap(pid -> PostgresProcesses.find(pid, data())));
        if (postmaster.isPresent()) {
            // Unlike SIGKILL, an immediate shutdown releases the server's shared memory.
            Postmaster.signal("QUIT", postmaster.get().pid());
            postmaster
                    .get()
                    .onExit()
                    .completeOnTimeout(postmaster.get(), KILL_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    .join()
                    .destroyForcibly();
        }
        PostgresProcesses.list(data()).forEach(ProcessHandle::destroyForcibly);
    }

    private List<String> command(List<String> mode, String... options) throws PostgresException {
        List<String> arguments = new ArrayList<>(mode);
        arguments.addAll(List.of("-D", data().toString(), "-c", "config_file=" + directory.resolve("postgresql.conf")));
        arguments.addAll(List.of(options));
        return binaries.commandLine("postgres", arguments);
    }

    private String quotedRole() {
        return '"' + settings.credentials().username().replace("\"", "\"\"") + '"';
    }

    private Path logFile() {
        return stateFile(".log");
    }

    /** An agent that is root must not open files in a directory where the server's user could place a link. */
    private Path stateFile(String suffix) {
        return settings.logFile().resolveSibling(directory.getFileName() + suffix);
    }
}
