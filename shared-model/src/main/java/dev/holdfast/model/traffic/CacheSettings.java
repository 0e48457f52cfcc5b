package dev.holdfast.model.traffic;

import static java.util.Objects.requireNonNullElse;

import java.time.Duration;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * The response cache settings, which apply unless a response specifies otherwise.
 *
 * @param staleIfError time after expiry for which a cached response may be served when the nodes fail. {@code 0s}
 *     disables it. Defaults to {@code 1h}.
 */
public record CacheSettings(
        @DurationMin(millis = 0) @DurationMax(hours = 168) Duration staleIfError) {

    public static final CacheSettings DEFAULT = new CacheSettings(Duration.ofHours(1));

    public CacheSettings {
        staleIfError = requireNonNullElse(staleIfError, Duration.ofHours(1));
    }
}
