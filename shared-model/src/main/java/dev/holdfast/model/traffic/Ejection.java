package dev.holdfast.model.traffic;

import static java.util.Objects.requireNonNullElse;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Duration;
import java.util.Optional;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * The outlier detection settings, with which a gateway ejects a node independently of health checks.
 *
 * @param consecutiveFailures the threshold for consecutive refused, reset or timed-out attempts and 502, 503 or 504
 *     responses; default 5; 0 disables ejection
 * @param failurePercent the failure rate over the last 10 s, with at least 20 requests, at which a node is ejected if
 *     the other nodes fail at less than half that rate; default 50; 0 disables this
 * @param slowAfter responses whose headers take longer count as failures for {@code failurePercent}; default: disabled
 * @param baseEjectionTime the duration of the first ejection; each consecutive ejection adds this time; default 10 s
 * @param maxEjectionTime default 5 min
 * @param maxEjectionPercent the maximum percentage of serving nodes that are ejected, including the new ejection;
 *     default 50
 */
public record Ejection(
        @Min(0) @Max(1000) Integer consecutiveFailures,
        @Min(0) @Max(100) Integer failurePercent,
        Optional<@DurationMin(millis = 1) @DurationMax(hours = 1) Duration> slowAfter,
        @DurationMin(millis = 100) @DurationMax(hours = 1) Duration baseEjectionTime,
        @DurationMin(millis = 100) @DurationMax(hours = 24) Duration maxEjectionTime,
        @Min(0) @Max(100) Integer maxEjectionPercent) {

    public static final Ejection DEFAULT = new Ejection(5, Duration.ofSeconds(10), Duration.ofMinutes(5), 50);

    public Ejection {
        consecutiveFailures = requireNonNullElse(consecutiveFailures, 5);
        failurePercent = requireNonNullElse(failurePercent, 50);
        baseEjectionTime = requireNonNullElse(baseEjectionTime, Duration.ofSeconds(10));
        maxEjectionTime = requireNonNullElse(maxEjectionTime, Duration.ofMinutes(5));
        maxEjectionPercent = requireNonNullElse(maxEjectionPercent, 50);
    }

    /** Creates settings with the default failure rate and no slow-response threshold. */
    public Ejection(
            Integer consecutiveFailures,
            Duration baseEjectionTime,
            Duration maxEjectionTime,
            Integer maxEjectionPercent) {
        this(consecutiveFailures, 50, Optional.empty(), baseEjectionTime, maxEjectionTime, maxEjectionPercent);
    }
}
