package dev.holdfast.health.notification;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.store.ClusterStateStore;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.List;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Wires the webhooks and HTTP client for notifications. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(NotificationSettings.class)
class NotificationConfiguration {

    /** How long notifications are delayed after the replica that holds a lease crashes. */
    private static final Duration LEASE_DURATION = Duration.ofSeconds(15);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    @Bean
    WebhookSender webhookSender(NotificationSettings settings) {
        HttpClient http = HttpClient.newBuilder()
                .connectTimeout(settings.timeout())
                .followRedirects(HttpClient.Redirect.NEVER)
                .build();
        return new WebhookSender(http, HoldfastJson.jsonMapper(), settings.timeout());
    }

    @Bean
    CursorDelivery notificationDelivery(
            NotificationSettings settings, ReconcilerRuntime runtime, WebhookSender sender) {
        List<JournalSubscriber> subscribers = settings.webhooks().stream()
                .map(webhook -> new JournalSubscriber(
                        webhook,
                        runtime.store(),
                        sender,
                        settings.maxRetryDuration(),
                        runtime.nanoClock(),
                        runtime.meters()))
                .toList();
        return newDelivery(runtime.store(), subscribers, LEASE_DURATION);
    }

    /** Each webhook has its own worker, so an unresponsive receiver does not block the others. */
    static CursorDelivery newDelivery(ClusterStateStore store, List<JournalSubscriber> subscribers, Duration lease) {
        var options =
                new ControllerOptions("notifications", Math.max(1, subscribers.size()), lease, lease.dividedBy(4));
        return new CursorDelivery(options, store, subscribers, POLL_INTERVAL);
    }
}
