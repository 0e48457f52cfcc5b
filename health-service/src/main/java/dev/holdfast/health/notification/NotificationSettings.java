package dev.holdfast.health.notification;

import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.journal.JournalEventType;
import dev.holdfast.model.postgres.Digest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.net.URI;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/**
 * Settings for sending journal events to webhooks.
 *
 * @param webhooks the receivers; none by default
 * @param timeout timeout of one attempt to deliver an event or alerts
 * @param maxRetryDuration how long a delivery is retried before the event is dropped and an error is logged
 */
@Validated
@ConfigurationProperties("holdfast.notifications")
public record NotificationSettings(
        @DefaultValue @Size(max = 20) List<@Valid Webhook> webhooks,

        @DefaultValue("5s") @DurationMin(millis = 100) @DurationMax(seconds = 20)
        Duration timeout,

        @DefaultValue("1h") @DurationMin(seconds = 1) @DurationMax(days = 7)
        Duration maxRetryDuration) {

    public NotificationSettings {
        webhooks = List.copyOf(webhooks);
        Set<URI> urls = new HashSet<>();
        for (Webhook webhook : webhooks) {
            if (!urls.add(webhook.url())) {
                throw new IllegalArgumentException("holdfast.notifications.webhooks has a duplicate URL for "
                        + webhook.origin() + "; list all of its events in one entry");
            }
        }
    }

    /**
     * A webhook receiver.
     *
     * @param url the {@code http} or {@code https} URL that events are posted to; at most 20 distinct URLs. A
     *     {@code user:password@} part is sent as basic authentication. Redirects are not followed
     * @param secret the key, of at least 8 characters, for the HMAC-SHA256 of the body in {@code X-Holdfast-Signature:
     *     sha256=...}; without it, requests are unsigned
     * @param events the event types to send
     * @param regions the regions whose events are sent, including those of their nodes; all by default. Events without
     *     a region are always sent
     */
    public record Webhook(
            @NotNull URI url,
            Optional<String> secret,

            @DefaultValue({
                "NODE_BECAME_HEALTHY",
                "NODE_BECAME_DEGRADED",
                "NODE_BECAME_UNHEALTHY",
                "NODE_HEALTH_BECAME_UNKNOWN",
                "OBSERVER_LOST",
                "OBSERVER_BECAME_ISOLATED",
                "REGION_FAILED",
                "CLUSTER_FAILED_IN_REGION",
                "REGION_FAILOVER_SKIPPED"
            })
            Set<
                            @Pattern(
                                    regexp = JournalEventType.PATTERN,
                                    message = "must be an event type, such as NODE_DECLARED")
                            String>
                    events,

            @DefaultValue Set<RegionId> regions) {

        private static final int MIN_SECRET_LENGTH = 8;

        public Webhook {
            if (url == null || url.getHost() == null || !Set.of("http", "https").contains(url.getScheme())) {
                throw new IllegalArgumentException(
                        "holdfast.notifications.webhooks[].url must be an http or https URL with a host, "
                                + "such as https://alerts.example.com/hook");
            }
            // A failed constraint would print the secret.
            if (secret.filter(key -> key.length() < MIN_SECRET_LENGTH).isPresent()) {
                throw new IllegalArgumentException("holdfast.notifications.webhooks[].secret must have at least "
                        + MIN_SECRET_LENGTH + " characters");
            }
            events = Set.copyOf(events);
            regions = Set.copyOf(regions);
        }

        /** Returns the name of this receiver's cursor and lease. It is a hash, because the URL may be secret. */
        String consumerId() {
            return "notifications-" + Digest.of(url.toString(), 8);
        }

        /** Returns the URL for logs and metrics, without the credentials, path and query, which may be secret. */
        String origin() {
            return url.getScheme() + "://" + url.getHost() + (url.getPort() == -1 ? "" : ":" + url.getPort());
        }

        @Override
        public String toString() {
            return "Webhook[" + origin() + ", " + events + "]";
        }
    }
}
