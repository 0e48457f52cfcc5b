package dev.holdfast.model.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.postgres.ServerParameters;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MaintenanceTasksTest {

    @Test
    void digestDistinguishesParametersRegardlessOfOrder() {
        assertThat(ServerParameters.digest(Map.of("a", "1", "b", "2")))
                .isEqualTo(ServerParameters.digest(Map.of("b", "2", "a", "1")))
                .isNotEqualTo(ServerParameters.digest(Map.of("a", "2", "b", "1")))
                .isNotEqualTo(ServerParameters.digest(Map.of("a", "1")));
    }

    @ParameterizedTest
    @CsvSource({
        "statement_timeout, 1, false",
        "statement_timeout, 1ms, false",
        "transaction_timeout, 0.001s, false",
        "transaction_timeout, 500 us, false",
        "idle_session_timeout, 60, false",
        "listen_addresses, localhost, false",
        "default_transaction_isolation, SERIALIZABLE, false",
        "default_transaction_isolation, repeatable read, true",
        "statement_timeout, 0, true",
        "statement_timeout, 50ms, true",
        "statement_timeout, 1s, true",
        "statement_timeout, 1min, true",
        "statement_timeout, 5000, true",
        "lock_timeout, 1, true",
        "default_transaction_read_only, on, true"
    })
    void rejectsParametersThatLockClientsOut(String name, String value, boolean allowed) {
        assertThat(ServerParameters.rejectionReason(name, value).isEmpty()).isEqualTo(allowed);
    }

    @ParameterizedTest
    @CsvSource({
        "work_mem, 8MB, true",
        "synchronous_commit, remote_apply, true",
        "synchronous_commit, local, false",
        "synchronous_commit, remote_write, false",
        "fsync, off, false",
        "wal_level, minimal, false",
        "max_wal_senders, 20, true",
        "max_wal_senders, 20.5, false",
        "primary_conninfo, '', false",
        "recovery_target_time, today, false"
    })
    void rejectsParametersThatWeakenDurability(String name, String value, boolean allowed) {
        assertThat(ServerParameters.rejectionReason(name, value).isEmpty()).isEqualTo(allowed);
    }
}
