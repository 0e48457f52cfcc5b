package dev.holdfast.failover.config;

import dev.holdfast.failover.primary.PrimaryTimings;
import jakarta.validation.constraints.NotNull;
import java.time.Duration;
import java.util.Optional;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/**
 * Settings for reconciling cluster primaries.
 *
 * @param location where this replica runs, as {@code REGION/ZONE} or {@code REGION}. If every replica has one, each
 *     cluster is controlled from outside the location of its primary
 * @param tickInterval the interval between reconciliations of a cluster, unless one is triggered earlier
 * @param leaseTimeToLive how long after a replica fails until another can take over its clusters
 * @param pollInterval the interval between polls of an agent. Keep it well below the {@code timing.freshness} of
 *     clusters. A replica that owns more than 50 clusters polls idle clusters less often
 * @param connectTimeout the timeout for connecting to an agent
 * @param responseTimeout the timeout for an agent's response; a command that takes longer continues and is polled
 */
@ConfigurationProperties("holdfast.failover")
@Validated
public record FailoverSettings(
        Optional<String> location,

        @DefaultValue("200ms") @NotNull @DurationMin(millis = 10) @DurationMax(seconds = 10)
        Duration tickInterval,

        @DefaultValue("2s") @NotNull @DurationMin(millis = 500) @DurationMax(minutes = 1)
        Duration leaseTimeToLive,

        @DefaultValue("250ms") @NotNull @DurationMin(millis = 50) @DurationMax(seconds = 10)
        Duration pollInterval,

        @DefaultValue("500ms") @NotNull @DurationMin(millis = 10) @DurationMax(seconds = 10)
        Duration connectTimeout,

        @DefaultValue("2s") @NotNull @DurationMin(millis = 50) @DurationMax(seconds = 30)
        Duration responseTimeout) {

    public FailoverSettings {
        if (tickInterval.multipliedBy(3).compareTo(leaseTimeToLive) > 0) {
            throw new IllegalArgumentException("holdfast.failover.lease-time-to-live (" + leaseTimeToLive
                    + ") must be at least three times holdfast.failover.tick-interval (" + tickInterval
                    + ")");
        }
    }

    PrimaryTimings timings() {
        return new PrimaryTimings(tickInterval, leaseTimeToLive, pollInterval);
    }
}
