package dev.holdfast.health.alert.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.health.alert.decision.Alert;
import dev.holdfast.health.alert.decision.AlertDecider;
import dev.holdfast.health.alert.decision.AlertRule;
import dev.holdfast.health.alert.decision.Silence;
import dev.holdfast.health.alert.state.AlertSettings;
import dev.holdfast.health.notification.WebhookSender;
import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.model.id.Revision;
import dev.holdfast.testing.Alertmanager;
import dev.holdfast.testing.FreePort;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Runs against a real Alertmanager. Each test has its own installation name, so that they can share the server. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AlertmanagerSenderIT {

    private static final JsonMapper JSON = HoldfastJson.jsonMapper();
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @AutoClose
    private final HttpClient http = HttpClient.newHttpClient();

    @AutoClose
    private Alertmanager alertmanager;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        alertmanager = new Alertmanager(directory, "127.0.0.1", FreePort.find());
        alertmanager.start();
    }

    /** Alertmanager 0.25.0 and 0.28.1 keep the later of two future end times. */
    @Test
    void resolvesFromClockThatIsAhead() throws Exception {
        Clock ahead = Clock.offset(Clock.systemUTC(), Duration.ofSeconds(2));
        AlertSender sender = sender("ahead", ahead);
        Alert alert = alert(1);
        sender.send(List.of(alert), List.of(alert));
        awaitNotifications("ahead", "firing 1");

        sender.send(List.of(alert.withResolvedAt(Optional.of(ahead.instant()))), List.of());
        awaitNotifications("ahead", "firing 1", "resolved 1");
    }

    @Test
    void notifiesOfAlertThatResolvedBeforeItWasDelivered() throws Exception {
        AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
        AlertSender sender = sender("late", now::get);
        Alert alert = alert(1);
        sender.send(List.of(alert, alert.withResolvedAt(Optional.of(now.get()))), List.of());
        sender.send(List.of(), List.of());
        awaitNotifications("late", "firing 1");

        now.set(now.get().plusSeconds(61));
        sender.send(List.of(), List.of());
        awaitNotifications("late", "firing 1", "resolved 1");
    }

    @Test
    void copiesSilencesOnceAndNotifiesOfNextIncident() throws Exception {
        AlertSender sender = sender("silenced", Clock.systemUTC());
        Alert first = alert(1);
        sender.send(List.of(first), List.of(first));
        awaitNotifications("silenced", "firing 1");
        Silence silence = new Silence(
                7,
                Optional.of(AlertType.NODE_DOWN),
                Map.of(Signal.NODE, "shop-1"),
                "Repair",
                "ops",
                Instant.now(),
                Instant.now().plusSeconds(600),
                Optional.empty(),
                Revision.NONE);
        sender.replaceSilences(List.of(silence));
        sender("silenced", Clock.systemUTC()).replaceSilences(List.of(silence));
        sender("another", Clock.systemUTC()).replaceSilences(List.of());

        assertThat(JSON.readTree(alertmanager.get("/api/v2/alerts?filter=installation%3Dsilenced"))
                        .at("/0/status/silencedBy"))
                .hasSize(1);

        sender.send(List.of(first.withResolvedAt(Optional.of(Instant.now()))), List.of());
        sender.replaceSilences(List.of());
        sender.send(List.of(alert(2)), List.of(alert(2)));
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(notifications("silenced")).contains("firing 2"));
    }

    private AlertSender sender(String installation, InstantSource clock) {
        AlertSettings settings = new AlertSettings(installation, URI.create("https://holdfast.example"), Map.of());
        return new AlertmanagerSender(alertmanager.url(), settings, new WebhookSender(http, JSON, TIMEOUT), clock);
    }

    private static Alert alert(long id) {
        Signal signal =
                Signal.of(AlertType.NODE_DOWN, Map.of(Signal.NODE, "shop-1"), Optional.of("Node shop-1 is down."));
        return AlertDecider.newAlert(
                        signal,
                        AlertRule.defaultOf(AlertType.NODE_DOWN),
                        Instant.now().minusSeconds(30))
                .withId(id);
    }

    private void awaitNotifications(String installation, String... expected) {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(notifications(installation)).containsExactly(expected));
    }

    private List<String> notifications(String installation) {
        return alertmanager.notifications().stream()
                .map(JSON::readTree)
                .filter(body -> body.at("/commonLabels/installation").asString().equals(installation))
                .map(body -> body.path("status").asString() + " "
                        + body.at("/commonLabels/incident").asString())
                .toList();
    }
}
