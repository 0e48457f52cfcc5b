package dev.holdfast.health.notification;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.health.observer.ObserverSettings;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.Leases;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.List;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Wires the webhooks, threads and HTTP client for notifications. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(NotificationSettings.class)
class NotificationConfiguration {

    /** Time allowed for store access, in addition to one delivery, before another replica takes over. */
    private static final Duration LEASE_MARGIN = Duration.ofSeconds(10);

    @Bean
    NotificationDispatcher notifications(
            NotificationSettings settings,
            ClusterStateStore store,
            Leases leases,
            ObserverSettings observer,
            MeterRegistry meters) {
        HttpClient http = HttpClient.newBuilder()
                .connectTimeout(settings.timeout())
                .followRedirects(HttpClient.Redirect.NEVER)
                .build();
        WebhookSender sender = new WebhookSender(http, HoldfastJson.jsonMapper(), settings.timeout());
        List<WebhookDelivery> deliveries = settings.webhooks().stream()
                .map(webhook -> new WebhookDelivery(
                        webhook, store, sender, settings.maxRetryDuration(), System::nanoTime, meters))
                .toList();
        return new NotificationDispatcher(
                deliveries,
                store,
                leases,
                observer.id().value(),
                settings.timeout().plus(LEASE_MARGIN),
                Thread.ofVirtual().name("notifications-", 0).factory());
    }
}
