package dev.holdfast.failover.publication.config;

import dev.holdfast.failover.publication.PublicationTimings;
import jakarta.validation.constraints.NotNull;
import java.time.Duration;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/**
 * Settings for publishing cluster endpoints.
 *
 * @param resyncInterval the interval between reads of the published state when nothing has changed
 * @param retryDelay the delay after the first failure, doubled after each further failure
 * @param maxRetryDelay the maximum retry delay
 */
@ConfigurationProperties("holdfast.failover.publication")
@Validated
record PublicationSettings(
        @DefaultValue("30s") @NotNull @DurationMin(millis = 100) @DurationMax(hours = 1)
        Duration resyncInterval,

        @DefaultValue("500ms") @NotNull @DurationMin(millis = 10) @DurationMax(minutes = 1)
        Duration retryDelay,

        @DefaultValue("30s") @NotNull @DurationMin(millis = 10) @DurationMax(minutes = 10)
        Duration maxRetryDelay) {

    PublicationTimings timings(Duration leaseDuration) {
        return new PublicationTimings(resyncInterval, retryDelay, maxRetryDelay, leaseDuration);
    }
}
