package dev.holdfast.agent.postgres.process;

import dev.holdfast.agent.postgres.EngineSettings;
import dev.holdfast.agent.postgres.InternalRole;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.ReplicationTls;
import dev.holdfast.agent.postgres.wal.TimelineHistory;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.postgres.ServerParameters;
import dev.holdfast.model.postgres.SlotName;
import dev.holdfast.platform.client.SaltedPasswordCache;
import dev.holdfast.platform.tls.PemSocketFactory;
import java.net.SocketTimeoutException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.commons.dbcp2.PoolableConnection;
import org.apache.commons.dbcp2.PoolableConnectionFactory;
import org.apache.commons.dbcp2.PoolingDataSource;
import org.apache.commons.pool2.PooledObject;
import org.apache.commons.pool2.impl.GenericObjectPool;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;
import org.postgresql.PGConnection;
import org.postgresql.jdbc.PreferQueryMode;
import org.postgresql.util.PSQLException;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** An SQL client for the node's own server or its upstream. Every call has a timeout. */
public final class PostgresClient implements AutoCloseable {

    /** Distinguishes the agent's sessions from those of users. */
    public static final String APPLICATION_NAME = "holdfast-agent";

    private static final String DATABASE = "postgres";

    /** Limits the wait for each response of the server during a login. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

    private static final String MIN_SERVER_VERSION = "14";

    /** Startup options take precedence over the user's settings for the server, the database and the role. */
    private static final String SESSION_OPTIONS = "-c default_transaction_read_only=off"
            + " -c default_transaction_isolation=read\\ committed -c statement_timeout=0 -c lock_timeout=0"
            + " -c idle_session_timeout=0 -c idle_in_transaction_session_timeout=0";

    /**
     * Keeps the superuser from calling functions that a user has put on the search path. {@code transaction_timeout} exists
     * since PostgreSQL 17, and older servers would reject it as a startup option.
     */
    private static final String CONFIGURE_SESSION = """
            SET search_path = pg_catalog, pg_temp;
            SELECT pg_catalog.set_config('transaction_timeout', '0', false)
            WHERE pg_catalog.current_setting('transaction_timeout', true) IS NOT NULL""";

    /** The SQLSTATE with which a server refuses a session when all connection slots are in use. */
    public static final String TOO_MANY_CONNECTIONS = "53300";

    /** SQLSTATE classes: connection exception, invalid authorization, insufficient resources, operator intervention. */
    private static final List<String> UNRELATED_TO_SETTINGS = List.of("08", "28", "53", "57");

    /** For the queries that typically run at the same time: an audit, and the report streams of three replicas. */
    private static final int MAX_IDLE_CONNECTIONS = 4;

    /** The timeout for validating a pooled connection. */
    private static final Duration VALIDATION_TIMEOUT = Duration.ofSeconds(1);

    /** Selects the time at which the session last loaded the configuration. */
    public static final String CONF_LOAD_TIME = "SELECT pg_conf_load_time()::text";

    static {
        SaltedPasswordCache.install();
    }

    private final Endpoint address;
    private final String username;
    private final Supplier<String> password;
    private final ReplicationTls tls;
    /** Has the credentials to try if the server rejects this client's. */
    private final Optional<PostgresClient> fallback;

    private final Optional<PoolingDataSource<?>> pool;

    /** Creates a client that opens a new connection for each query. */
    public PostgresClient(Endpoint address, String username, String password, ReplicationTls tls) {
        this(address, username, () -> password, tls, Optional.empty(), Optional.empty());
    }

    private PostgresClient(
            Endpoint address,
            String username,
            Supplier<String> password,
            ReplicationTls tls,
            Optional<PostgresClient> fallback,
            Optional<PoolingDataSource<?>> pool) {
        this.address = address;
        this.username = username;
        this.password = password;
        this.tls = tls;
        this.fallback = fallback;
        this.pool = pool;
    }

    /**
     * Creates a client for the node's own server. It logs in with the password, or else with the certificate, so that
     * neither a password rotation nor an expired certificate locks the agent out.
     */
    static PostgresClient forLoopback(Endpoint address, EngineSettings.Credentials credentials) {
        // The certificate need not be valid for the loopback address.
        Optional<PostgresClient> withCertificate = credentials
                .certificates()
                .map(certificates -> new PostgresClient(
                        address, InternalRole.AGENT.roleName(), "", certificates.clientTls("verify-ca")));
        // A handshake would be most of the cost of a session. TLS is still used if pg_hba.conf requires it.
        ReplicationTls tls =
                withCertificate.isPresent() ? new ReplicationTls("allow", Optional.empty()) : ReplicationTls.DEFAULT;
        return new PostgresClient(
                address, credentials.username(), credentials::password, tls, withCertificate, Optional.empty());
    }

    /** Returns the {@code PGOPTIONS} that give a tool's session the same settings as the agent's own. */
    public static String sessionOptions(int majorVersion) {
        return SESSION_OPTIONS + (majorVersion >= 17 ? " -c transaction_timeout=0" : "");
    }

    /** Returns a client that pools a few connections, because each new one costs a process and a handshake. */
    public PostgresClient withConnectionPool() {
        // Not a BasicDataSource: it opens and discards a test connection first, which would delay a failover.
        PoolableConnectionFactory factory = new PoolableConnectionFactory(() -> connect(CONNECT_TIMEOUT), null) {
            // The pool discards a connection that it cannot passivate, which frees its WAL sender for standbys.
            @Override
            public void passivateObject(PooledObject<PoolableConnection> pooled) throws SQLException {
                if (isReplicationSession(pooled.getObject())) {
                    throw new SQLException("Replication sessions are not pooled");
                }
                super.passivateObject(pooled);
            }
        };
        factory.setValidationQueryTimeout(VALIDATION_TIMEOUT);
        GenericObjectPoolConfig<PoolableConnection> config = new GenericObjectPoolConfig<>();
        config.setJmxEnabled(false);
        config.setMaxTotal(-1);
        config.setMaxIdle(MAX_IDLE_CONNECTIONS);
        config.setTestOnBorrow(true);
        GenericObjectPool<PoolableConnection> connections = new GenericObjectPool<>(factory, config);
        factory.setPool(connections);
        return new PostgresClient(
                address, username, password, tls, fallback, Optional.of(new PoolingDataSource<>(connections)));
    }

    /**
     * Closes the pooled connections, if any.
     *
     * @throws PostgresException if the pool cannot be closed
     */
    @Override
    public void close() throws PostgresException {
        if (pool.isPresent()) {
            try {
                pool.get().close();
            } catch (SQLException e) {
                throw new PostgresException("Cannot close the connections to " + address + ": " + e.getMessage(), e);
            }
        }
    }

    /** An operation on a connection. */
    @FunctionalInterface
    public interface ConnectionCallback<T> {
        /**
         * Uses the connection, which is valid only during the call.
         *
         * @throws SQLException if a statement fails or times out
         */
        T apply(Connection connection) throws SQLException;
    }

    /**
     * Runs the callback with exclusive use of a connection.
     *
     * @throws PostgresException if no connection can be opened, or the callback throws an {@link SQLException}
     */
    public <T> T withConnection(Duration timeout, ConnectionCallback<T> callback) throws PostgresException {
        try (Connection connection = borrowConnection(timeout)) {
            return callback.apply(connection);
        } catch (SQLException e) {
            throw new PostgresException("PostgreSQL at " + address + ": " + e.getMessage(), e);
        }
    }

    /**
     * Returns a connection for exclusive use until it is closed.
     *
     * @throws SQLException if no pooled connection is valid, and the server is unreachable or refuses a new one
     */
    public Connection borrowConnection(Duration timeout) throws SQLException {
        Connection connection = pool.isPresent() ? pool.get().getConnection() : connect(timeout);
        setReadTimeout(connection, timeout);
        return connection;
    }

    private static void setReadTimeout(Connection connection, Duration timeout) throws SQLException {
        connection.setNetworkTimeout(Runnable::run, Math.max(1, Math.toIntExact(timeout.toMillis()))); // 0 disables it.
    }

    /**
     * Runs a statement and ignores its result.
     *
     * @throws PostgresException if no connection can be opened, or the statement fails or times out. After a timeout,
     *     the server may still complete it
     */
    public void execute(Duration timeout, String sql) throws PostgresException {
        withConnection(timeout, connection -> {
            try (Statement statement = connection.createStatement()) {
                return statement.execute(sql);
            }
        });
    }

    /**
     * Returns the first column of the first row as text, or empty if there is no row or the value is null.
     *
     * @throws PostgresException if no connection can be opened, or the query fails or times out
     */
    public Optional<String> queryValue(Duration timeout, String sql, Object... parameters) throws PostgresException {
        return withConnection(timeout, connection -> queryValue(connection, sql, parameters));
    }

    /**
     * Like {@link #queryValue(Duration, String, Object...)}, on an open connection.
     *
     * @throws SQLException if the query fails, or exceeds the connection's timeout
     */
    public static Optional<String> queryValue(Connection connection, String sql, Object... parameters)
            throws SQLException {
        return query(connection, sql, (row, _) -> Optional.ofNullable(row.getString(1)), parameters).stream()
                .findFirst()
                .orElse(Optional.empty());
    }

    /**
     * Returns the first column of every row as text.
     *
     * @throws SQLException if the query fails, or exceeds the connection's timeout
     */
    public static List<String> queryStrings(Connection connection, String sql) throws SQLException {
        return query(connection, sql, (row, _) -> row.getString(1));
    }

    /**
     * Maps every row of a query.
     *
     * @throws SQLException if the query fails, or exceeds the connection's timeout
     */
    public static <T> List<T> query(Connection connection, String sql, RowMapper<T> mapper, Object... parameters)
            throws SQLException {
        try {
            JdbcClient jdbc = JdbcClient.create(new SingleConnectionDataSource(connection, true));
            return jdbc.sql(sql).params(parameters).query(mapper).list();
        } catch (DataAccessException e) {
            // Callers classify errors by SQLSTATE.
            throw e.getCause() instanceof SQLException cause ? cause : new SQLException(e.getMessage(), e);
        }
    }

    /**
     * Queries the server's role, WAL positions, standbys and slots. The timeout applies to each query.
     *
     * @throws PostgresException if no connection can be opened, or a query fails or times out
     */
    public ServerObservation observe(Duration timeout) throws PostgresException {
        return withConnection(timeout, ObservationQuery::observe);
    }

    /** Only a logical WAL sender is connected to a database. */
    Postmaster.PhysicalSenders physicalSenders(Duration timeout) throws PostgresException {
        Map<Long, String> slots = queryMap(
                timeout, """
                SELECT a.pid, s.slot_name FROM pg_stat_activity AS a
                LEFT JOIN pg_replication_slots AS s ON s.active_pid = a.pid
                WHERE a.backend_type = 'walsender' AND a.datid IS NULL""", (row, _) -> Map.entry(row.getLong("pid"), ObservationQuery.readText(row, "slot_name")));
        Set<Long> all = Set.copyOf(slots.keySet());
        slots.values().removeIf(slot -> !slot.startsWith(SlotName.PREFIX));
        return new Postmaster.PhysicalSenders(all, slots.keySet());
    }

    /**
     * Returns the effective values of {@link ServerParameters#HOT_STANDBY_LIMITS}, by name.
     *
     * @throws PostgresException if no connection can be opened, or the query fails or times out
     */
    public Map<String, String> hotStandbyLimits(Duration timeout) throws PostgresException {
        String names = String.join(",", ServerParameters.HOT_STANDBY_LIMITS);
        return queryMap(
                timeout,
                "SELECT name, setting FROM pg_settings WHERE name = ANY (string_to_array(?, ','))",
                (row, _) -> Map.entry(row.getString(1), row.getString(2)),
                names);
    }

    private <K, V> Map<K, V> queryMap(
            Duration timeout, String sql, RowMapper<Map.Entry<K, V>> mapper, Object... parameters)
            throws PostgresException {
        return withConnection(timeout, connection -> query(connection, sql, mapper, parameters)).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (first, _) -> first, HashMap::new));
    }

    /**
     * Returns the history of a timeline that the server knows.
     *
     * @throws PostgresException if the server cannot be queried, or the timeline's history file is missing or malformed
     */
    public TimelineHistory queryTimelineHistory(Duration timeout, long timeline) throws PostgresException {
        if (timeline == TimelineHistory.FIRST) {
            return new TimelineHistory(timeline, List.of());
        }
        String file = "pg_wal/" + TimelineHistory.fileName(timeline);
        return TimelineHistory.parse(
                timeline, queryValue(timeout, "SELECT pg_read_file(?)", file).orElse(""));
    }

    /**
     * Opens a new connection. If the server refuses ordinary sessions, this opens a replication session, which also runs
     * SQL. It counts toward {@code max_wal_senders} instead of {@code max_connections}, and since PostgreSQL 15 loads no
     * session libraries (PostgreSQL manual, "Streaming Replication Protocol").
     *
     * @throws SQLException if neither can be opened, with both errors and the SQLSTATE of the ordinary session
     */
    public Connection connect(Duration readTimeout) throws SQLException {
        try {
            return connectOrdinary(readTimeout);
        } catch (SQLException refused) {
            if (!TOO_MANY_CONNECTIONS.equals(refused.getSQLState()) && !isCausedBySettings(refused)) {
                throw refused;
            }
            try {
                return connectForReplication(readTimeout);
            } catch (SQLException e) {
                String reason = NestedExceptionUtils.getMostSpecificCause(e).getMessage();
                throw new SQLException(
                        refused.getMessage() + "; a replication session also failed: " + reason,
                        refused.getSQLState(),
                        e);
            }
        }
    }

    /**
     * Opens a replication session, which runs both SQL and replication commands.
     *
     * @throws SQLException if the server is unreachable, or refuses the session because it has no free WAL sender
     */
    public Connection connectForReplication(Duration readTimeout) throws SQLException {
        return connectForReplication(DATABASE, readTimeout);
    }

    Connection connectForReplication(String database, Duration readTimeout) throws SQLException {
        Properties properties = textProperties();
        properties.setProperty("replication", "database");
        properties.setProperty("preferQueryMode", "simple");
        return open(jdbcUrl(database), properties, readTimeout);
    }

    /**
     * Opens a new session as a client does.
     *
     * @throws SQLException if the server is unreachable or refuses the session; {@link #isCausedBySettings} and
     *     {@link #isNotAuthorized} classify the error
     */
    public Connection connectOrdinary(Duration readTimeout) throws SQLException {
        return open(jdbcUrl(DATABASE), connectionProperties(), readTimeout);
    }

    /** Returns whether a running server refused a session that it had room for and had authenticated. */
    public static boolean isCausedBySettings(SQLException refusal) {
        String state = refusal.getSQLState();
        return state != null
                && refusal instanceof PSQLException error
                && error.getServerErrorMessage() != null
                && UNRELATED_TO_SETTINGS.stream().noneMatch(state::startsWith);
    }

    /** Returns whether authorization failed, as it does if TLS is off and only a {@code hostssl} record matches. */
    public static boolean isNotAuthorized(SQLException refusal) {
        return String.valueOf(refusal.getSQLState()).startsWith("28");
    }

    static boolean isReplicationSession(Connection connection) throws SQLException {
        return connection.unwrap(PGConnection.class).getPreferQueryMode() == PreferQueryMode.SIMPLE;
    }

    /**
     * Opens a new connection to the database, which receives all values in the server's text format.
     *
     * @throws SQLException if the server is unreachable or refuses the session, or the database does not exist
     */
    public Connection connect(String database, Duration readTimeout) throws SQLException {
        return open(jdbcUrl(database), textProperties(), readTimeout);
    }

    private static Properties textProperties() {
        Properties properties = connectionProperties();
        properties.setProperty("prepareThreshold", "0");
        properties.setProperty("binaryTransfer", "false");
        return properties;
    }

    /**
     * The driver's {@code loginTimeout} is not used. When it expires, pgjdbc 42.7 continues the login on another thread
     * and discards the result, so an agent that is short of CPU time would never connect.
     */
    private Connection open(String url, Properties properties, Duration readTimeout) throws SQLException {
        long seconds = Math.clamp(readTimeout.toSeconds(), 1, CONNECT_TIMEOUT.toSeconds());
        properties.setProperty("connectTimeout", Long.toString(seconds));
        properties.setProperty("socketTimeout", Long.toString(seconds));
        Connection connection = logIn(url, properties);
        try (Statement statement = connection.createStatement()) {
            setReadTimeout(connection, readTimeout);
            statement.execute(CONFIGURE_SESSION);
            return connection;
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    private Connection logIn(String url, Properties session) throws SQLException {
        Properties properties = new Properties();
        properties.putAll(session);
        properties.setProperty("user", username);
        properties.setProperty("password", password.get());
        properties.setProperty("sslmode", tls.mode());
        tls.rootCertificate().ifPresent(path -> properties.setProperty("sslrootcert", path));
        tls.clientCertificate().ifPresent(path -> {
            properties.setProperty("sslfactory", PemSocketFactory.class.getName());
            properties.setProperty("sslcert", path);
            properties.setProperty("sslkey", path);
        });
        try {
            return DriverManager.getConnection(url, properties);
        } catch (SQLException rejected) {
            if (rejected.getCause() instanceof SocketTimeoutException timeout) {
                // The driver's own message says only that the attempt failed.
                throw new SQLException("Connection attempt timed out.", rejected.getSQLState(), timeout);
            }
            if (fallback.isEmpty() || !isNotAuthorized(rejected)) {
                throw rejected;
            }
            try {
                return assumeRole(fallback.get().logIn(url, session));
            } catch (SQLException e) {
                // Callers must see that the server is full or misconfigured, which it reports after authentication.
                if (TOO_MANY_CONNECTIONS.equals(e.getSQLState()) || isCausedBySettings(e)) {
                    throw e;
                }
                throw new SQLException(
                        rejected.getMessage() + "; the certificate also failed: " + e.getMessage(),
                        rejected.getSQLState(),
                        e);
            }
        }
    }

    /** Makes the owner of new objects, and {@code $user} in the search path, independent of how the agent logged in. */
    private Connection assumeRole(Connection connection) throws SQLException {
        try {
            queryValue(connection, "SELECT pg_catalog.set_config('role', ?, false)", username);
            return connection;
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    private String jdbcUrl(String database) {
        return "jdbc:postgresql://" + address + "/" + URLEncoder.encode(database, StandardCharsets.UTF_8);
    }

    private static Properties connectionProperties() {
        Properties properties = new Properties();
        properties.setProperty("ApplicationName", APPLICATION_NAME);
        properties.setProperty("options", SESSION_OPTIONS);
        properties.setProperty("socketFactory", LoginSocketFactory.class.getName());
        properties.setProperty("tcpKeepAlive", "true");
        // Transfers file contents in binary instead of hexadecimal, starting with the first query.
        properties.setProperty("prepareThreshold", "-1");
        // Saves the round trips that the driver needs to adapt to older servers.
        properties.setProperty("assumeMinServerVersion", MIN_SERVER_VERSION);
        return properties;
    }
}
