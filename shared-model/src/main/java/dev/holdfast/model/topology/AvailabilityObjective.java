package dev.holdfast.model.topology;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonInclude;
import jakarta.validation.Valid;
import jakarta.validation.constraints.DecimalMax;
import jakarta.validation.constraints.DecimalMin;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * The availability that a cluster should achieve: the share of good requests for HTTP, and of writable time for
 * PostgreSQL.
 *
 * @param target target in percent, such as {@code 99.9}
 * @param windowDays number of calendar days (UTC), including today, over which the target applies. Defaults to
 *     {@code 30}.
 * @param maintenanceWindows planned downtime, which counts as neither good nor bad and starts no incident. A window
 *     applies only to the time after it is declared. Defaults to none.
 */
public record AvailabilityObjective(
        @NotNull @DecimalMin("90") @DecimalMax("99.9999") Double target,
        @Min(7) @Max(MAX_WINDOW_DAYS) Integer windowDays,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @Size(max = 100)
        List<@NotNull @Valid MaintenanceWindow> maintenanceWindows) {

    public static final int DEFAULT_WINDOW_DAYS = 30;
    public static final int MAX_WINDOW_DAYS = 90;

    public AvailabilityObjective {
        windowDays = requireNonNullElse(windowDays, DEFAULT_WINDOW_DAYS);
        maintenanceWindows = requireNonNullElse(maintenanceWindows, List.of());
    }

    /**
     * A period in which the cluster is not meant to be available.
     *
     * @param start start time (RFC 3339)
     * @param duration length of the period, up to {@code 7d}
     */
    public record MaintenanceWindow(
            @NotNull Instant start,

            @NotNull @DurationMin(seconds = 1) @DurationMax(days = 7)
            Duration duration) {

        boolean contains(Instant time) {
            return !time.isBefore(start) && Duration.between(start, time).compareTo(duration) < 0;
        }
    }

    /** Returns the share of requests or time that may be bad, between 0 and 1. */
    public double errorBudget() {
        return 1 - target / 100;
    }
}
