package dev.holdfast.health.alert;

import dev.holdfast.api.VisibleText;
import dev.holdfast.health.alert.decision.Alert;
import dev.holdfast.health.alert.decision.AlertDecision;
import dev.holdfast.health.alert.decision.AlertState;
import dev.holdfast.health.alert.decision.Silence;
import dev.holdfast.health.alert.state.AlertEvent;
import dev.holdfast.health.alert.state.AlertResources;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.platform.store.ResourceType;
import dev.holdfast.platform.store.StateChange;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Stores the changes of one decision in batches, so that the number of statements does not depend on their number. */
final class AlertWriter {

    static final Duration HISTORY = Duration.ofDays(30);

    /** Limits how long one transaction holds the revision lock, for which a failover may be waiting. */
    static final int MAX_CHANGES = 50;

    private static final String ACTOR = "health-service";
    private static final int MAX_SUMMARY_LENGTH = 1000;

    private final AlertState state;
    private final List<JournalEntry> events = new ArrayList<>();
    private final List<Alert> firing = new ArrayList<>();
    private final List<AlertResources.ResolvedAlert> resolved = new ArrayList<>();
    private final List<ResourceType.Id> deleted = new ArrayList<>();

    /** The revision that the last of the events will have. */
    private Revision latest;

    private AlertWriter(AlertState state, Revision latest) {
        this.state = state;
        this.latest = latest;
    }

    /** Stores up to {@link #MAX_CHANGES} changes, each with its event, and prunes the history. */
    static void write(StateChange change, AlertDecision decision) {
        AlertWriter writer = new AlertWriter(AlertResources.read(change), change.revision());
        writer.collect(decision.fire(), writer::fire);
        writer.collect(decision.release(), writer::unsilence);
        writer.collect(decision.resolve(), writer::resolve);
        writer.collect(decision.endedSilences(), writer::expire);
        Instant oldest = change.now().minus(HISTORY);
        AlertResources.resolvedAfter(change, 0, 2 * MAX_CHANGES).stream()
                .filter(alert -> alert.resolvedAt().orElseThrow().isBefore(oldest))
                .forEach(alert -> writer.deleted.add(
                        AlertResources.RESOLVED.id(alert.version().value())));
        change.recordAll(writer.events);
        change.putResources(AlertResources.FIRING, writer.firing);
        change.putResources(AlertResources.RESOLVED, writer.resolved);
        change.deleteResources(writer.deleted);
    }

    private <T> void collect(List<T> changes, Consumer<T> action) {
        changes.stream().limit(MAX_CHANGES - events.size()).forEach(action);
    }

    private void fire(Alert unstored) {
        Revision revision = latest.next();
        boolean silenced = !state.silencesOf(unstored.key()).isEmpty();
        Alert alert = unstored.with()
                .id(revision.value())
                .summary(VisibleText.sanitize(unstored.summary().replaceAll("\\s+", " "), MAX_SUMMARY_LENGTH))
                .releasedAt(silenced ? Optional.empty() : Optional.of(revision))
                .build();
        record(AlertEvent.ALERT_FIRED, alert, (silenced ? "fired, silenced: " : "fired: ") + alert.summary());
        firing.add(alert);
    }

    private void unsilence(Alert alert) {
        record(AlertEvent.ALERT_UNSILENCED, alert, "is no longer silenced: " + alert.summary());
        firing.add(alert.withReleasedAt(Optional.of(latest)));
    }

    private void resolve(AlertDecision.Resolution resolution) {
        Alert alert = resolution.alert();
        record(AlertEvent.ALERT_RESOLVED, alert, "resolved, because " + resolution.reason() + ".");
        deleted.add(AlertResources.FIRING.id(alert.id()));
        resolved.add(new AlertResources.ResolvedAlert(
                alert.withResolvedAt(Optional.of(state.now())).withVersion(latest), Revision.NONE));
    }

    private void expire(Silence silence) {
        record(JournalEntry.of(AlertEvent.SILENCE_ENDED, ACTOR, "Silence " + silence.id() + " expired.")
                .with(Map.of("silence", silence.id())));
        deleted.add(AlertResources.SILENCE.id(silence.id()));
    }

    private void record(AlertEvent type, Alert alert, String predicate) {
        String message = "Alert %d (%s) %s".formatted(alert.id(), alert.rule(), predicate);
        record(AlertResources.event(type, ACTOR, alert, message));
    }

    private void record(JournalEntry event) {
        events.add(event);
        latest = latest.next();
    }
}
