package dev.holdfast.health.alert.delivery;

import dev.holdfast.health.alert.decision.Alert;
import dev.holdfast.health.alert.decision.AlertDecider;
import dev.holdfast.health.alert.decision.AlertRule;
import dev.holdfast.health.alert.decision.AlertState;
import dev.holdfast.health.alert.state.AlertResources;
import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.Reconciler;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StoreException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises {@code STORE_UNAVAILABLE} without the store. No lease can be acquired during an outage, so each replica that
 * notices it sends its own alert. The alert exists only in this process, and uses the rule and the silences that were
 * last read.
 */
public final class StoreOutageDelivery implements Reconciler<String> {

    private static final Logger log = LoggerFactory.getLogger(StoreOutageDelivery.class);

    private static final Duration INTERVAL = Duration.ofSeconds(2);

    /** Bounds the memory for a receiver that is down while the store flaps. */
    private static final int MAX_UNDELIVERED = 100;

    /** The progress of one receiver. Only the reconciliation of that receiver uses it. */
    private static final class Outbox {
        final AlertSender sender;
        final Deque<Alert> undelivered = new ArrayDeque<>();
        AlertState settings = new AlertState(Instant.EPOCH, List.of(), List.of(), List.of());
        Optional<Alert> firing = Optional.empty();
        Instant refreshedAt = Instant.EPOCH;

        Outbox(AlertSender sender) {
            this.sender = sender;
        }
    }

    private final ClusterStateStore store;
    private final Receivers receivers;
    private final Supplier<Optional<Instant>> failingSince;
    private final ObserverId self;
    private final Map<String, Outbox> outboxes = new ConcurrentHashMap<>();

    /** @param failingSince since when this replica's writes to the store have failed, on the local clock */
    public StoreOutageDelivery(
            ClusterStateStore store, Receivers receivers, Supplier<Optional<Instant>> failingSince, ObserverId self) {
        this.store = store;
        this.receivers = receivers;
        this.failingSince = failingSince;
        this.self = self;
    }

    @Override
    public ControllerOptions options() {
        return AlertSubscriber.options("store-outage");
    }

    @Override
    public Set<String> keys() {
        return receivers.names();
    }

    @Override
    public Optional<String> leaseName(String name) {
        return Optional.empty();
    }

    @Override
    public Duration reconcile(String name, ReconcileContext context) {
        Outbox outbox = outboxes.computeIfAbsent(name, _ -> new Outbox(receivers.newSender(name)));
        Instant now = receivers.clock().instant();
        Optional<Instant> outage = failingSince.get();
        boolean refresh =
                Duration.between(outbox.refreshedAt, now).abs().compareTo(AlertSubscriber.REFRESH_INTERVAL) >= 0;
        if (outage.isEmpty()) {
            outbox.firing.ifPresent(alert -> outbox.undelivered.add(alert.withResolvedAt(Optional.of(now))));
            outbox.firing = Optional.empty();
            if (refresh) {
                readSettings(outbox);
            }
        } else if (outbox.firing.isEmpty()) {
            outbox.firing = findDueAlert(outbox.settings, outage.get(), now).filter(receivers.get(name)::accepts);
            outbox.firing.ifPresent(outbox.undelivered::add);
        }
        while (outbox.undelivered.size() > MAX_UNDELIVERED) {
            outbox.undelivered.removeFirst();
        }
        if (refresh || !outbox.undelivered.isEmpty()) {
            if (!receivers.attempt(
                    name,
                    () -> outbox.sender.send(
                            List.copyOf(outbox.undelivered),
                            outbox.firing.stream().toList()))) {
                return context.backOff();
            }
            outbox.undelivered.clear();
            outbox.refreshedAt = now;
        }
        return INTERVAL;
    }

    private void readSettings(Outbox outbox) {
        try {
            outbox.settings = store.read(AlertResources::read);
        } catch (StoreException e) {
            log.debug("Cannot read the alert rules; keeping the previous ones", e);
        }
    }

    private Optional<Alert> findDueAlert(AlertState settings, Instant since, Instant now) {
        AlertRule rule = settings.rule(AlertType.STORE_UNAVAILABLE);
        Signal signal = Signal.of(
                rule.id(),
                Map.of(Signal.COMPONENT, self.value()),
                Optional.of(
                        self
                                + " cannot write to the store. Without the store, there are no failovers and no other alerts."));
        if (!rule.enabled() || now.isBefore(since.plus(rule.pendingPeriod()))) {
            return Optional.empty();
        }
        return Optional.of(AlertDecider.newAlert(signal, rule, since).withId(since.toEpochMilli()))
                .filter(alert -> settings.silences().stream().noneMatch(silence -> silence.matches(alert.key(), now)));
    }
}
