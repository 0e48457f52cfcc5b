package dev.holdfast.api;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonProperty;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Duration;
import java.util.Optional;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;
import org.jspecify.annotations.Nullable;

/**
 * A request to inject a fault for a drill. At least one of {@code delay} and {@code abort} must be set.
 *
 * @param delay the delay added to each affected request
 * @param abort the HTTP status that the gateway returns instead of forwarding the request
 * @param percent the percentage of requests affected; default 100
 * @param length {@code for} in JSON: the time after which the fault expires, 1 s to 24 h
 */
public record FaultRequest(
        Optional<@DurationMin(millis = 1) @DurationMax(minutes = 1) Duration> delay,
        Optional<@Min(400) @Max(599) Integer> abort,
        @Min(1) @Max(100) Integer percent,
        @JsonProperty("for") @Nullable Duration length) {

    public FaultRequest {
        percent = requireNonNullElse(percent, 100);
    }
}
