package dev.holdfast.platform.postgres;

import dev.holdfast.platform.lifecycle.StopSignal;
import java.net.URL;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.datasource.AbstractDataSource;

/**
 * Connects to the host of a multi-host URL that can commit, and aborts the connections as soon as it no longer can.
 * Thread-safe.
 *
 * <p>The driver's own host selection applies only to new connections. After a partition, open ones would wait for the
 * socket timeout, each new one would wait for the lost host again, and a deposed primary would keep serving stale reads.
 *
 * <p>The driver's {@code loginTimeout} is not used. When it expires, pgjdbc 42.7 continues the TLS handshake on another
 * thread and discards the result. In a process that is short of CPU time, each retry would then slow down the next one.
 */
final class PrimaryDataSource extends AbstractDataSource implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(PrimaryDataSource.class);

    private static final Pattern URL = Pattern.compile("(jdbc:postgresql://)([^/?]+,[^/?]+)(/.*)");
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(250);

    /** While one host can commit, the checks of the others only keep their connections ready. */
    private static final Duration STANDBY_CHECK_INTERVAL = Duration.ofSeconds(3);

    /** Applies to the connected hosts while the primary is silent or there is none. */
    private static final Duration SEARCH_INTERVAL = Duration.ofMillis(100);

    /** A primary that has passed no check for this long is replaced as soon as another host can commit. */
    private static final Duration SILENT_AFTER = Duration.ofSeconds(1);

    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration CHECK_LOGIN_READ_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration PRIMARY_WAIT_TIMEOUT = Duration.ofSeconds(3);

    /**
     * A standby must have caught up, because a restarted primary shows commits that it has not replicated. A role without
     * pg_read_all_stats sees the rows of pg_stat_replication with null columns, so any standby counts for it.
     */
    private static final String FIND_OBSTACLE = """
            SELECT CASE
                WHEN current_setting('transaction_read_only')::boolean THEN 'is read-only'
                WHEN current_setting('synchronous_standby_names') <> '' AND NOT EXISTS (
                        SELECT FROM pg_stat_replication WHERE (state = 'streaming' AND sync_priority > 0) IS NOT FALSE)
                    THEN 'has no standby to acknowledge commits'
            END""";

    private final Map<String, String> urlsByHost = new LinkedHashMap<>();
    private final Properties properties;
    private final Runnable onPrimaryLost;
    private final LongSupplier nanoClock;
    private final StopSignal closed = new StopSignal();
    private final Map<String, String> obstacles = new TreeMap<>();

    /** The connections to the primary, including those that are still logging in. */
    private final List<CompletableFuture<Connection>> connections = new ArrayList<>();

    /** Complete while a host can commit. */
    private volatile CompletableFuture<String> primary = new CompletableFuture<>();

    /** When the primary last passed a check. */
    private long confirmedAt;

    /** Ends the waits for the next checks of the standbys. */
    private StopSignal primaryLost = new StopSignal();

    /**
     * Creates the data source, which provides no connection until it is started.
     *
     * @param properties the driver's properties, including the credentials
     * @param onPrimaryLost called after the connections to a host were aborted
     * @throws IllegalArgumentException unless the URL {@linkplain #hasSeveralHosts has several hosts}
     */
    PrimaryDataSource(String url, Properties properties, Runnable onPrimaryLost, LongSupplier nanoClock) {
        Matcher parts = URL.matcher(url);
        if (!parts.matches()) {
            throw new IllegalArgumentException("spring.datasource.url must list several hosts");
        }
        // The last occurrence of a parameter applies.
        String options = parts.group(3) + (url.contains("?") ? "&" : "?") + "targetServerType=any";
        for (String host : parts.group(2).split(",", -1)) {
            urlsByHost.put(host, parts.group(1) + host + options);
            obstacles.put(host, "has not responded yet");
        }
        this.properties = properties;
        this.onPrimaryLost = onPrimaryLost;
        this.nanoClock = nanoClock;
    }

    static boolean hasSeveralHosts(@Nullable String url) {
        return url != null && URL.matcher(url).matches();
    }

    /** Starts to check each host, on its own thread and connection. */
    void start(ThreadFactory threads) {
        urlsByHost
                .keySet()
                .forEach(host -> threads.newThread(() -> monitor(host)).start());
    }

    @Override
    public Connection getConnection() throws SQLException {
        return connect(properties);
    }

    /** Ignores the arguments, which the pool takes from the same settings as the driver's properties. */
    @Override
    public Connection getConnection(String username, String password) throws SQLException {
        return getConnection();
    }

    /** Waits for a primary instead of failing at once, because the pool backs off for up to 5 s after failures. */
    Connection connect(Properties driverProperties) throws SQLException {
        String host = awaitPrimary();
        CompletableFuture<Connection> connection = new CompletableFuture<>();
        if (register(host, connection)) {
            Thread.ofPlatform().name("store-login").daemon().start(() -> logIn(host, driverProperties, connection));
        } else {
            discard(connection);
        }
        try {
            return connection.get();
        } catch (CancellationException e) {
            throw new SQLTransientConnectionException(host + " is no longer the store's primary", e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof SQLException failure ? failure : new SQLException(e.getCause());
        } catch (InterruptedException e) {
            discard(connection);
            Thread.currentThread().interrupt();
            throw new SQLTransientConnectionException("interrupted while connecting to the store", e);
        }
    }

    @Override
    public int getLoginTimeout() {
        return Math.toIntExact(PRIMARY_WAIT_TIMEOUT.toSeconds());
    }

    /** Has no effect. A login ends at the driver's network timeouts, or when its host is no longer the primary. */
    @Override
    public void setLoginTimeout(int seconds) {}

    /** Stops the checks and ends the waits for logins. Open connections remain usable. */
    @Override
    public synchronized void close() {
        closed.stop();
        primaryLost.stop();
        connections.forEach(connection -> connection.cancel(false));
    }

    private String awaitPrimary() throws SQLException {
        try {
            return primary.get(PRIMARY_WAIT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException e) {
            synchronized (this) {
                throw new SQLTransientConnectionException("no host of the store can commit: " + obstacles, e);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLTransientConnectionException("interrupted while waiting for the store's primary", e);
        }
    }

    private void logIn(String host, Properties driverProperties, CompletableFuture<Connection> result) {
        try {
            Connection connection = DriverManager.getConnection(urlsByHost.get(host), driverProperties);
            if (!result.complete(connection)) {
                abort(connection);
            }
        } catch (SQLException | RuntimeException | Error e) {
            result.completeExceptionally(e);
        }
    }

    private synchronized boolean register(String host, CompletableFuture<Connection> connection) throws SQLException {
        if (closed.await(Duration.ZERO)) {
            throw new SQLNonTransientConnectionException("the store's data source is closed");
        }
        for (Iterator<CompletableFuture<Connection>> known = connections.iterator(); known.hasNext(); ) {
            CompletableFuture<Connection> each = known.next();
            if (each.isDone()
                    && (each.isCompletedExceptionally() || each.resultNow().isClosed())) {
                known.remove();
            }
        }
        return host.equals(primary.getNow("")) && connections.add(connection);
    }

    private void monitor(String host) {
        String url = urlsByHost.get(host) + "&socketTimeout=" + CHECK_LOGIN_READ_TIMEOUT.toSeconds();
        do {
            try (Connection connection = DriverManager.getConnection(url, properties);
                    PreparedStatement check = connection.prepareStatement(FIND_OBSTACLE)) {
                connection.setNetworkTimeout(Runnable::run, Math.toIntExact(CHECK_TIMEOUT.toMillis()));
                do {
                    try (ResultSet row = check.executeQuery()) {
                        row.next();
                        recordCheck(host, row.getString(1));
                    }
                } while (awaitNextCheck(host, SEARCH_INTERVAL));
            } catch (SQLException | RuntimeException e) {
                recordCheck(host, "is unavailable (" + e.getMessage() + ")");
            }
        } while (awaitNextCheck(host, CHECK_INTERVAL));
    }

    /** Returns false if the data source is closed. */
    private boolean awaitNextCheck(String host, Duration searchInterval) {
        if (host.equals(primary.getNow(""))) {
            return !closed.await(CHECK_INTERVAL);
        }
        long due = nanoClock.getAsLong() + STANDBY_CHECK_INTERVAL.toNanos();
        Duration pause = searchInterval;
        while (!closed.await(Duration.ZERO)) {
            StopSignal lost;
            long remaining;
            synchronized (this) {
                lost = primaryLost;
                remaining = Math.min(due - nanoClock.getAsLong(), untilPrimaryIsSilent());
            }
            if (remaining <= 0) {
                break;
            }
            lost.await(Duration.ofNanos(remaining));
            pause = Duration.ZERO;
        }
        return !closed.await(pause);
    }

    /** Returns nanoseconds, and zero or less if the primary is silent or there is none. */
    private synchronized long untilPrimaryIsSilent() {
        return primary.isDone() ? confirmedAt + SILENT_AFTER.toNanos() - nanoClock.getAsLong() : 0;
    }

    /** Keeps the current primary for as long as it shows that it can commit. */
    private synchronized void recordCheck(String host, @Nullable String obstacle) {
        String current = primary.getNow("");
        if (obstacle != null) {
            obstacles.put(host, obstacle);
            if (host.equals(current)) {
                abandon(host, obstacle);
            }
            return;
        }
        obstacles.remove(host);
        if (primary.isDone() && !host.equals(current) && untilPrimaryIsSilent() <= 0) {
            abandon(current, "is silent while " + host + " can commit");
        }
        if (primary.complete(host)) {
            log.info("The store's primary is {}", host);
        }
        if (host.equals(primary.getNow(""))) {
            confirmedAt = nanoClock.getAsLong();
        }
    }

    private synchronized void abandon(String host, String obstacle) {
        log.warn("Closing the connections to the store at {}, which {}", host, obstacle);
        primary = new CompletableFuture<>();
        primaryLost.stop();
        primaryLost = new StopSignal();
        connections.forEach(PrimaryDataSource::discard);
        connections.clear();
        onPrimaryLost.run();
    }

    private static void discard(CompletableFuture<Connection> connection) {
        connection.cancel(false);
        if (connection.state() == Future.State.SUCCESS) {
            abort(connection.resultNow());
        }
    }

    /** Closing a TLS socket waits for a blocked write, so each connection gets a thread. */
    private static void abort(Connection connection) {
        try {
            connection.abort(Thread::startVirtualThread);
        } catch (SQLException e) {
            log.warn("Cannot abort a connection to the store; it ends at its socket timeout", e);
        }
    }
}
