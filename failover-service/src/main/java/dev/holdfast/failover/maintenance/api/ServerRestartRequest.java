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
 * @param reason recorded in the journal; required with {@code force=true}
 * @param primary how to restart a primary; default: switch over first
 * @param restartTimeout how long to wait for the restart; default 5 min, or 1 min for a primary restarted in place
 * @param healthyTimeout how long to wait after that for the server to replicate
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
