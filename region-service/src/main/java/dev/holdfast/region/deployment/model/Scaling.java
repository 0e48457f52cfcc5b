package dev.holdfast.region.deployment.model;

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
 * @param min the minimum number of instances; default 1
 * @param max the maximum number of instances
 * @param nodeRate the target requests per second for each instance
 * @param latency the target mean response time
 * @param cpu the target CPU usage of each instance, as a percentage of one core
 * @param stabilizationWindow how long fewer instances must be sufficient before scaling down; default 5 min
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
