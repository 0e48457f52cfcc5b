package dev.holdfast.failover.maintenance.api;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.api.VisibleText;
import dev.holdfast.failover.maintenance.decision.PrimaryRestart;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.util.Optional;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * Options for restarting a PostgreSQL server.
 *
 * @param reason reason, recorded in the journal. Required with {@code force}.
 * @param primary whether a primary switches over first or restarts in place. Defaults to {@code SWITCHOVER}.
 * @param restartTimeout time allowed for the restart. Defaults to {@code 5m}, or {@code 1m} for a primary restarted in
 *     place.
 * @param healthyTimeout time then allowed for replication to resume. Defaults to
 *     {@code holdfast.operations.healthy-timeout} ({@code 2m}).
 */
public record ServerRestartRequest(
        Optional<
                        @Size(max = NodeOperationRequest.MAX_REASON_LENGTH)
                        @Pattern(regexp = VisibleText.PATTERN, message = VisibleText.MESSAGE) String>
                reason,
        PrimaryRestart primary,
        Optional<@DurationMin(millis = 1) @DurationMax(days = 1) Duration> restartTimeout,
        Optional<@DurationMin(millis = 1) @DurationMax(days = 1) Duration> healthyTimeout) {

    static final ServerRestartRequest EMPTY =
            new ServerRestartRequest(Optional.empty(), PrimaryRestart.SWITCHOVER, Optional.empty(), Optional.empty());

    public ServerRestartRequest {
        primary = requireNonNullElse(primary, PrimaryRestart.SWITCHOVER);
    }
}
