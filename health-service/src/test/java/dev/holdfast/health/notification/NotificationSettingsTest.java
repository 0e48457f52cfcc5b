package dev.holdfast.health.notification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.health.notification.NotificationSettings.Webhook;
import dev.holdfast.model.id.RegionId;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.context.ConfigurationPropertiesAutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.validation.autoconfigure.ValidationAutoConfiguration;

/** Pins the names and defaults of the notification settings. */
class NotificationSettingsTest {

    private static final String FIRST = "holdfast.notifications.webhooks[0].";

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    ConfigurationPropertiesAutoConfiguration.class, ValidationAutoConfiguration.class))
            .withUserConfiguration(Wiring.class);

    @EnableConfigurationProperties(NotificationSettings.class)
    static class Wiring {}

    @Test
    void hasNoWebhooksByDefault() {
        runner.run(context -> {
            NotificationSettings settings = context.getBean(NotificationSettings.class);
            assertThat(settings.webhooks()).isEmpty();
            assertThat(settings.timeout()).isEqualTo(Duration.ofSeconds(5));
            assertThat(settings.maxRetryDuration()).isEqualTo(Duration.ofHours(1));
        });
    }

    @Test
    void webhookRequiresOnlyUrl() {
        runner.withPropertyValues(FIRST + "url=https://me:password@alerts.example.com/hook?key=1")
                .run(context -> {
                    Webhook webhook = context.getBean(NotificationSettings.class)
                            .webhooks()
                            .getFirst();
                    assertThat(webhook.secret()).isEmpty();
                    assertThat(webhook.events())
                            .containsExactlyInAnyOrder(
                                    "NODE_BECAME_HEALTHY",
                                    "NODE_BECAME_DEGRADED",
                                    "NODE_BECAME_UNHEALTHY",
                                    "NODE_HEALTH_BECAME_UNKNOWN",
                                    "REGION_FAILED",
                                    "CLUSTER_FAILED_IN_REGION",
                                    "REGION_FAILOVER_SKIPPED",
                                    "OBSERVER_LOST",
                                    "OBSERVER_BECAME_ISOLATED");
                    assertThat(webhook.origin()).isEqualTo("https://alerts.example.com");
                    assertThat(webhook.toString()).doesNotContain("key=1", "password");
                });
    }

    @Test
    void bindsEverySetting() {
        runner.withPropertyValues(
                        FIRST + "url=http://127.0.0.1:9/x",
                        FIRST + "secret=long enough",
                        FIRST + "events=OPERATION_FAILED",
                        FIRST + "regions=eu,us",
                        "holdfast.notifications.timeout=2s",
                        "holdfast.notifications.max-retry-duration=10m")
                .run(context -> {
                    NotificationSettings settings = context.getBean(NotificationSettings.class);
                    assertThat(settings.webhooks())
                            .containsExactly(new Webhook(
                                    URI.create("http://127.0.0.1:9/x"),
                                    Optional.of("long enough"),
                                    Set.of("OPERATION_FAILED"),
                                    Set.of(new RegionId("eu"), new RegionId("us"))));
                    assertThat(settings.timeout()).isEqualTo(Duration.ofSeconds(2));
                    assertThat(settings.maxRetryDuration()).isEqualTo(Duration.ofMinutes(10));
                });
    }

    @Test
    void rejectsInvalidOrDuplicateUrl() {
        assertRejected("url must be an http or https URL", FIRST + "url=file:///etc/passwd");
        assertRejected("url must be an http or https URL", FIRST + "secret=long enough");
        assertRejected(
                "has a duplicate URL for http://a.example",
                FIRST + "url=http://me:password@a.example/x",
                "holdfast.notifications.webhooks[1].url=http://me:password@a.example/x");
    }

    @Test
    void acceptsDeclaredEventTypesAndRejectsMalformedNames() {
        runner.withPropertyValues(FIRST + "url=http://a.example", FIRST + "events=NOTE_EXPIRED")
                .run(context -> assertThat(context).hasNotFailed());
        assertRejected("secret must have at least 8", FIRST + "url=http://a.example", FIRST + "secret=short");
        assertRejected("must be an event type", FIRST + "url=http://a.example", FIRST + "events=note expired");
    }

    private void assertRejected(String reason, String... properties) {
        runner.withPropertyValues(properties)
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContaining(reason)
                        .hasMessageNotContaining("password"));
    }
}
