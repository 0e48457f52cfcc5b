package dev.holdfast.failover.drplan.model;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.api.VisibleText;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * The steps that recover from a disaster, and the objectives that they must meet.
 *
 * @param description what the plan recovers from
 * @param objectives targets that drills are measured against
 * @param steps steps of the recovery
 * @param drills limits and schedules of drills
 */
public record DrPlanSpec(
        Optional<@Size(max = 1000) @Pattern(regexp = VisibleText.PATTERN, message = VisibleText.MESSAGE) String>
                description,
        @NotNull @Valid Objectives objectives,
        @NotEmpty @Size(max = 100) List<@NotNull @Valid DrStep> steps,
        @Valid DrillSettings drills) {

    /**
     * The targets of a recovery.
     *
     * @param rto recovery time objective, which is how long the plan may take
     * @param rpo recovery point objective, which is the period of acknowledged writes that may be lost
     * @param backupAge age of the newest backup above which a restore step is at risk. Defaults to {@code 48h}.
     */
    public record Objectives(
            @NotNull @DurationMin(seconds = 1) @DurationMax(days = 30)
            Duration rto,

            @NotNull @DurationMin(millis = 0) @DurationMax(days = 30)
            Duration rpo,

            @DurationMin(seconds = 1) @DurationMax(days = 366)
            Duration backupAge) {

        public Objectives {
            backupAge = requireNonNullElse(backupAge, Duration.ofDays(2));
        }
    }

    public DrPlanSpec {
        drills = requireNonNullElse(drills, DrillSettings.DEFAULT);
    }

    public Optional<DrStep> step(String id) {
        return steps.stream().filter(step -> step.id().equals(id)).findFirst();
    }

    /** Returns the IDs of the steps that must finish before this one: by default, the one that is listed before it. */
    public List<String> dependenciesOf(DrStep step) {
        int index = steps.indexOf(step);
        return step.dependsOn()
                .orElseGet(() ->
                        index == 0 ? List.of() : List.of(steps.get(index - 1).id()));
    }
}
