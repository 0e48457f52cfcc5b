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
 * @param consecutiveFailures consecutive failures that eject a node: timeouts of an unresponsive node, and resets or
 *     502, 503 or 504 responses to requests that another node then served. 0 disables ejection, except of nodes that
 *     accept no connection. Defaults to
 *     {@code 5}.
 * @param failurePercent failure percentage over 10 seconds and at least 20 requests that ejects a node, if another
 *     node fails hardly any, or the others less than half that rate. 0 disables it. Defaults to {@code 50}.
 * @param slowAfter time to response headers above which a request counts toward {@code failurePercent}. Disabled by
 *     default.
 * @param baseEjectionTime duration of the first ejection, added again for each consecutive one. Defaults to
 *     {@code 10s}.
 * @param maxEjectionTime maximum duration of an ejection. Defaults to {@code 5m}.
 * @param maxEjectionPercent maximum percentage of serving nodes ejected at once, unless a remaining node serves its
 *     requests. 0 disables ejection. Defaults to {@code 50}.
 */
public record Ejection(
        @Min(0) @Max(1000) Integer consecutiveFailures,
        @Min(0) @Max(100) Integer failurePercent,
        Optional<@DurationMin(millis = 1) @DurationMax(hours = 1) Duration> slowAfter,
        @DurationMin(millis = 100) @DurationMax(hours = 1) Duration baseEjectionTime,
        @DurationMin(millis = 100) @DurationMax(hours = 24) Duration maxEjectionTime,
        @Min(0) @Max(100) Integer maxEjectionPercent) {

    public static final Ejection DEFAULT =
            new Ejection(5, 50, Optional.empty(), Duration.ofSeconds(10), Duration.ofMinutes(5), 50);

    public Ejection {
        consecutiveFailures = requireNonNullElse(consecutiveFailures, 5);
        failurePercent = requireNonNullElse(failurePercent, 50);
        baseEjectionTime = requireNonNullElse(baseEjectionTime, Duration.ofSeconds(10));
        maxEjectionTime = requireNonNullElse(maxEjectionTime, Duration.ofMinutes(5));
        maxEjectionPercent = requireNonNullElse(maxEjectionPercent, 50);
    }
}
