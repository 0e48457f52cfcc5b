package dev.holdfast.health.alert.decision;

import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.id.Revision;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * Stops the notifications for matching alerts until it ends.
 *
 * @param id silence ID, which is the revision at which it was created
 * @param rule rule that is silenced. Absent if all rules are.
 * @param labels labels that an alert must have
 * @param reason reason
 * @param createdBy name of the caller who created the silence
 * @param startsAt start of the current or next period
 * @param endsAt end of that period
 * @param repeatEvery time between the starts of two periods. Absent if there is only one.
 * @param version revision of the last change
 */
@RecordBuilder
public record Silence(
        long id,
        Optional<AlertType> rule,
        Map<String, String> labels,
        String reason,
        String createdBy,
        Instant startsAt,
        Instant endsAt,
        Optional<Duration> repeatEvery,
        Revision version)
        implements SilenceBuilder.With {

    public Silence {
        labels = Map.copyOf(labels);
    }

    /** Returns whether the silence has not ended. It may not have started yet. */
    public boolean isActive(Instant now) {
        return repeatEvery.isPresent() || now.isBefore(endsAt);
    }

    /** Returns the silence with the times of its current or next period. */
    public Silence at(Instant now) {
        if (now.isBefore(endsAt)) {
            return this;
        }
        return repeatEvery
                .map(interval ->
                        interval.multipliedBy(Duration.between(endsAt, now).dividedBy(interval) + 1))
                .map(shift -> withStartsAt(startsAt.plus(shift)).withEndsAt(endsAt.plus(shift)))
                .orElse(this);
    }

    public boolean matches(AlertKey alert, Instant now) {
        return isActive(now)
                && !now.isBefore(at(now).startsAt())
                && rule.map(alert.rule()::equals).orElse(true)
                && alert.labels().entrySet().containsAll(labels.entrySet());
    }
}
