package dev.holdfast.health.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.check.PostgresCheck;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PostgresServerStateTest {

    private static final PostgresCheck UP_TO_100_BYTES = new PostgresCheck(
            "monitor",
            "postgres",
            false,
            PostgresCheck.Role.ANY,
            Optional.of(100L),
            Optional.empty(),
            Optional.empty());

    private static String evaluate(boolean standby, boolean streaming, Optional<Long> lagBytes) {
        ProbeOutput output = new PostgresServerState(standby, streaming, lagBytes).evaluate(UP_TO_100_BYTES);
        return output.outcome() + ": " + output.detail();
    }

    @Test
    void requiresKnownStandbyLagWithinMaximum() {
        assertThat(evaluate(true, true, Optional.of(100L)))
                .isEqualTo("SUCCESS: PostgreSQL is a standby, 100 bytes behind");
        assertThat(evaluate(true, true, Optional.of(101L)))
                .isEqualTo("UNEXPECTED_RESPONSE: PostgreSQL is a standby, 101 bytes behind (maximum 100)");
        assertThat(evaluate(true, true, Optional.empty())).contains("grant pg_monitor");
        assertThat(evaluate(true, false, Optional.of(0L))).contains("is not streaming WAL");
    }

    @Test
    void ignoresMaximumLagForPrimary() {
        assertThat(evaluate(false, false, Optional.empty())).isEqualTo("SUCCESS: PostgreSQL is a primary");
    }
}
