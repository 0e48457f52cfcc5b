package dev.holdfast.failover.drplan.model;

import static java.util.Objects.requireNonNullElse;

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
 * @param maxErrorPercent a live drill aborts when more of a cluster's responses are errors; default 5
 * @param hold how long a live drill watches the recovered system before it undoes its changes; default 30 s
 * @param schedules at most one per mode; default: none
 */
public record DrillSettings(
        @Min(0) @Max(99) Integer maxErrorPercent,
        @DurationMin(millis = 0) @DurationMax(hours = 24) Duration hold,
        @Size(max = 3) List<@NotNull @Valid Schedule> schedules) {

    static final DrillSettings DEFAULT = new DrillSettings(5, Duration.ofSeconds(30), List.of());

    /**
     * When drills of one mode start.
     *
     * @param timeZone an IANA time zone; default UTC
     */
    public record Schedule(
            @NotNull DrillMode mode,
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
