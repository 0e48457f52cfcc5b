package dev.holdfast.health.probe;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.check.PostgresCheck;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.ServerParameters;
import java.net.URLEncoder;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * Runs the SQL part of a PostgreSQL check, if one is declared. It runs after the connection check, so every check still
 * proves that the server accepts new connections.
 *
 * <p>Each node has one session, which is cached for the next check. A check removes the session while it uses it, so it
 * is never shared. Each query blocks a virtual thread. On timeout, the thread is interrupted, which closes the socket,
 * and the server ends the query on its own.
 */
final class SqlProbe implements ProtocolProbe {

    private static final Logger log = LoggerFactory.getLogger(SqlProbe.class);

    /** An idle session is closed after this time, because its node may no longer be checked. */
    private static final Duration SESSION_IDLE_TIMEOUT = Duration.ofMinutes(1);

    /** Larger query results are rejected. */
    private static final String MAX_RESULT_SIZE = "1M";

    /** The oldest version that has the queried functions. Setting it skips the driver's compatibility steps. */
    private static final String MIN_SERVER_VERSION = "10";

    private static final String STATE_QUERY = """
            SELECT pg_is_in_recovery(), receiver.pid IS NOT NULL,
                   pg_wal_lsn_diff(receiver.latest_end_lsn, pg_last_wal_replay_lsn())
            FROM (SELECT 1) AS one LEFT JOIN pg_stat_wal_receiver AS receiver ON true""";

    private static final String CLUSTER_QUERY =
            "SELECT pg_catalog.current_setting('" + ServerParameters.CLUSTER + "', true)";

    /** SQLSTATE classes for a broken connection and for a session that the server terminated. */
    private static final String CONNECTION_BROKEN = "08";

    private static final String SESSION_ENDED = "57P";

    private final ProtocolProbe connectionProbe;
    private final Scheduler timers;
    private final MonitorRoleSettings monitorRole;
    private final Map<NodeId, Session> sessions = new ConcurrentHashMap<>();

    SqlProbe(ProtocolProbe connectionProbe, Scheduler timers, MonitorRoleSettings monitorRole) {
        this.connectionProbe = connectionProbe;
        this.timers = timers;
        this.monitorRole = monitorRole;
    }

    /** A cached session. {@code expiry} closes it unless it is reused first. */
    private record Session(CheckTarget target, Connection connection, Disposable expiry) {}

    @Override
    public Mono<ProbeOutput> execute(CheckTarget target, ConnectionState state) {
        Optional<PostgresCheck> declared = target.check().postgresql();
        return connectionProbe.execute(target, state).flatMap(output -> {
            if (declared.isEmpty() || !output.outcome().isSuccess()) {
                return Mono.just(output);
            }
            state.setPartialResponse("a PostgreSQL handshake response");
            return executeInVirtualThread(target, declared.get());
        });
    }

    private Mono<ProbeOutput> executeInVirtualThread(CheckTarget target, PostgresCheck check) {
        return Mono.create(sink -> {
            Thread thread = Thread.ofVirtual().name("postgresql-check").unstarted(() -> {
                try {
                    sink.success(execute(target, check));
                } catch (SQLException e) {
                    sink.success(ProbeOutput.unexpected(
                            "SQL check failed: " + ProbeOutput.quoteExcerpt(String.valueOf(e.getMessage()))));
                } catch (RuntimeException e) {
                    sink.error(e);
                }
            });
            sink.onCancel(thread::interrupt);
            thread.start();
        });
    }

    private ProbeOutput execute(CheckTarget target, PostgresCheck check) throws SQLException {
        Optional<Session> cached = Optional.ofNullable(sessions.remove(target.node()));
        cached.ifPresent(session -> session.expiry().dispose());
        if (cached.filter(session -> session.target().equals(target)).isPresent()) {
            try {
                return execute(target, cached.get().connection(), check);
            } catch (SQLException e) {
                // A restart since the last check has closed the session, but the server may accept a new one.
                if (!isSessionClosed(e) || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
            }
        } else {
            cached.ifPresent(session -> close(session.connection()));
        }
        Connection connection = connect(target, check);
        if (target.isConfined() && monitorRole.appliesTo(check.user())) {
            requireCluster(connection, target.cluster());
        }
        return execute(target, connection, check);
    }

    /** Every cluster admits the observers, so the address alone could lead to another. Closes the connection on failure. */
    private static void requireCluster(Connection connection, ClusterId cluster) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(CLUSTER_QUERY)) {
            if (!row.next() || !cluster.value().equals(row.getString(1))) {
                throw new SQLException("the server is not a node of cluster " + cluster);
            }
        } catch (SQLException e) {
            close(connection);
            throw e;
        }
    }

    /** Closes the connection on any error, and caches it otherwise. */
    private ProbeOutput execute(CheckTarget target, Connection connection, PostgresCheck check) throws SQLException {
        boolean completed = false;
        try (Statement statement = connection.createStatement()) {
            ProbeOutput output = evaluate(statement, check);
            completed = true;
            return output;
        } finally {
            if (completed) {
                cacheSession(target, connection);
            } else {
                close(connection);
            }
        }
    }

    private void cacheSession(CheckTarget target, Connection connection) {
        Disposable expiry = timers.schedule(
                () -> expireSession(target.node(), connection), SESSION_IDLE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        Session other = sessions.put(target.node(), new Session(target, connection, expiry));
        if (other != null) {
            other.expiry().dispose();
            close(other.connection());
        }
    }

    private void expireSession(NodeId node, Connection connection) {
        Session session = sessions.get(node);
        if (session != null && session.connection().equals(connection) && sessions.remove(node, session)) {
            Thread.startVirtualThread(() -> close(connection));
        }
    }

    private static ProbeOutput evaluate(Statement statement, PostgresCheck check) throws SQLException {
        ProbeOutput state = queryServerState(statement).evaluate(check);
        if (!state.outcome().isSuccess() || check.query().isEmpty()) {
            return state;
        }
        statement.setMaxRows(1);
        try (ResultSet row = statement.executeQuery(check.query().get())) {
            Optional<String> returned = row.next() ? Optional.ofNullable(row.getString(1)) : Optional.empty();
            String detail = "%s; its query returned %s"
                    .formatted(
                            state.detail(),
                            returned.map(ProbeOutput::quoteExcerpt).orElse("nothing"));
            return check.expected()
                    .filter(expected -> !returned.equals(Optional.of(expected)))
                    .map(expected -> ProbeOutput.unexpected(detail + ", not " + ProbeOutput.quoteExcerpt(expected)))
                    .orElseGet(() -> ProbeOutput.success(detail));
        }
    }

    private static PostgresServerState queryServerState(Statement statement) throws SQLException {
        try (ResultSet row = statement.executeQuery(STATE_QUERY)) {
            row.next();
            long lagBytes = row.getLong(3);
            Optional<Long> known = row.wasNull() ? Optional.empty() : Optional.of(Math.max(0, lagBytes));
            return new PostgresServerState(row.getBoolean(1), row.getBoolean(2), known);
        }
    }

    private Connection connect(CheckTarget target, PostgresCheck check) throws SQLException {
        HealthCheck declared = target.check();
        Properties login = new Properties();
        login.setProperty("user", check.user());
        declared.authorization().ifPresent(password -> login.setProperty("password", password.reveal()));
        login.setProperty("ApplicationName", "holdfast-health-check");
        login.setProperty(
                "options",
                "-c default_transaction_read_only=on -c statement_timeout="
                        + declared.timeout().toMillis());
        login.setProperty("sslmode", check.tls() ? (declared.verifiesTls() ? "verify-full" : "require") : "prefer");
        if (check.tls() && declared.verifiesTls()) {
            // Use the same trust store as the other checks.
            login.setProperty("sslfactory", "org.postgresql.ssl.DefaultJavaSSLFactory");
        }
        login.putAll(monitorRole.driverProperties(check.user(), declared.verifiesTls()));
        // These timeouts are in whole seconds. The check's own timeout fires first.
        String timeoutSeconds = Long.toString(declared.timeout().toSeconds() + 1);
        login.setProperty("connectTimeout", timeoutSeconds);
        login.setProperty("socketTimeout", timeoutSeconds);
        login.setProperty("maxResultBuffer", MAX_RESULT_SIZE);
        login.setProperty("assumeMinServerVersion", MIN_SERVER_VERSION);
        // Receive every value in the server's text format.
        login.setProperty("prepareThreshold", "0");
        login.setProperty("binaryTransfer", "false");
        return DriverManager.getConnection(
                "jdbc:postgresql://" + target.checkAddress() + "/" + URLEncoder.encode(check.database(), UTF_8), login);
    }

    private static boolean isSessionClosed(SQLException failure) {
        String state = String.valueOf(failure.getSQLState());
        return state.startsWith(CONNECTION_BROKEN) || state.startsWith(SESSION_ENDED);
    }

    private static void close(Connection connection) {
        try {
            connection.close();
        } catch (SQLException e) {
            log.debug("could not close the session of a check cleanly", e);
        }
    }
}
