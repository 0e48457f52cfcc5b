package dev.holdfast.platform.postgres;

import dev.holdfast.platform.store.StoreUnavailableException;
import dev.holdfast.platform.store.TransactionAbortedException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Runs work in transactions with server-side timeouts, so that a frozen or partitioned client cannot block others.
 * Failures are translated to store exceptions.
 */
final class StoreTransactions {

    /** Store statements take milliseconds. Exceeding this timeout indicates a server problem. */
    private static final Duration STATEMENT_TIMEOUT = Duration.ofSeconds(5);

    /**
     * How long a change waits for earlier changes. Longer than {@link #CHANGE_IDLE_TIMEOUT}, so that it outlasts a
     * frozen lock holder, and shorter than {@link #STATEMENT_TIMEOUT}, so that the error names the lock.
     */
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(4);

    /** A lock holder that is idle for this long is frozen or dead. A live client pauses for less time. */
    private static final Duration CHANGE_IDLE_TIMEOUT = Duration.ofSeconds(2);

    /** A reader blocks no other transaction; it only delays vacuum. */
    private static final Duration READ_IDLE_TIMEOUT = Duration.ofSeconds(10);

    /** Allows for class loading on a host that is short of CPU time. */
    private static final Duration WARM_UP_IDLE_TIMEOUT = Duration.ofMinutes(1);

    /**
     * Conflicts are rare (a lease or heartbeat that collides with a change). More than two in a row indicate a fault.
     */
    private static final int MAX_ATTEMPTS = 3;

    /**
     * Set explicitly, regardless of the server default: a change must see what was committed while it waited for the
     * lock.
     */
    private static final String READ_COMMITTED =
            "SET TRANSACTION ISOLATION LEVEL READ COMMITTED; " + timeoutStatements(CHANGE_IDLE_TIMEOUT);

    private static final String SNAPSHOT =
            "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY; " + timeoutStatements(READ_IDLE_TIMEOUT);

    private static final TransactionDefinition READ = readOnly();

    private static final TransactionDefinition WRITE = TransactionDefinition.withDefaults();

    private final PlatformTransactionManager manager;
    private final JdbcTemplate jdbc;
    private final Runnable onReadOnlyServer;
    private final Runnable requireUsable;
    private final Semaphore changePermits;
    private final Semaphore urgentPermits;

    /**
     * Creates the transaction runner.
     *
     * @param poolSize the maximum number of pooled connections
     * @param onReadOnlyServer called when a connected server turns out not to be the primary
     * @param requireUsable throws {@link StoreUnavailableException} if this replica must not use the store
     */
    StoreTransactions(
            PlatformTransactionManager manager,
            JdbcTemplate jdbc,
            int poolSize,
            Runnable onReadOnlyServer,
            Runnable requireUsable) {
        this.manager = manager;
        this.jdbc = jdbc;
        this.changePermits = new Semaphore(Math.max(1, poolSize / 2), true);
        this.urgentPermits = new Semaphore(Math.max(1, poolSize / 5), true);
        this.onReadOnlyServer = onReadOnlyServer;
        this.requireUsable = requireUsable;
    }

    /** Runs {@code work} on a read-only snapshot. */
    <T> T read(Supplier<? extends T> work) {
        return withRetries(() -> runOnce(READ, SNAPSHOT, work, false));
    }

    /** Runs {@code work} at READ COMMITTED and commits. */
    <T> T write(Supplier<? extends T> work) {
        return withRetries(() -> runOnce(WRITE, READ_COMMITTED, work, false));
    }

    /**
     * Runs {@code work}, which takes the revision lock, as {@link #write} does. A transaction holds its connection while
     * it waits for that lock, so changes may use only half of the pool. The rest remains for reads and lease renewals.
     *
     * @param rollBack whether to roll back instead of committing
     */
    <T> T change(Supplier<? extends T> work, boolean rollBack) {
        return change(changePermits, work, rollBack);
    }

    /** Commits a change with a further fifth of the pool, for which ordinary changes do not compete. */
    <T> T changeUrgently(Supplier<? extends T> work) {
        return change(urgentPermits, work, false);
    }

    private <T> T change(Semaphore permits, Supplier<? extends T> work, boolean rollBack) {
        return withRetries(() -> {
            acquire(permits);
            try {
                return runOnce(WRITE, READ_COMMITTED, () -> abortIfDisconnected(work), rollBack);
            } finally {
                permits.release();
            }
        });
    }

    /** The server's report of an idle timeout is lost if the client's next statement takes several writes to send. */
    private static <T> T abortIfDisconnected(Supplier<? extends T> work) {
        try {
            return work.get();
        } catch (RuntimeException e) {
            if (StoreExceptionTranslator.isConnectionClosed(e)) {
                throw new TransactionAbortedException("the store closed the connection before the commit", e);
            }
            throw e;
        }
    }

    /** Runs {@code work} and rolls back. It may pause for long, so it must lock nothing that others need. */
    <T> T runAndRollBack(Supplier<T> work) {
        return withRetries(() -> runOnce(WRITE, timeoutStatements(WARM_UP_IDLE_TIMEOUT), work, true));
    }

    private static void acquire(Semaphore permits) {
        try {
            if (!permits.tryAcquire(LOCK_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new TransactionAbortedException("earlier changes did not finish in time");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoreUnavailableException("interrupted while waiting for earlier changes", e);
        }
    }

    /**
     * Runs one statement in a single round trip, so that it holds no locks while the client is paused. Only the socket
     * timeout bounds it, so the statement must not wait for transactions.
     */
    <T> T runInAutocommit(Supplier<? extends T> statement) {
        return withRetries(statement);
    }

    private <T> T withRetries(Supplier<? extends T> call) {
        if (TransactionSynchronizationManager.isActualTransactionActive()) {
            throw new IllegalStateException("nested store calls are not allowed");
        }
        requireUsable.run();
        for (int attempt = 1; ; attempt++) {
            try {
                return call.get();
            } catch (RuntimeException e) {
                if (StoreExceptionTranslator.isReadOnlyServer(e)) {
                    onReadOnlyServer.run();
                }
                if (attempt == MAX_ATTEMPTS || !StoreExceptionTranslator.isRetryable(e)) {
                    throw StoreExceptionTranslator.translate(e);
                }
            }
        }
    }

    private <T> T runOnce(
            TransactionDefinition definition, String setupSql, Supplier<? extends T> work, boolean rollBack) {
        TransactionStatus transaction = manager.getTransaction(definition);
        T result;
        try {
            jdbc.execute(setupSql);
            result = work.get();
        } catch (RuntimeException | Error e) {
            rollBackAfter(e, transaction);
            throw e;
        }
        if (rollBack) {
            manager.rollback(transaction);
        } else {
            manager.commit(transaction);
        }
        return result;
    }

    /**
     * Rolls back. That fails only if the session has ended, and then the work may have drawn its conclusion, such as
     * "not found", from a statement that failed.
     *
     * @throws StoreUnavailableException if the rollback fails and {@code failure} is such a conclusion
     */
    private void rollBackAfter(Throwable failure, TransactionStatus transaction) {
        try {
            manager.rollback(transaction);
        } catch (RuntimeException e) {
            if (failure instanceof Error || StoreExceptionTranslator.isStoreFailure(failure)) {
                failure.addSuppressed(e);
                return;
            }
            e.addSuppressed(failure);
            throw new StoreUnavailableException("the connection to the cluster-state store was lost", e);
        }
    }

    private static TransactionDefinition readOnly() {
        DefaultTransactionDefinition definition = new DefaultTransactionDefinition();
        definition.setReadOnly(true);
        return definition;
    }

    private static String timeoutStatements(Duration idle) {
        return "SET LOCAL statement_timeout = " + STATEMENT_TIMEOUT.toMillis()
                + "; SET LOCAL lock_timeout = " + LOCK_TIMEOUT.toMillis()
                + "; SET LOCAL idle_in_transaction_session_timeout = " + idle.toMillis();
    }
}
