package dev.holdfast.health.alert.decision;

import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.id.Revision;
import io.soabase.recordbuilder.core.RecordBuilder;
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
 * @param startsAt start time
 * @param endsAt end time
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
        Revision version)
        implements SilenceBuilder.With {

    public Silence {
        labels = Map.copyOf(labels);
    }

    public boolean isActive(Instant now) {
        return now.isBefore(endsAt);
    }

    public boolean matches(AlertKey alert, Instant now) {
        return isActive(now)
                && rule.map(alert.rule()::equals).orElse(true)
                && alert.labels().entrySet().containsAll(labels.entrySet());
    }
}
