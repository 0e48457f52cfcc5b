package dev.holdfast.region.model.deployment;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.id.RegionId;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.util.List;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * Defines how a deployment proceeds through the regions. Omitted fields take their defaults.
 *
 * @param strategy strategy within each region
 * @param waves groups of regions, deployed in sequence. Unlisted regions go last. Defaults to all regions at once.
 * @param bakeTime time that each wave must serve all its traffic without failing, before the next wave starts or the
 *     deployment succeeds. Defaults to {@code 5m}.
 * @param progressDeadline time without progress after which a region fails. Defaults to {@code 10m}.
 * @param onFailure action in the other regions when one fails. The failed region always rolls back. Defaults to
 *     {@code HALT}.
 */
public record RolloutPlan(
        @Valid Strategy strategy,
        @Size(max = 100) List<@NotEmpty List<@NotNull RegionId>> waves,
        @DurationMin(millis = 0) @DurationMax(days = 7) Duration bakeTime,

        @DurationMin(seconds = 1) @DurationMax(days = 1) Duration progressDeadline,

        OnFailure onFailure) {

    public static final RolloutPlan DEFAULT =
            new RolloutPlan(Strategy.DEFAULT, List.of(), Duration.ofMinutes(5), Duration.ofMinutes(10), OnFailure.HALT);

    /** What happens to the other regions when one fails. The failed region always rolls back. */
    public enum OnFailure {
        /** The other regions continue, including later waves. */
        CONTINUE,
        /** The other regions are unchanged until an operator resumes or aborts the deployment. */
        HALT,
        /** The other regions also roll back. */
        ROLLBACK_ALL
    }

    public RolloutPlan {
        strategy = requireNonNullElse(strategy, Strategy.DEFAULT);
        waves = requireNonNullElse(waves, List.of());
        bakeTime = requireNonNullElse(bakeTime, Duration.ofMinutes(5));
        progressDeadline = requireNonNullElse(progressDeadline, Duration.ofMinutes(10));
        onFailure = requireNonNullElse(onFailure, OnFailure.HALT);
    }
}
