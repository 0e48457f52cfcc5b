package dev.holdfast.failover.upgrade;

import static java.util.Objects.requireNonNullElse;

import java.time.Duration;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * A request to move the listeners of an upgrade, in either direction.
 *
 * @param timeLimit how long writes may pause. If the other cluster is not ready by then, the serving one resumes. Defaults to {@code 10s}.
 * @param skipComparison whether the last data comparison is enough. It is not if the primary of either cluster has changed since. Defaults to {@code false}.
 */
record CutoverRequest(
        @DurationMin(millis = 100) @DurationMax(minutes = 1) Duration timeLimit, Boolean skipComparison) {

    @SuppressWarnings("NullAway") // The constructor replaces null with the default.
    static final CutoverRequest DEFAULT = new CutoverRequest(null, null);

    CutoverRequest {
        timeLimit = requireNonNullElse(timeLimit, Duration.ofSeconds(10));
        skipComparison = requireNonNullElse(skipComparison, false);
    }
}
