package dev.holdfast.model.check;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Duration;
import java.util.Optional;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * Overrides of a cluster's {@link HealthCheck} for one region. Omitted fields are inherited.
 *
 * @param port overrides {@code check.port} in this region
 * @param interval overrides {@code check.interval} in this region
 * @param fastInterval overrides {@code check.fastInterval} in this region
 * @param timeout overrides {@code check.timeout} in this region
 * @param rise overrides {@code check.rise} in this region
 * @param fall overrides {@code check.fall} in this region
 * @param degradedAfter overrides {@code check.degradedAfter} in this region
 */
public record RegionalCheck(
        Optional<@Min(1) @Max(65_535) Integer> port,
        Optional<@DurationMin(millis = 50) @DurationMax(hours = 1) Duration> interval,
        Optional<@DurationMin(millis = 50) @DurationMax(hours = 1) Duration> fastInterval,
        Optional<@DurationMin(millis = 10) @DurationMax(minutes = 1) Duration> timeout,
        Optional<@Min(1) @Max(100) Integer> rise,
        Optional<@Min(1) @Max(100) Integer> fall,
        Optional<@DurationMin(millis = 1) @DurationMax(minutes = 1) Duration> degradedAfter) {}
