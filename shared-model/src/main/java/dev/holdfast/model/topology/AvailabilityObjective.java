package dev.holdfast.model.topology;

import static java.util.Objects.requireNonNullElse;

import jakarta.validation.constraints.DecimalMax;
import jakarta.validation.constraints.DecimalMin;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;

/**
 * The availability that a cluster should achieve: the share of good requests for HTTP, and of writable time for
 * PostgreSQL.
 *
 * @param target target in percent, such as {@code 99.9}
 * @param windowDays number of calendar days (UTC), including today, over which the target applies. Defaults to
 *     {@code 30}.
 */
public record AvailabilityObjective(
        @NotNull @DecimalMin("90") @DecimalMax("99.9999") Double target,
        @Min(7) @Max(MAX_WINDOW_DAYS) Integer windowDays) {

    public static final int DEFAULT_WINDOW_DAYS = 30;
    public static final int MAX_WINDOW_DAYS = 90;

    public AvailabilityObjective {
        windowDays = requireNonNullElse(windowDays, DEFAULT_WINDOW_DAYS);
    }

    /** Returns the share of requests or time that may be bad, between 0 and 1. */
    public double errorBudget() {
        return 1 - target / 100;
    }
}
