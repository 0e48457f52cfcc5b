package dev.holdfast.health.probe;

import dev.holdfast.model.check.PostgresCheck;
import java.util.Locale;
import java.util.Optional;

/**
 * The state that a PostgreSQL server reports.
 *
 * @param standby whether it is a standby rather than a primary
 * @param streaming whether it streams WAL from another server
 * @param lagBytes its replay lag in bytes; empty if it does not report one
 */
record PostgresServerState(boolean standby, boolean streaming, Optional<Long> lagBytes) {

    /** Evaluates this state against the check's role and maximum lag. */
    ProbeOutput evaluate(PostgresCheck check) {
        String description = "PostgreSQL is a " + (standby ? "standby" : "primary");
        boolean roleMatches = switch (check.role()) {
            case ANY -> true;
            case PRIMARY -> !standby;
            case STANDBY -> standby;
        };
        if (!roleMatches) {
            return ProbeOutput.unexpected(
                    description + ", not a " + check.role().name().toLowerCase(Locale.ROOT));
        }
        return standby && check.maximumLag().isPresent()
                ? evaluateLag(description, check.maximumLag().get())
                : ProbeOutput.success(description);
    }

    private ProbeOutput evaluateLag(String description, long maximum) {
        if (!streaming) {
            return ProbeOutput.unexpected(description + " that is not streaming WAL, so its lag is unknown");
        }
        if (lagBytes.isEmpty()) {
            return ProbeOutput.unexpected(
                    description + " that does not report its lag; grant pg_monitor to the check's user");
        }
        String detail = "%s, %d bytes behind".formatted(description, lagBytes.get());
        return lagBytes.get() <= maximum
                ? ProbeOutput.success(detail)
                : ProbeOutput.unexpected(detail + " (maximum " + maximum + ")");
    }
}
