package dev.holdfast.health.alert.delivery;

import dev.holdfast.health.alert.decision.Alert;
import dev.holdfast.health.alert.decision.AlertState;
import dev.holdfast.health.alert.state.AlertResources;
import dev.holdfast.health.alert.state.AlertSettings;
import dev.holdfast.model.id.Revision;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.Reconciler;
import dev.holdfast.platform.store.ClusterStateStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Delivers the stored alerts to each receiver, in order and at least once. A receiver's cursor in the store advances
 * only after a delivery, so another replica resumes where a killed one stopped. A failed delivery is retried for as
 * long as the alert is stored.
 */
public final class AlertDelivery implements Reconciler<String> {

    static final Duration REFRESH_INTERVAL = Duration.ofSeconds(25);

    /** Checking for a new revision does not query the store. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /** Keeps a request below the usual body limits, and a chat message readable. */
    private static final int MAX_BATCH = 20;

    private record Change(Revision revision, Alert alert) {}

    private record Backlog(Revision revision, AlertState state, List<Change> changes) {}

    /** What a receiver was last sent. */
    private record Delivered(Backlog backlog, Instant at) {}

    private final ClusterStateStore store;
    private final Receivers receivers;
    private final Map<String, AlertSender> senders = new ConcurrentHashMap<>();
    private final Map<String, Delivered> delivered = new ConcurrentHashMap<>();

    public AlertDelivery(ClusterStateStore store, Receivers receivers) {
        this.store = store;
        this.receivers = receivers;
    }

    @Override
    public Set<String> keys() {
        return receivers.names();
    }

    @Override
    public Optional<String> leaseName(String name) {
        return Optional.of(cursorName(name));
    }

    @Override
    public Duration reconcile(String name, ReconcileContext context) {
        Instant now = receivers.clock().instant();
        Optional<Delivered> recent = Optional.ofNullable(delivered.remove(name))
                .filter(last -> Duration.between(last.at(), now).abs().compareTo(REFRESH_INTERVAL) < 0);
        if (recent.isPresent() && isLatest(recent.get().backlog().revision())) {
            delivered.put(name, recent.get());
            return POLL_INTERVAL;
        }
        Backlog backlog = readBacklog(name, context);
        if (recent.isPresent() && isSettled(backlog, recent.get().backlog())) {
            delivered.put(name, new Delivered(backlog, recent.get().at()));
            return POLL_INTERVAL;
        }
        AlertSettings.Receiver receiver = receivers.get(name);
        AlertSender sender = senders.computeIfAbsent(name, receivers::newSender);
        List<Change> batch = backlog.changes().stream().limit(MAX_BATCH).toList();
        List<Alert> changes =
                batch.stream().map(Change::alert).filter(receiver::accepts).toList();
        List<Alert> firing = backlog.state().firing().stream()
                .filter(alert -> alert.releasedAt().isPresent() && receiver.accepts(alert))
                .toList();
        if (!receivers.attempt(name, () -> sender.send(changes, firing))) {
            return context.backOff();
        }
        if (!batch.isEmpty()) {
            advanceCursor(name, batch.getLast().revision(), context);
        }
        // A failure is retried with the next refresh, so that it does not delay alerts.
        receivers.attempt(name, () -> {
            sender.replaceSilences(backlog.state().silences());
            return false;
        });
        if (batch.size() == backlog.changes().size()) {
            delivered.put(name, new Delivered(backlog, now));
        }
        return POLL_INTERVAL;
    }

    @Override
    public void release(String name) {
        senders.remove(name);
        delivered.remove(name);
    }

    private boolean isLatest(Revision revision) {
        try {
            return store.awaitChangeAfter(Revision.NONE, Duration.ZERO).equals(revision);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    private static boolean isSettled(Backlog current, Backlog last) {
        return current.changes().isEmpty()
                && current.state().firing().equals(last.state().firing())
                && current.state().silences().equals(last.state().silences());
    }

    private Backlog readBacklog(String name, ReconcileContext context) {
        Revision cursor = store.read(view -> view.cursor(cursorName(name)));
        Revision start = cursor.equals(Revision.NONE) ? register(name, context) : cursor;
        return store.read(view -> {
            AlertState state = AlertResources.read(view);
            List<Change> changes = new ArrayList<>();
            long resolvedAfter =
                    Math.max(start.value(), view.cursor(registrationName(name)).value());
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

    /** Starts a new receiver at the oldest firing alert, and records that it has no use for earlier resolutions. */
    private static Revision register(String name, ReconcileContext context) {
        return context.changeStore(change -> {
            Revision start = change.resources(AlertResources.FIRING).stream()
                    .map(alert -> new Revision(alert.id() - 1))
                    .min(Comparator.naturalOrder())
                    .orElse(change.revision());
            change.advanceCursor(cursorName(name), start);
            change.advanceCursor(registrationName(name), change.revision());
            return start;
        });
    }

    private static void advanceCursor(String name, Revision to, ReconcileContext context) {
        context.changeStore(change -> {
            change.advanceCursor(cursorName(name), to);
            return to;
        });
    }

    private static String cursorName(String receiver) {
        return "alerts-" + receiver;
    }

    private static String registrationName(String receiver) {
        return cursorName(receiver) + "/registered";
    }
}
