package dev.holdfast.failover.maintenance;

import dev.holdfast.failover.maintenance.decision.OperationTimeouts;
import jakarta.validation.constraints.NotNull;
import java.time.Duration;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/**
 * Settings for running operations, including the timeouts used when a request specifies none.
 *
 * @param tickInterval the interval between reconciliations of active operations
 * @param leaseTimeToLive how long after a replica fails until another can take over its operations
 * @param retryDelay the delay before retrying after a failure
 * @param connectTimeout the timeout for connecting to another service, a gateway or a hook
 * @param callTimeout the timeout for a response from another service or a gateway
 * @param commandTimeout how long to wait for a requested admin state to be stored
 * @param peersTimeout how long to wait for enough other serving nodes before taking the next node out of service
 * @param restartTimeout how long to wait for a node to restart, and again for it to pass its health checks
 * @param confirmationTimeout how long to wait for an operator to confirm a manual restart
 * @param healthyTimeout how long to wait for an enabled node to receive traffic
 * @param resumeGrace the minimum time that a running step gets after an outage of its reconciler or the store
 */
@ConfigurationProperties("holdfast.operations")
@Validated
public record OperationSettings(
        @DefaultValue("200ms") @NotNull @DurationMin(millis = 10) @DurationMax(minutes = 1)
        Duration tickInterval,

        @DefaultValue("5s") @NotNull @DurationMin(millis = 500) @DurationMax(minutes = 5)
        Duration leaseTimeToLive,

        @DefaultValue("1s") @NotNull @DurationMin(millis = 10) @DurationMax(minutes = 1)
        Duration retryDelay,

        @DefaultValue("1s") @NotNull @DurationMin(millis = 10) @DurationMax(minutes = 1)
        Duration connectTimeout,

        @DefaultValue("3s") @NotNull @DurationMin(millis = 10) @DurationMax(minutes = 1)
        Duration callTimeout,

        @DefaultValue("60s") @NotNull @DurationMin(millis = 1) @DurationMax(days = 1)
        Duration commandTimeout,

        @DefaultValue("2m") @NotNull @DurationMin(millis = 1) @DurationMax(days = 1)
        Duration peersTimeout,

        @DefaultValue("5m") @NotNull @DurationMin(millis = 1) @DurationMax(days = 1)
        Duration restartTimeout,

        @DefaultValue("1h") @NotNull @DurationMin(millis = 1) @DurationMax(days = 7)
        Duration confirmationTimeout,

        @DefaultValue("2m") @NotNull @DurationMin(millis = 1) @DurationMax(days = 1)
        Duration healthyTimeout,

        @DefaultValue("15s") @NotNull @DurationMin(millis = 1) @DurationMax(hours = 1)
        Duration resumeGrace) {

    public OperationSettings {
        if (tickInterval.multipliedBy(3).compareTo(leaseTimeToLive) > 0) {
            throw new IllegalArgumentException("holdfast.operations.lease-time-to-live (" + leaseTimeToLive
                    + ") must be at least three times holdfast.operations.tick-interval (" + tickInterval
                    + "), or leases expire between ticks");
        }
    }

    OperationTimeouts toTimeouts() {
        return new OperationTimeouts(commandTimeout, peersTimeout, restartTimeout, confirmationTimeout, healthyTimeout);
    }

    OperationTimings timings() {
        return new OperationTimings(tickInterval, retryDelay);
    }
}
