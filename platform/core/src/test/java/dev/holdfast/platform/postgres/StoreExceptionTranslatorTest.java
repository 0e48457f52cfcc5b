package dev.holdfast.platform.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.platform.store.StaleVersionException;
import dev.holdfast.platform.store.StoreUnavailableException;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.transaction.CannotCreateTransactionException;

class StoreExceptionTranslatorTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "08001", "08006", "25006", "25P03", "25P04", "40001", "40P01", "42P01", "53300", "53100", "55P03",
                "57014", "57P01", "57P03", "58030"
            })
    void translatesAvailabilityErrors(String state) {
        assertThat(StoreExceptionTranslator.translate(failure(state))).isInstanceOf(StoreUnavailableException.class);
    }

    @ParameterizedTest
    @CsvSource({
        "23503, java.lang.IllegalStateException",
        "23505, java.lang.IllegalStateException",
        "23514, java.lang.IllegalStateException",
        "22P05, java.lang.IllegalArgumentException",
        "22021, java.lang.IllegalArgumentException",
        "42601, org.springframework.jdbc.UncategorizedSQLException"
    })
    void translatesErrorsCausedByTheChange(String state, Class<? extends RuntimeException> type) {
        assertThat(StoreExceptionTranslator.translate(failure(state))).isExactlyInstanceOf(type);
    }

    @Test
    void passesNonDatabaseExceptionsThrough() {
        RuntimeException stale = new StaleVersionException("modified concurrently");
        RuntimeException fault = new IllegalArgumentException("injected failure");

        assertThat(StoreExceptionTranslator.translate(stale)).isSameAs(stale);
        assertThat(StoreExceptionTranslator.translate(fault)).isSameAs(fault);
    }

    @Test
    void treatsPoolFailuresAsUnavailable() {
        assertThat(StoreExceptionTranslator.translate(new RuntimeException(
                        new SQLTransientConnectionException("store - Connection is not available"))))
                .isInstanceOf(StoreUnavailableException.class);
        assertThat(StoreExceptionTranslator.translate(new RuntimeException(new SQLException("Connection is closed"))))
                .isInstanceOf(StoreUnavailableException.class);
        assertThat(StoreExceptionTranslator.translate(new CannotCreateTransactionException("no connection")))
                .isInstanceOf(StoreUnavailableException.class);
    }

    @ParameterizedTest
    @CsvSource({"40001, true", "40P01, true", "55P03, false", "08006, false", "23505, false"})
    void onlyConflictsAreRetried(String state, boolean retried) {
        assertThat(StoreExceptionTranslator.isRetryable(failure(state))).isEqualTo(retried);
    }

    @Test
    void detectsReadOnlyServer() {
        assertThat(StoreExceptionTranslator.isReadOnlyServer(failure("25006"))).isTrue();
        assertThat(StoreExceptionTranslator.isReadOnlyServer(failure("25P03"))).isFalse();
    }

    private static RuntimeException failure(String state) {
        return new UncategorizedSQLException("change", null, new SQLException("server error", state));
    }
}
