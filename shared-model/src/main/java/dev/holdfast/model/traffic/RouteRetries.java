package dev.holdfast.model.traffic;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Duration;
import java.util.Optional;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * Overrides fields of a cluster's {@link Retries} for one route. All routes share the cluster's retry budget.
 *
 * @param maxAttempts total number of attempts. Defaults to the cluster's value.
 * @param perTryTimeout time after which an idempotent request is sent to another node. Defaults to the cluster's value.
 * @param hedge whether safe requests to an unresponsive node are hedged. Defaults to the cluster's value.
 * @param requestTimeout time until response headers, across all attempts. Defaults to the cluster's value.
 */
public record RouteRetries(
        Optional<@Min(1) @Max(10) Integer> maxAttempts,
        Optional<@DurationMin(millis = 10) @DurationMax(hours = 1) Duration> perTryTimeout,
        Optional<Boolean> hedge,
        Optional<@DurationMin(millis = 10) @DurationMax(hours = 1) Duration> requestTimeout) {

    /** Returns overrides for all fields that {@code policy} has. */
    public static RouteRetries of(Retries policy) {
        return new RouteRetries(
                Optional.of(policy.maxAttempts()),
                policy.perTryTimeout(),
                Optional.of(policy.hedge()),
                Optional.of(policy.requestTimeout()));
    }

    /** Returns the effective policy of the route. Absent fields have the cluster's value. */
    public Retries applyTo(Retries cluster) {
        return new Retries(
                maxAttempts.orElse(cluster.maxAttempts()),
                perTryTimeout.or(cluster::perTryTimeout),
                hedge.orElse(cluster.hedge()),
                requestTimeout.orElse(cluster.requestTimeout()),
                cluster.budgetPercent(),
                cluster.budgetMinimumPerSecond());
    }
}
