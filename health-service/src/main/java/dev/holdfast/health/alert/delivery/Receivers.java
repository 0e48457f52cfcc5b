package dev.holdfast.health.alert.delivery;

import dev.holdfast.health.alert.decision.Alert;
import dev.holdfast.health.alert.state.AlertSettings;
import dev.holdfast.health.notification.WebhookSender;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the senders of the configured receivers, and counts and logs their attempts. Thread-safe. */
public record Receivers(AlertSettings settings, WebhookSender http, InstantSource clock, MeterRegistry meters) {

    private static final Logger log = LoggerFactory.getLogger(Receivers.class);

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
