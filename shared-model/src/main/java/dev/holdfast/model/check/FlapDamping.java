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
 * @param limit number of transitions to {@code DOWN} within {@code window} that triggers damping. Defaults to
 *     {@code 3}.
 * @param window period over which transitions are counted. Defaults to {@code 10m}.
 * @param recoveryPeriod time for which a damped node must pass every check. Defaults to {@code 5m}.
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
