package dev.holdfast.region.model.evacuation;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.id.ClusterId;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.util.List;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * Defines how a region is drained and failed back. Omitted fields take their defaults.
 *
 * @param stages cumulative percentage of traffic moved at each stage, increasing to 100. Defaults to
 *     {@code [10, 25, 50, 100]}.
 * @param hold time that each stage must stay healthy. Defaults to {@code 1m}.
 * @param maxUtilization maximum utilization of the other regions, in percent. A stage that would exceed it waits.
 *     Defaults to {@code 85}.
 * @param movePrimaries whether database primaries switch over to other regions. Defaults to {@code true}.
 * @param primaries clusters whose primaries move first, in sequence. Defaults to all, sorted by ID.
 * @param stabilizationWindow time that a failed region must stay healthy before automatic failback. Defaults to
 *     {@code 10m}.
 */
public record EvacuationPlan(
        @Size(min = 1, max = 20) List<@NotNull @Min(1) @Max(100) Integer> stages,
        @DurationMin(millis = 0) @DurationMax(days = 1) Duration hold,
        @Min(1) @Max(1000) Integer maxUtilization,
        Boolean movePrimaries,
        @Size(max = 1000) List<@NotNull ClusterId> primaries,
        @DurationMin(millis = 0) @DurationMax(days = 7) Duration stabilizationWindow) {

    public static final EvacuationPlan DEFAULT = new EvacuationPlan(
            List.of(10, 25, 50, 100), Duration.ofMinutes(1), 85, true, List.of(), Duration.ofMinutes(10));

    @SuppressWarnings("NullAway") // Jackson passes null for an absent field.
    public EvacuationPlan {
        stages = requireNonNullElse(stages, List.of(10, 25, 50, 100));
        hold = requireNonNullElse(hold, Duration.ofMinutes(1));
        maxUtilization = requireNonNullElse(maxUtilization, 85);
        movePrimaries = requireNonNullElse(movePrimaries, true);
        primaries = requireNonNullElse(primaries, List.of());
        stabilizationWindow = requireNonNullElse(stabilizationWindow, Duration.ofMinutes(10));
    }
}
