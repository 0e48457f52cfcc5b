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
 * @param id the revision at which it was created
 * @param rule matches all rules if empty
 * @param labels an alert must have each of these labels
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
