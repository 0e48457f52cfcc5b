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
 * @param required number of nodes that must receive traffic. Defaults to the number of nodes that are not spares.
 * @param stabilization time that a recovered node must stay healthy before its spare is released. Defaults to
 *     {@code 1m}.
 */
public record SpareSettings(
        Optional<@Min(1) @Max(5000) Integer> required,
        @DurationMin(millis = 0) @DurationMax(hours = 24) Duration stabilization) {

    public static final SpareSettings DEFAULT = new SpareSettings(Optional.empty(), Duration.ofMinutes(1));

    public SpareSettings {
        stabilization = requireNonNullElse(stabilization, Duration.ofMinutes(1));
    }
}
