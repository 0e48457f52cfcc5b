package dev.holdfast.health.alert.delivery;

import dev.holdfast.health.alert.decision.Alert;
import dev.holdfast.health.alert.decision.AlertState;
import dev.holdfast.health.alert.state.AlertResources;
import dev.holdfast.health.alert.state.AlertSettings;
import dev.holdfast.health.notification.CursorDelivery;
import dev.holdfast.health.notification.Subscriber;
import dev.holdfast.model.id.Revision;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateChange;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sends the stored alerts to one receiver. A failed delivery is retried for as long as the alert is stored. */
public final class AlertSubscriber implements Subscriber {

    static final Duration REFRESH_INTERVAL = Duration.ofSeconds(25);

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /** Keeps a request below the usual body limits, and a chat message readable. */
    private static final int MAX_BATCH = 20;

    private record Change(Revision revision, Alert alert) {}

    private record Backlog(Revision revision, AlertState state, List<Change> changes) {}

    /** What the receiver was last sent. */
    private record Delivered(Backlog backlog, Instant at) {}

    private final ClusterStateStore store;
    private final Receivers receivers;
    private final String receiverName;
    private @Nullable AlertSender sender;
    private Optional<Delivered> delivered = Optional.empty();

    /** Reminders are due at fixed times after an alert's start, so a replica that takes over needs no record of them. */
    private Optional<Instant> remindedUntil = Optional.empty();

    private AlertSubscriber(ClusterStateStore store, Receivers receivers, String receiverName) {
        this.store = store;
        this.receivers = receivers;
        this.receiverName = receiverName;
    }

    /** Returns the reconciler that delivers alerts to all receivers. */
    public static CursorDelivery newDelivery(ClusterStateStore store, Receivers receivers) {
        return new CursorDelivery(
                options("alert-delivery"),
                store,
                receivers.names().stream()
                        .map(name -> new AlertSubscriber(store, receivers, name))
                        .toList(),
                POLL_INTERVAL);
    }

    @Override
    public String name() {
        return "alerts-" + receiverName;
    }

    /** Starts a new receiver at the oldest firing alert, and records that it has no use for earlier resolutions. */
    @Override
    public Revision register(StateChange change) {
        change.advanceCursor(registrationName(), change.revision());
        return change.resources(AlertResources.FIRING).stream()
                .map(alert -> new Revision(alert.id() - 1))
                .min(Comparator.naturalOrder())
                .orElse(change.revision());
    }

    @Override
    public boolean needsRefresh() {
        return recentDelivery().isEmpty();
    }

    private Optional<Delivered> recentDelivery() {
        Instant now = receivers.clock().instant();
        return delivered.filter(last -> Duration.between(last.at(), now).abs().compareTo(REFRESH_INTERVAL) < 0);
    }

    @Override
    public Outcome deliver(Cursor cursor) {
        Instant now = receivers.clock().instant();
        Backlog backlog = readBacklog(cursor.position());
        if (recentDelivery().filter(last -> isSettled(backlog, last.backlog())).isPresent()) {
            return new CaughtUp(backlog.revision());
        }
        delivered = Optional.empty();
        AlertSettings.Receiver receiver = receivers.get(receiverName);
        AlertSender current = Objects.requireNonNullElseGet(sender, () -> receivers.newSender(receiverName));
        sender = current;
        List<Change> batch = backlog.changes().stream().limit(MAX_BATCH).toList();
        List<Alert> changes = new ArrayList<>(
                batch.stream().map(Change::alert).filter(receiver::accepts).toList());
        List<Alert> firing = backlog.state().firing().stream()
                .filter(alert -> alert.releasedAt().isPresent() && receiver.accepts(alert))
                .toList();
        Instant after = remindedUntil.orElse(now);
        Set<Long> changed =
                backlog.changes().stream().map(change -> change.alert().id()).collect(Collectors.toSet());
        firing.stream()
                .filter(alert -> receiver.isReminderDue(alert, after, now)
                        && !changed.contains(alert.id())
                        && backlog.state().silencesOf(alert.key()).isEmpty())
                .sorted(Comparator.comparing(Alert::severity).reversed())
                .limit(MAX_BATCH)
                .forEach(changes::add);
        if (!receivers.deliver(receiverName, () -> current.send(changes, firing))) {
            return new Failed();
        }
        remindedUntil = Optional.of(now);
        if (!batch.isEmpty()) {
            cursor.advance(batch.getLast().revision());
        }
        // A failure is retried with the next refresh, so that it does not delay alerts.
        receivers.attempt(receiverName, () -> {
            current.replaceSilences(backlog.state().silences());
            return false;
        });
        if (batch.size() < backlog.changes().size()) {
            return new Pending(POLL_INTERVAL);
        }
        delivered = Optional.of(new Delivered(backlog, now));
        return new CaughtUp(backlog.revision());
    }

    @Override
    public void release() {
        sender = null;
        receivers.release(receiverName);
        remindedUntil = Optional.empty();
        delivered = Optional.empty();
    }

    private static boolean isSettled(Backlog current, Backlog last) {
        return current.changes().isEmpty()
                && current.state().firing().equals(last.state().firing())
                && current.state().silences().equals(last.state().silences());
    }

    private Backlog readBacklog(Revision start) {
        return store.read(view -> {
            AlertState state = AlertResources.read(view);
            List<Change> changes = new ArrayList<>();
            long resolvedAfter =
                    Math.max(start.value(), view.cursor(registrationName()).value());
            List<Alert> resolved = AlertResources.resolvedAfter(view, resolvedAfter, Integer.MAX_VALUE);
            Stream.concat(state.firing().stream(), resolved.stream())
                    .forEach(alert -> alert.releasedAt().ifPresent(released -> {
                        if (released.isAfter(start)) {
                            changes.add(new Change(released, alert.withResolvedAt(Optional.empty())));
                        }
                        if (alert.resolvedAt().isPresent()) {
                            changes.add(new Change(alert.version(), alert));
                        }
                    }));
            changes.sort(Comparator.comparing(Change::revision));
            return new Backlog(view.revision(), state, changes);
        });
    }

    private String registrationName() {
        return name() + "/registered";
    }

    /** Returns the options of a controller that evaluates or delivers alerts. Its crash delays them by 15 s. */
    public static ControllerOptions options(String name) {
        return new ControllerOptions(
                name,
                ControllerOptions.WORKER_PER_KEY,
                Duration.ofSeconds(15),
                Duration.ofSeconds(3),
                Duration.ofSeconds(20));
    }
}
