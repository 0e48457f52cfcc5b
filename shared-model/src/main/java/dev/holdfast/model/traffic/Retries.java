package dev.holdfast.model.traffic;

import static java.util.Objects.requireNonNullElse;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Duration;
import java.util.Optional;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * The retry policy of a cluster. A request that may have reached a node is retried only if it is idempotent.
 *
 * @param maxAttempts maximum attempts, each on a different node. A failed connection does not count. 1
 *     disables retries. Defaults to {@code 3}.
 * @param perTryTimeout time after which an idempotent request without response headers is abandoned and sent to another
 *     node, which executes it again. Disabled by default.
 * @param hedge whether a safe request is also sent to another node when its node fails an immediate probe, and an
 *     idempotent one when its node has stalled. Defaults to {@code true}.
 * @param requestTimeout time allowed from the end of the request body to the response headers, over all attempts, after
 *     which the client receives 504. Defaults to {@code 30s}.
 * @param budgetPercent retry budget, as a percentage of the requests in the last 10 seconds. Defaults to {@code 20}.
 * @param budgetMinimumPerSecond retries per second allowed regardless of traffic. Defaults to {@code 3}.
 */
public record Retries(
        @Min(1) @Max(10) Integer maxAttempts,
        Optional<@DurationMin(millis = 10) @DurationMax(hours = 1) Duration> perTryTimeout,
        Boolean hedge,
        @DurationMin(millis = 10) @DurationMax(hours = 1) Duration requestTimeout,
        @Min(0) @Max(100) Integer budgetPercent,
        @Min(0) @Max(10_000) Integer budgetMinimumPerSecond) {

    public static final Retries DEFAULT = new Retries(3, Optional.empty(), true, Duration.ofSeconds(30), 20, 3);

    public Retries {
        maxAttempts = requireNonNullElse(maxAttempts, 3);
        hedge = requireNonNullElse(hedge, true);
        requestTimeout = requireNonNullElse(requestTimeout, Duration.ofSeconds(30));
        budgetPercent = requireNonNullElse(budgetPercent, 20);
        budgetMinimumPerSecond = requireNonNullElse(budgetMinimumPerSecond, 3);
    }

    /** Returns the time after which a response is considered slow: {@code perTryTimeout} if set, otherwise 1 s. */
    public Duration slowResponseTime() {
        return perTryTimeout.orElse(Duration.ofSeconds(1));
    }
}
