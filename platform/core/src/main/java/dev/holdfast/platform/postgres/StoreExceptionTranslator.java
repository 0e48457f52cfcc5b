package dev.holdfast.platform.postgres;

import dev.holdfast.platform.store.StoreException;
import dev.holdfast.platform.store.StoreUnavailableException;
import dev.holdfast.platform.store.TransactionAbortedException;
import java.net.SocketTimeoutException;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTransientConnectionException;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.CannotCreateTransactionException;

/** Translates database failures to store exceptions, based on SQLSTATE and exception type. */
final class StoreExceptionTranslator {

    /** Cause chains are short; a longer chain indicates a cycle. */
    private static final int MAX_CAUSES = 32;

    private static final String READ_ONLY_TRANSACTION = "25006";

    private static final Set<String> RETRYABLE = Set.of("40001", "40P01");

    private static final Set<String> NOT_MIGRATED = Set.of("42P01", "3F000");

    private static final String IDLE_IN_TRANSACTION = "25P03";
    private static final String LOCK_NOT_AVAILABLE = "55P03";
    private static final String CONNECTION_FAILURE = "08006";

    /** Read-only server, transaction too long, canceled (by statement timeout). */
    private static final Set<String> UNAVAILABLE = Set.of(READ_ONLY_TRANSACTION, "25P04", "57014");

    /** Connection, insufficient resources, operator intervention (shutdown, starting up), system error. */
    private static final Set<String> UNAVAILABLE_CLASSES = Set.of("08", "53", "57", "58");

    private static final String INTEGRITY_CLASS = "23";

    private static final String DATA_CLASS = "22";

    private StoreExceptionTranslator() {}

    /** Returns whether the failure is a transient conflict with another transaction. */
    static boolean isRetryable(Throwable failure) {
        return RETRYABLE.contains(sqlState(findSqlException(failure)));
    }

    /** Returns whether the database or the store raised the failure, as opposed to the caller's own code. */
    static boolean isStoreFailure(Throwable failure) {
        return failure instanceof StoreException || findSqlException(failure) != null;
    }

    /** Returns whether the server has closed the connection, as opposed to not responding. */
    static boolean isConnectionClosed(Throwable failure) {
        SQLException cause = findSqlException(failure);
        return cause != null
                && CONNECTION_FAILURE.equals(cause.getSQLState())
                && !(cause.getCause() instanceof SocketTimeoutException);
    }

    /** Returns whether the connected server is not, or is no longer, the primary. */
    static boolean isReadOnlyServer(Throwable failure) {
        return READ_ONLY_TRANSACTION.equals(sqlState(findSqlException(failure)));
    }

    /**
     * Returns the exception to throw to the caller, which is {@code failure} itself if it is not a database failure.
     */
    static RuntimeException translate(RuntimeException failure) {
        if (failure instanceof StoreException) {
            return failure;
        }
        if (failure instanceof CannotCreateTransactionException) {
            return new StoreUnavailableException("the cluster-state store is unreachable", failure);
        }
        SQLException cause = findSqlException(failure);
        if (cause == null) {
            return failure;
        }
        String state = sqlState(cause);
        if (NOT_MIGRATED.contains(state)) {
            return new StoreUnavailableException(
                    "the cluster-state store has no tables yet; start a service with spring.flyway.enabled=true"
                            + " to create them",
                    failure);
        }
        if (state.equals(IDLE_IN_TRANSACTION)) {
            return new TransactionAbortedException("this service paused for too long during a transaction", failure);
        }
        if (state.equals(LOCK_NOT_AVAILABLE)) {
            return new TransactionAbortedException("earlier changes did not finish in time", failure);
        }
        if (isUnavailable(cause, state)) {
            return new StoreUnavailableException(
                    "the cluster-state store is unreachable or did not respond in time", failure);
        }
        if (state.startsWith(INTEGRITY_CLASS)) {
            return new IllegalStateException("the change violates a constraint of the store", failure);
        }
        if (state.startsWith(DATA_CLASS)) {
            return new IllegalArgumentException("the store cannot represent this value", failure);
        }
        return failure;
    }

    private static boolean isUnavailable(SQLException cause, String state) {
        return cause instanceof SQLTransientConnectionException
                || cause instanceof SQLNonTransientConnectionException
                || cause instanceof SQLRecoverableException
                || UNAVAILABLE.contains(state)
                || RETRYABLE.contains(state)
                // Failures of the pool itself, such as a closed pool, have no SQLSTATE.
                || state.isEmpty()
                || (state.length() == 5 && UNAVAILABLE_CLASSES.contains(state.substring(0, 2)));
    }

    private static @Nullable SQLException findSqlException(Throwable failure) {
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++) {
            if (cause instanceof SQLException found) {
                return found;
            }
            cause = cause.getCause();
        }
        return null;
    }

    private static String sqlState(@Nullable SQLException failure) {
        return failure == null || failure.getSQLState() == null ? "" : failure.getSQLState();
    }
}
