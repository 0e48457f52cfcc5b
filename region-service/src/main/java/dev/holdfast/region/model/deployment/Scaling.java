package dev.holdfast.region.model.deployment;

import static java.util.Objects.requireNonNullElse;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import java.time.Duration;
import java.util.Optional;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * The autoscaling settings for one region. At least one target must be set. With several targets, the one that requires
 * the most instances applies.
 *
 * @param min minimum number of instances. Defaults to {@code 1}.
 * @param max maximum number of instances
 * @param nodeRate target requests per second per instance. Defaults to none.
 * @param latency target mean response time. Defaults to none.
 * @param cpu target CPU usage per instance, in percent of one core. Defaults to none.
 * @param stabilizationWindow time that load must stay low before scaling down. Defaults to {@code 5m}.
 */
public record Scaling(
        @Min(1) @Max(1000) Integer min,
        @NotNull @Min(1) @Max(1000) Integer max,
        Optional<@Min(1) @Max(1_000_000) Integer> nodeRate,
        Optional<@DurationMin(millis = 1) @DurationMax(minutes = 1) Duration> latency,
        Optional<@Min(1) @Max(10_000) Integer> cpu,
        @DurationMin(millis = 0) @DurationMax(hours = 24) Duration stabilizationWindow) {

    public Scaling {
        min = requireNonNullElse(min, 1);
        stabilizationWindow = requireNonNullElse(stabilizationWindow, Duration.ofMinutes(5));
    }

    public int clamp(int nodes) {
        return Math.clamp(nodes, min, Math.max(min, max));
    }

    Scaling withMin(int newMin) {
        return new Scaling(newMin, max, nodeRate, latency, cpu, stabilizationWindow);
    }
}
