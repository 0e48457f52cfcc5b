package dev.holdfast.health.notification;

import dev.holdfast.health.notification.NotificationSettings.Webhook;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.Reconciler;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Sends events to all webhooks, each from the replica that holds the webhook's lease. Each webhook has its own worker,
 * so an unresponsive receiver does not block the others.
 */
final class NotificationReconciler implements Reconciler<Webhook> {

    /** Checking for new events does not query the store. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final Map<Webhook, WebhookDelivery> deliveries;

    private NotificationReconciler(List<WebhookDelivery> deliveries) {
        this.deliveries = deliveries.stream()
                .collect(Collectors.toUnmodifiableMap(WebhookDelivery::webhook, Function.identity()));
    }

    /** Returns a controller that is not started yet. */
    static Controller<Webhook> newController(
            ReconcilerRuntime runtime, List<WebhookDelivery> deliveries, Duration leaseDuration) {
        return runtime.newController(
                new ControllerOptions(
                        "notifications", Math.max(1, deliveries.size()), leaseDuration, leaseDuration.dividedBy(4)),
                new NotificationReconciler(deliveries));
    }

    @Override
    public Set<Webhook> keys() {
        return deliveries.keySet();
    }

    @Override
    public Optional<String> leaseName(Webhook webhook) {
        return Optional.of("notifications-" + webhook.consumerId());
    }

    @Override
    public Duration reconcile(Webhook webhook, ReconcileContext context) {
        try {
            return Objects.requireNonNull(deliveries.get(webhook))
                    .deliver(context.lease())
                    .orElse(POLL_INTERVAL);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return POLL_INTERVAL;
        }
    }
}
