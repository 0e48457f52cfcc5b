package dev.holdfast.health.alert.state;

import dev.holdfast.health.alert.decision.Alert;
import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Severity;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.model.id.DnsLabel;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/**
 * Where alerts are delivered. All replicas of health-service must have the same settings.
 *
 * @param installation names this installation in notifications; unique among those that share an Alertmanager
 * @param externalUrl the gateway's control port as operators reach it, for links to the console and the runbooks
 * @param receivers the receivers by name; none by default
 */
@Validated
@ConfigurationProperties("holdfast.alerts")
public record AlertSettings(
        @DefaultValue("holdfast") String installation,
        @DefaultValue("http://127.0.0.1:9000") URI externalUrl,
        @DefaultValue @Size(max = 20) Map<String, Receiver> receivers) {

    private static final int MIN_SECRET_LENGTH = 8;

    /** The protocol of a receiver. */
    public enum ReceiverType {
        ALERTMANAGER,
        WEBHOOK,
        SLACK
    }

    /**
     * A receiver of alerts.
     *
     * @param type the protocol
     * @param url Alertmanager's base URL, or the URL of the webhook. A {@code user:password@} part is sent as basic
     *     authentication. Redirects are not followed
     * @param secret for a webhook, the key, of at least 8 characters, for the HMAC-SHA256 of the body in
     *     {@code X-Holdfast-Signature: sha256=...}; without it, requests are unsigned
     * @param minSeverity the lowest severity that is delivered
     * @param repeatInterval how often a webhook or Slack is reminded of a firing alert that is neither acknowledged nor
     *     silenced; 0 for never. Alertmanager has a setting of its own
     */
    public record Receiver(
            @NotNull ReceiverType type,
            @NotNull URI url,
            Optional<String> secret,
            @DefaultValue("warning") Severity minSeverity,
            @DefaultValue("4h") Duration repeatInterval) {

        public boolean accepts(Alert alert) {
            return alert.severity().compareTo(minSeverity) >= 0;
        }

        /** Returns whether a reminder of the alert has become due after the first time, and not after the second. */
        public boolean isReminderDue(Alert alert, Instant after, Instant now) {
            return type != ReceiverType.ALERTMANAGER
                    && repeatInterval.isPositive()
                    && alert.acknowledgement().isEmpty()
                    && Duration.between(alert.startedAt(), now).dividedBy(repeatInterval)
                            > Math.max(
                                    0,
                                    Duration.between(alert.startedAt(), after).dividedBy(repeatInterval));
        }

        @Override
        public String toString() {
            return "Receiver[" + type + "]";
        }
    }

    /** Validates here, because a failed constraint would print the secret value. */
    public AlertSettings {
        DnsLabel.require("holdfast.alerts.installation", installation);
        requireHttpUrl("holdfast.alerts.external-url", externalUrl);
        receivers = Map.copyOf(receivers);
        receivers.forEach((name, receiver) -> {
            String prefix = "holdfast.alerts.receivers." + DnsLabel.require("name in holdfast.alerts.receivers", name);
            if (receiver.type() == null) {
                throw new IllegalArgumentException(prefix + ".type must be alertmanager, webhook or slack");
            }
            requireHttpUrl(prefix + ".url", receiver.url());
            if (!receiver.repeatInterval().isZero() && receiver.repeatInterval().toMinutes() < 1) {
                throw new IllegalArgumentException(
                        prefix + ".repeat-interval must be 0 or at least 1m (got " + receiver.repeatInterval() + ")");
            }
            if (receiver.secret()
                    .filter(secret -> secret.length() < MIN_SECRET_LENGTH)
                    .isPresent()) {
                throw new IllegalArgumentException(
                        prefix + ".secret must have at least " + MIN_SECRET_LENGTH + " characters");
            }
        });
    }

    public String consoleUrl() {
        return externalUrl.toString().replaceFirst("/*$", "/");
    }

    /** Returns the console's page for the resource with these labels. */
    public String consoleUrl(Map<String, String> labels) {
        return consoleUrl()
                + (labels.containsKey(Signal.CLUSTER) ? "#/clusters/" + labels.get(Signal.CLUSTER) : "#/alerts");
    }

    public String runbookUrl(AlertType rule) {
        return consoleUrl() + rule.runbookPath();
    }

    private static void requireHttpUrl(String setting, @Nullable URI url) {
        if (url == null
                || url.getHost() == null
                || !List.of("http", "https").contains(String.valueOf(url.getScheme()))) {
            throw new IllegalArgumentException(setting + " must be an http or https URL with a host");
        }
    }
}
