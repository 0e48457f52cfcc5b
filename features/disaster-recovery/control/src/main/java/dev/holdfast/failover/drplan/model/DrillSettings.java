package dev.holdfast.failover.drplan.model;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.id.Identity;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.util.List;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * How a plan is drilled.
 *
 * @param maxErrorPercent percentage of errors in a cluster's responses above which a live drill aborts. Defaults to 5.
 * @param hold how long a live drill watches the recovered system before it undoes its changes. Defaults to {@code 30s}.
 * @param schedules when drills start; at most one schedule per mode
 */
public record DrillSettings(
        @Min(0) @Max(99) Integer maxErrorPercent,
        @DurationMin(millis = 0) @DurationMax(hours = 24) Duration hold,
        @Size(max = 3) List<@NotNull @Valid Schedule> schedules) {

    static final DrillSettings DEFAULT = new DrillSettings(5, Duration.ofSeconds(30), List.of());

    /**
     * When drills of one mode start.
     *
     * @param mode mode of the drills
     * @param cron cron expression, such as {@code 0 6 * * *}
     * @param timeZone IANA time zone of the expression. Defaults to {@code UTC}.
     */
    public record Schedule(
            @Identity @NotNull DrillMode mode,
            @NotNull @Size(max = 200) String cron,
            @Size(max = 64) String timeZone) {

        public Schedule {
            timeZone = requireNonNullElse(timeZone, "UTC");
        }
    }

    public DrillSettings {
        maxErrorPercent = requireNonNullElse(maxErrorPercent, 5);
        hold = requireNonNullElse(hold, Duration.ofSeconds(30));
        schedules = requireNonNullElse(schedules, List.of());
    }
}
