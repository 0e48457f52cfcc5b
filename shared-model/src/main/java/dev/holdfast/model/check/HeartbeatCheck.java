package dev.holdfast.model.check;

import static java.util.Objects.requireNonNullElse;

import java.time.Duration;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * The settings of a heartbeat check.
 *
 * @param ttl time without a heartbeat after which the check fails. Defaults to {@code 30s}.
 */
public record HeartbeatCheck(
        @DurationMin(seconds = 1) @DurationMax(hours = 24) Duration ttl) {

    public static final HeartbeatCheck DEFAULT = new HeartbeatCheck(Duration.ofSeconds(30));

    public HeartbeatCheck {
        ttl = requireNonNullElse(ttl, Duration.ofSeconds(30));
    }
}
