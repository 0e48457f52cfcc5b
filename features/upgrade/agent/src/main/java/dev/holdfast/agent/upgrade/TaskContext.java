package dev.holdfast.agent.upgrade;

import static dev.holdfast.agent.postgres.UpgradeNames.NAME;
import static java.util.Objects.requireNonNull;

import dev.holdfast.agent.postgres.LibpqQuoting;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.AdminSession;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.api.upgrade.UpgradeTask;
import dev.holdfast.api.upgrade.UpgradeTaskRequest;
import dev.holdfast.model.network.Endpoint;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The request, the sessions and the progress of one running task. Thread-safe, but each session is not. */
final class TaskContext {

    private static final Logger log = LoggerFactory.getLogger(TaskContext.class);

    /** The database for statements on roles, slots and other shared objects. */
    static final String MAIN_DATABASE = "postgres";

    /**
     * The replica role keeps triggers from firing, including the upgrade's own. Both versions must print names and values
     * alike. A server must notice a dead agent, whose locks and snapshots would affect applications.
     */
    private static final String SETTINGS = """
            SET session_replication_role = replica; SET statement_timeout = 0; SET lock_timeout = 0;
            SET quote_all_identifiers = on; SET TimeZone = 'UTC'; SET IntervalStyle = postgres; SET extra_float_digits = 3;
            SET bytea_output = hex; SET lc_monetary = 'C'; SET jit = off; SET client_connection_check_interval = '1s';
            SET tcp_keepalives_idle = 10; SET tcp_keepalives_interval = 5; SET tcp_keepalives_count = 4""";

    /** A part of a task, for one input. */
    interface Part<I, R> {
        R run(I input) throws SQLException, PostgresException, UpgradeInvalidatedException, InterruptedException;
    }

    /** A part of a task, for one database. */
    interface DatabasePart {
        void run(String database)
                throws SQLException, PostgresException, UpgradeInvalidatedException, InterruptedException;
    }

    private final LocalServer server;
    private final UpgradeTaskRequest request;
    private final Map<String, AdminSession> localSessions = new ConcurrentHashMap<>();
    private final Map<String, AdminSession> peerSessions = new ConcurrentHashMap<>();
    private final Queue<AdminSession> opened = new ConcurrentLinkedQueue<>();
    private volatile boolean aborted;
    private volatile String progress = "";

    TaskContext(LocalServer server, UpgradeTaskRequest request) {
        this.server = server;
        this.request = request;
    }

    LocalServer server() {
        return server;
    }

    UpgradeTaskRequest request() {
        return request;
    }

    /** Orders tasks: the fence and the catch-up of an attempt precede everything that follows that attempt. */
    long generation() {
        boolean isDuringPause = request.task() == UpgradeTask.FENCE || request.task() == UpgradeTask.CATCH_UP;
        return 2L * request.attempt() + (isDuringPause ? 0 : 1);
    }

    /** Returns the task's session in a database of this node. */
    AdminSession local(String database) throws SQLException {
        if (!localSessions.containsKey(database)) {
            localSessions.put(database, openLocal(database));
        }
        return requireNonNull(localSessions.get(database));
    }

    /** Returns the task's session in a database of the other cluster's primary. */
    AdminSession peer(String database) throws SQLException, PostgresException {
        if (!peerSessions.containsKey(database)) {
            peerSessions.put(database, openPeer(database));
        }
        return requireNonNull(peerSessions.get(database));
    }

    /** Opens an additional session on this node. */
    AdminSession openLocal(String database) throws SQLException {
        return register(AdminSession.open(server.sqlClient(), database));
    }

    /** Opens a session on the other cluster's primary that also accepts replication commands. */
    AdminSession openPeerForReplication(String database) throws SQLException, PostgresException {
        return register(AdminSession.openForReplication(server.clientFor(peerAddress(), NAME, password()), database));
    }

    /** Opens an additional session on the other cluster's primary. */
    AdminSession openPeer(String database) throws SQLException, PostgresException {
        AdminSession session;
        try {
            session = register(AdminSession.open(server.clientFor(peerAddress(), NAME, password()), database));
        } catch (SQLException e) {
            String hint = "28000".equals(e.getSQLState())
                    ? ". Add this node's address to holdfast.agent.postgres.replication-networks there"
                    : "";
            throw new PostgresException("Cannot connect to " + peerAddress() + ": " + e.getMessage() + hint, e);
        }
        if (session.value("SELECT 1 WHERE pg_is_in_recovery()").isPresent()) {
            throw new PostgresException("The server at " + peerAddress() + " is not a primary");
        }
        return session;
    }

    private AdminSession register(AdminSession session) throws SQLException {
        opened.add(session);
        if (aborted) {
            session.close();
        }
        // A copy or a comparison can take days. A task that hangs is ended by the next one.
        session.connection().setNetworkTimeout(Runnable::run, 0);
        session.execute(SETTINGS);
        return session;
    }

    private Endpoint peerAddress() throws PostgresException {
        return request.peer().orElseThrow(() -> new PostgresException("The other cluster has no primary"));
    }

    String password() throws PostgresException {
        return request.password()
                .orElseThrow(() -> new PostgresException("The request has no password"))
                .reveal();
    }

    /** Returns the libpq connection string of a database of the other cluster, without the password. */
    String peerConninfo(String database) throws PostgresException {
        return conninfo(peerAddress(), NAME, database)
                + server.settings()
                        .credentials()
                        .tls()
                        .withoutClientCertificate()
                        .libpqOptions();
    }

    static String conninfo(Endpoint address, String user, String database) {
        return "host=%s port=%d user=%s dbname=%s connect_timeout=5"
                .formatted(
                        LibpqQuoting.quote(address.host()),
                        address.port(),
                        LibpqQuoting.quote(user),
                        LibpqQuoting.quote(database));
    }

    List<String> databases() throws SQLException {
        return local(MAIN_DATABASE).values(Catalog.DATABASES);
    }

    /** Runs the part for all databases at once. */
    void forEachDatabase(DatabasePart part)
            throws SQLException, PostgresException, UpgradeInvalidatedException, InterruptedException {
        inParallel(databases(), database -> {
            try {
                part.run(database);
                return database;
            } catch (SQLException e) {
                throw new PostgresException("In database " + database + ": " + e.getMessage(), e);
            }
        });
    }

    /** Returns the results in the order of their completion. The first failure aborts the task. */
    <I, R> List<R> inParallel(List<I> inputs, Part<I, R> part)
            throws PostgresException, UpgradeInvalidatedException, InterruptedException {
        // Not virtual threads: computing checksums would occupy the carriers that send the agent's reports.
        ExecutorService threads = Executors.newCachedThreadPool(
                Thread.ofPlatform().daemon().name("upgrade-part").factory());
        try {
            CompletionService<R> parts = new ExecutorCompletionService<>(threads);
            for (I input : inputs) {
                var _ = parts.submit(() -> part.run(input));
            }
            List<R> results = new ArrayList<>();
            while (results.size() < inputs.size()) {
                results.add(parts.take().get());
            }
            return results;
        } catch (ExecutionException e) {
            abort();
            if (e.getCause() instanceof UpgradeInvalidatedException invalidated) {
                throw invalidated;
            }
            throw new PostgresException(
                    String.valueOf(requireNonNull(e.getCause()).getMessage()), e);
        } finally {
            threads.shutdownNow();
        }
    }

    void sleep(Duration duration) throws InterruptedException {
        server.poller().sleep(duration);
    }

    /** Returns a condition that becomes true after the duration. */
    BooleanSupplier deadline(Duration duration) {
        long end = server.poller().now() + duration.toNanos();
        return () -> server.poller().now() - end >= 0;
    }

    /** Sets the progress. Each change is journaled, so it should be coarse. */
    void report(String detail) {
        progress = detail;
    }

    String progress() {
        return progress;
    }

    /** Takes over the open sessions of a finished task, whose catalog caches are filled. */
    void inherit(TaskContext finished) {
        localSessions.putAll(finished.localSessions);
        peerSessions.putAll(finished.peerSessions);
        opened.addAll(finished.opened);
    }

    /** Fails the running and all later statements of the task. */
    void abort() {
        aborted = true;
        for (AdminSession session : opened) {
            try {
                session.connection().abort(Runnable::run);
            } catch (SQLException e) {
                throw new IllegalStateException("Cannot abort a session", e);
            }
        }
    }

    void close() {
        for (AdminSession session : opened) {
            try {
                session.close();
            } catch (SQLException e) {
                log.debug("Cannot close a session of an upgrade task", e);
            }
        }
    }
}
