package dev.holdfast.failover.pooler;

import dev.holdfast.model.policy.Pooler;
import dev.holdfast.model.traffic.NodeTls;
import dev.holdfast.platform.secret.SecretFiles;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;
import org.postgresql.ssl.NonValidatingFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A session on PgBouncer's admin console, for one database. See https://www.pgbouncer.org/usage.html. Calls block, and
 * get their timeout from {@link ParallelCalls}. Any thread may close the session.
 */
final class AdminSession implements AutoCloseable {

    static final Duration RESUME_TIMEOUT = Duration.ofSeconds(3);

    private static final Logger log = LoggerFactory.getLogger(AdminSession.class);
    private static final Duration LOGIN_POLL_INTERVAL = Duration.ofMillis(5);

    private final PoolerTarget target;
    private final String name;
    private final SecretFiles secrets;
    private volatile @Nullable Connection connection;
    private final CountDownLatch closed = new CountDownLatch(1);

    AdminSession(PoolerTarget target, String name, SecretFiles secrets) {
        this.secrets = secrets;
        this.target = target;
        this.name = name;
    }

    /**
     * Resumes a database if it is paused.
     *
     * @return whether that is final, because the session that may pause it had already ended
     * @throws SQLException if the database may still be paused
     */
    static boolean resume(PoolerTarget target, String pausingSession, SecretFiles secrets) throws SQLException {
        try (AdminSession session = forResume(target, secrets)) {
            session.connect();
            boolean ended = !session.hasClient(pausingSession);
            session.resume();
            return ended;
        }
    }

    /** Returns a session that is not connected yet, and that cannot be mistaken for one that pauses. */
    static AdminSession forResume(PoolerTarget target, SecretFiles secrets) {
        return new AdminSession(target, "holdfast-resume", secrets);
    }

    /** Resumes the database if it is paused. */
    void resume() throws SQLException {
        try {
            // PgBouncer 1.18 does not list an unused wildcard database, even while it is paused.
            if (!show("DATABASES", "name", target.database(), "paused").contains("0")) {
                execute("RESUME");
            }
        } catch (SQLException e) {
            // Every error has SQLSTATE 08P01, so only the message can confirm that the database is not paused.
            String message = String.valueOf(e.getMessage());
            if (!message.contains("is not paused") && !message.contains("no such database")) {
                throw e;
            }
        }
    }

    void connect() throws SQLException {
        Pooler pooler = target.pooler();
        Properties login = new Properties();
        login.setProperty("user", pooler.user());
        login.setProperty("password", pooler.password().map(secrets::reveal).orElse(""));
        login.setProperty("ApplicationName", name);
        login.setProperty("preferQueryMode", "simple");
        login.setProperty("maxResultBuffer", "32M");
        // The console rejects the SET extra_float_digits of pgjdbc 42.7.14, which any value of "replication"
        // suppresses.
        // For this server version, the startup message includes the application name but not "replication".
        login.setProperty("replication", "false");
        login.setProperty("assumeMinServerVersion", "9.1");
        login.setProperty("sslmode", pooler.tls().isPresent() ? "require" : "prefer");
        login.setProperty("sslfactory", NonValidatingFactory.class.getName());
        pooler.tls().filter(NodeTls::verify).ifPresent(tls -> {
            login.setProperty("sslfactory", PoolerSocketFactory.class.getName());
            login.setProperty(
                    PoolerSocketFactory.SERVER_NAME,
                    tls.serverName().orElse(pooler.address().host()));
            tls.ca().ifPresent(ca -> login.setProperty(PoolerSocketFactory.CA, ca));
        });
        connection = new Driver().connect("jdbc:postgresql://" + target.instance() + "/pgbouncer", login);
        if (closed.getCount() == 0) {
            close();
        }
    }

    PoolerTarget target() {
        return target;
    }

    /** @throws SQLException also if PgBouncer is too old to report application names */
    boolean hasClient(String applicationName) throws SQLException {
        return !show("CLIENTS", "application_name", applicationName, "state").isEmpty();
    }

    boolean isPaused() throws SQLException {
        return show("DATABASES", "name", target.database(), "paused").contains("1");
    }

    /** Pauses the database and waits for its transactions. It stays paused if the session ends in the meantime. */
    void pause() throws SQLException, InterruptedException {
        // PAUSE fails a server login that is in progress, after which PgBouncer rejects clients for server_login_retry.
        while (!show("POOLS", "database", target.database(), "sv_login").stream()
                .allMatch("0"::equals)) {
            if (closed.await(LOGIN_POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new SQLException("the admin session was closed");
            }
        }
        execute("PAUSE");
    }

    private void execute(String command) throws SQLException {
        try (Statement statement = Objects.requireNonNull(connection).createStatement()) {
            statement.execute(command + " \"" + target.database() + "\"");
        }
    }

    /** Returns {@code column} of the rows in which {@code keyColumn} is {@code key}. */
    private List<String> show(String subject, String keyColumn, String key, String column) throws SQLException {
        try (Statement statement = Objects.requireNonNull(connection).createStatement();
                ResultSet rows = statement.executeQuery("SHOW " + subject)) {
            List<String> values = new ArrayList<>();
            while (rows.next()) {
                if (key.equals(rows.getString(keyColumn))) {
                    values.add(rows.getString(column));
                }
            }
            return values;
        }
    }

    @Override
    public void close() {
        closed.countDown();
        Connection open = connection;
        if (open != null) {
            try {
                open.close();
            } catch (SQLException e) {
                log.debug("Cannot close the admin session of PgBouncer {}", target, e);
            }
        }
    }
}
