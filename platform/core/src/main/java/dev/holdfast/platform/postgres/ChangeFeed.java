package dev.holdfast.platform.postgres;

import dev.holdfast.model.id.Revision;
import dev.holdfast.platform.store.StoreUnavailableException;
import io.github.resilience4j.core.IntervalFunction;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the latest revision for any number of waiting threads. One thread, started by the first waiter, listens for
 * notifications on a dedicated connection. It also polls the revision counter, so a lost notification delays a change
 * by at most one poll interval. The feed reconnects until it is closed.
 */
final class ChangeFeed implements AutoCloseable {

    static final String CHANNEL = "holdfast_changes";

    private static final Logger log = LoggerFactory.getLogger(ChangeFeed.class);

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /** A connection without a poll response for this long may be dead, so its last revision may be stale. */
    private static final Duration LIVENESS_TIMEOUT = POLL_INTERVAL.multipliedBy(3);

    /** Kept short, because waiters remain disconnected until the backoff ends, even if the store has recovered. */
    private static final IntervalFunction BACKOFF =
            IntervalFunction.ofExponentialBackoff(Duration.ofMillis(100), 2, Duration.ofMillis(500));

    private final ConnectionSource connections;
    private final LongSupplier nanoClock;
    private final Thread follower;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    private boolean started;
    private boolean closed;
    private Revision latest = Revision.NONE;
    private boolean connected;
    private long lastResponseAtNanos;
    private long connectionCount;
    private @Nullable Exception lastFailure;

    /** Opens connections with a socket timeout, which is how dead connections are detected. */
    interface ConnectionSource {
        Connection open() throws SQLException;
    }

    ChangeFeed(ConnectionSource connections, LongSupplier nanoClock, ThreadFactory threads) {
        this.connections = connections;
        this.nanoClock = nanoClock;
        this.follower = threads.newThread(this::followChanges);
    }

    Revision awaitAfter(Revision known, Duration timeout) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            if (!started) {
                started = true;
                follower.start();
            }
            long remaining = timeout.toNanos();
            while (!latest.isAfter(known) && remaining > 0 && !closed) {
                remaining = changed.awaitNanos(remaining);
            }
            if (!latest.isAfter(known)) {
                requireConnected();
            }
            return latest;
        } finally {
            lock.unlock();
        }
    }

    /** Returns how many times the feed has connected. */
    long connectionCount() {
        lock.lock();
        try {
            return connectionCount;
        } finally {
            lock.unlock();
        }
    }

    private void requireConnected() {
        boolean timedOut = nanoClock.getAsLong() - lastResponseAtNanos > LIVENESS_TIMEOUT.toNanos();
        if (!connected || timedOut || closed) {
            Exception cause = lastFailure != null
                    ? lastFailure
                    : new SQLTimeoutException(
                            closed ? "the change feed is closed" : "timed out waiting for a response");
            throw new StoreUnavailableException("the change feed is not connected to the cluster-state store", cause);
        }
    }

    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        follower.interrupt();
    }

    private void followChanges() {
        int attempt = 1;
        while (isOpen()) {
            try (Connection connection = connections.open();
                    Statement statement = connection.createStatement()) {
                statement.execute("LISTEN " + CHANNEL);
                recordRevision(readRevision(statement));
                attempt = 0;
                listen(connection.unwrap(PGConnection.class), statement);
            } catch (SQLException | RuntimeException e) {
                recordFailure(e);
            }
            pause(Duration.ofMillis(BACKOFF.apply(++attempt)));
        }
    }

    private void listen(PGConnection connection, Statement statement) throws SQLException {
        long polledAt = nanoClock.getAsLong();
        while (isOpen()) {
            long untilPoll = POLL_INTERVAL.toNanos() - (nanoClock.getAsLong() - polledAt);
            if (untilPoll <= 0) {
                recordRevision(readRevision(statement));
                polledAt = nanoClock.getAsLong();
                continue;
            }
            // A timeout of 0 would block indefinitely.
            PGNotification[] notifications =
                    connection.getNotifications(Math.max(1, Math.toIntExact(untilPoll / 1_000_000)));
            if (notifications != null && notifications.length > 0) {
                // Any database role can send a notification, so treat it only as a hint to read the counter.
                recordRevision(readRevision(statement));
            }
        }
    }

    private static Revision readRevision(Statement statement) throws SQLException {
        try (ResultSet row = statement.executeQuery("SELECT value FROM revision_counter")) {
            row.next();
            return new Revision(row.getLong(1));
        }
    }

    /** Accepts the revision even if it is lower, because the store may have been restored from a backup. */
    private void recordRevision(Revision revision) {
        lock.lock();
        try {
            if (!connected) {
                connectionCount++;
                log.info("change feed connected to the cluster-state store at revision {}", revision);
            }
            connected = true;
            lastFailure = null;
            lastResponseAtNanos = nanoClock.getAsLong();
            latest = revision;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void recordFailure(Exception failure) {
        lock.lock();
        try {
            if (closed) {
                return;
            }
            if (connected || lastFailure == null) {
                log.warn(
                        "change feed lost its connection to the cluster-state store at revision {}; reconnecting",
                        latest,
                        failure);
            }
            connected = false;
            lastFailure = failure;
        } finally {
            lock.unlock();
        }
    }

    private void pause(Duration duration) {
        lock.lock();
        try {
            long remaining = duration.toNanos();
            while (!closed && remaining > 0) {
                remaining = changed.awaitNanos(remaining);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            lock.unlock();
        }
    }

    private boolean isOpen() {
        lock.lock();
        try {
            return !closed;
        } finally {
            lock.unlock();
        }
    }
}
