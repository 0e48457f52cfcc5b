package dev.holdfast.model.topology;

import static java.util.Objects.requireNonNullElse;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Duration;
import java.util.Optional;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * Defines when the spares of an N+1 cluster receive traffic. Omitted fields take their defaults.
 *
 * @param required the number of nodes that must be serving; default: the number of regular nodes
 * @param stabilization how long a recovered node must be healthy before a spare is released; default 1 min
 */
public record SpareSettings(
        Optional<@Min(1) @Max(5000) Integer> required,
        @DurationMin(millis = 0) @DurationMax(hours = 24) Duration stabilization) {

    public static final SpareSettings DEFAULT = new SpareSettings(Optional.empty(), Duration.ofMinutes(1));

    public SpareSettings {
        stabilization = requireNonNullElse(stabilization, Duration.ofMinutes(1));
    }
}
