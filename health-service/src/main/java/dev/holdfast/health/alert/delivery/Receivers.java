package dev.holdfast.health.alert.delivery;

import dev.holdfast.health.alert.decision.Alert;
import dev.holdfast.health.alert.decision.AlertDecider;
import dev.holdfast.health.alert.decision.AlertRule;
import dev.holdfast.health.alert.state.AlertSettings;
import dev.holdfast.health.notification.WebhookSender;
import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.platform.signal.SignalSource;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Creates the senders of the configured receivers, and counts, logs and reports their attempts. Thread-safe. */
@Component
public final class Receivers implements SignalSource {

    private static final Logger log = LoggerFactory.getLogger(Receivers.class);

    private final AlertSettings settings;
    private final WebhookSender http;
    private final InstantSource clock;
    private final MeterRegistry meters;

    /** The result of the last delivery to each receiver that this replica serves. */
    private final Map<String, Signal> results = new ConcurrentHashMap<>();

    public Receivers(AlertSettings settings, WebhookSender http, InstantSource clock, MeterRegistry meters) {
        this.settings = settings;
        this.http = http;
        this.clock = clock;
        this.meters = meters;
    }

    public AlertSettings settings() {
        return settings;
    }

    public WebhookSender http() {
        return http;
    }

    public MeterRegistry meters() {
        return meters;
    }

    InstantSource clock() {
        return clock;
    }

    @Override
    public List<Signal> signals() {
        return List.copyOf(results.values());
    }

    /**
     * Sends an alert that fires and resolves at once.
     *
     * @return the error; empty if the receiver has accepted it
     * @throws InterruptedException if interrupted while waiting for the receiver
     */
    public Optional<String> sendTest(String name, String caller) throws InterruptedException {
        Signal signal = new Signal(
                AlertType.RECEIVER_FAILING,
                Map.of(Signal.COMPONENT, name),
                0,
                "This is a test notification, which " + caller + " requested. No action is needed.");
        Alert test = AlertDecider.newAlert(signal, AlertRule.defaultOf(signal.rule()), clock.instant());
        try {
            newSender(name).send(List.of(test, test.withResolvedAt(Optional.of(clock.instant()))), List.of());
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Like {@link #attempt}, and reports the result if a request was made. */
    boolean deliver(String name, Attempt attempt) {
        return attempt(name, () -> {
            try {
                boolean sent = attempt.run();
                if (sent) {
                    report(name, Optional.empty());
                }
                return sent;
            } catch (IOException e) {
                report(
                        name,
                        Optional.of("Receiver %s does not accept notifications: %s.".formatted(name, e.getMessage())));
                throw e;
            }
        });
    }

    private void report(String name, Optional<String> problem) {
        results.put(name, Signal.of(AlertType.RECEIVER_FAILING, Map.of(Signal.COMPONENT, name), problem));
    }

    /** Withdraws the result of a receiver that another replica takes over. */
    void release(String name) {
        results.remove(name);
    }

    /** A call of an {@link AlertSender}, which returns whether it sent a request. */
    interface Attempt {
        boolean run() throws IOException, InterruptedException;
    }

    Set<String> names() {
        return settings.receivers().keySet();
    }

    AlertSettings.Receiver get(String name) {
        return Objects.requireNonNull(settings.receivers().get(name));
    }

    AlertSender newSender(String name) {
        AlertSettings.Receiver receiver = get(name);
        return switch (receiver.type()) {
            case ALERTMANAGER -> new AlertmanagerSender(receiver.url(), settings, http, clock);
            case WEBHOOK -> webhook(receiver, changes -> Notifications.webhook(changes, settings, clock.instant()));
            case SLACK -> webhook(receiver, changes -> Notifications.slack(changes, settings));
        };
    }

    private AlertSender webhook(AlertSettings.Receiver receiver, Function<List<Alert>, Object> body) {
        return (changes, _) -> {
            if (!changes.isEmpty()) {
                http.post(receiver.url(), receiver.secret(), body.apply(changes));
            }
            return !changes.isEmpty();
        };
    }

    /** Returns whether the attempt succeeded. */
    boolean attempt(String name, Attempt attempt) {
        Counter delivered = counter(name, "delivered");
        Counter failed = counter(name, "failed");
        try {
            delivered.increment(attempt.run() ? 1 : 0);
            return true;
        } catch (IOException e) {
            failed.increment();
            log.warn("Cannot deliver alerts to receiver {}, and will retry: {}", name, e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    private Counter counter(String name, String result) {
        return Counter.builder("holdfast.alerts.deliveries")
                .description("Attempts to deliver alerts. Results: delivered, failed (retried later)")
                .tag("receiver", name)
                .tag("result", result)
                .register(meters);
    }
}
