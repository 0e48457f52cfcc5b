package dev.holdfast.model.check;

import static java.util.Objects.requireNonNullElse;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Duration;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * Requires a longer recovery period from a node that fails repeatedly.
 *
 * @param limit the number of transitions to DOWN within the window that triggers damping; default 3
 * @param window default 10 min
 * @param recoveryPeriod how long the node must then pass every check before it is UP; default 5 min
 */
public record FlapDamping(
        @Min(2) @Max(100) Integer limit,
        @DurationMin(seconds = 1) @DurationMax(hours = 24) Duration window,
        @DurationMin(seconds = 1) @DurationMax(hours = 24) Duration recoveryPeriod) {

    public FlapDamping {
        limit = requireNonNullElse(limit, 3);
        window = requireNonNullElse(window, Duration.ofMinutes(10));
        recoveryPeriod = requireNonNullElse(recoveryPeriod, Duration.ofMinutes(5));
    }
}
