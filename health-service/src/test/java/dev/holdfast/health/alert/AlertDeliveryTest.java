package dev.holdfast.health.alert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.health.alert.decision.AlertState;
import dev.holdfast.health.alert.delivery.AlertSubscriber;
import dev.holdfast.health.alert.delivery.Receivers;
import dev.holdfast.health.alert.delivery.StoreOutageDelivery;
import dev.holdfast.health.alert.state.AlertResources;
import dev.holdfast.health.alert.state.AlertSettings;
import dev.holdfast.health.alert.state.AlertSettings.ReceiverType;
import dev.holdfast.health.notification.WebhookSender;
import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Severity;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.testing.WebhookRecorder;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class AlertDeliveryTest {

    private static final JsonMapper JSON = HoldfastJson.jsonMapper();
    private static final String SECRET = "a shared secret";

    private final AlertFixture world = new AlertFixture();
    private final List<Node> shop = world.declare("shop", Collections.nCopies(100, "east"));

    @AutoClose
    private final WebhookRecorder receiver = new WebhookRecorder();

    @AutoClose
    private final HttpClient http = HttpClient.newHttpClient();

    private Optional<Instant> failingSince = Optional.empty();

    AlertDeliveryTest() throws IOException {}

    @Test
    void sendsSignedBatchOncePerChange() throws Exception {
        startDelivery(ReceiverType.WEBHOOK, Severity.WARNING);
        incident(0, 2);

        assertThat(received()).containsExactly("FIRING shop-0", "FIRING shop-1", "RESOLVED shop-0", "RESOLVED shop-1");
        assertThat(receiver.requests()).hasSize(2);
        WebhookRecorder.Request first = receiver.requests().getFirst();
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(SECRET.getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
        assertThat(first.signature())
                .isEqualTo("sha256="
                        + HexFormat.of().formatHex(mac.doFinal(first.body().getBytes(StandardCharsets.UTF_8))));
        assertThat(JSON.readTree(first.body()).at("/alerts/0/runbookUrl").asString())
                .isEqualTo("https://holdfast.example/runbooks/node-unhealthy.md");
    }

    @Test
    void resolutionDoesNotRepeatTheSummaryOfTheFailure() {
        startDelivery(ReceiverType.WEBHOOK, Severity.WARNING);
        incident(0, 1);

        assertThat(JSON.readTree(receiver.requests().getLast().body())
                        .at("/alerts/0/summary")
                        .asString())
                .startsWith("NODE_DOWN has resolved for cluster shop, node shop-0");
    }

    @Test
    void anotherReplicaDeliversWhatHappenedWhileReceiverWasDown() {
        Controller<String> first = startDelivery(ReceiverType.WEBHOOK, Severity.WARNING);
        incident(0, 1);
        receiver.respondWith(503);
        incident(1, 2);
        world.controllers.remove(first);
        startDelivery(ReceiverType.WEBHOOK, Severity.WARNING);
        receiver.respondWith(200);
        world.run(60);

        assertThat(received()).containsExactly("FIRING shop-0", "RESOLVED shop-0", "FIRING shop-1", "RESOLVED shop-1");
        assertThat(world.meters
                        .get("holdfast.alerts.deliveries")
                        .tag("result", "failed")
                        .counter()
                        .count())
                .isPositive();
    }

    @Test
    void newReceiverGetsFiringAlertsButNoHistory() {
        world.setHealth(shop.subList(1, 2), HealthStatus.UNHEALTHY);
        world.run(40);
        incident(0, 1);
        startDelivery(ReceiverType.WEBHOOK, Severity.WARNING);
        world.run(60);

        assertThat(received()).containsExactly("FIRING shop-1");
    }

    @Test
    void silenceWithholdsAlertUntilItEnds() {
        startDelivery(ReceiverType.WEBHOOK, Severity.WARNING);
        world.silence(Map.of(Signal.CLUSTER, "shop"), Duration.ofMinutes(3));
        world.setHealth(shop.subList(5, 6), HealthStatus.UNHEALTHY);
        incident(0, 1);
        assertThat(world.firing()).hasSize(1);
        assertThat(received()).isEmpty();

        world.run(180);
        assertThat(received()).containsExactly("FIRING shop-5");
        assertThat(world.store.<AlertState>read(AlertResources::read).silences())
                .isEmpty();
    }

    @Test
    void remindsOfAFiringAlertUnlessItIsSilenced() {
        startDelivery(ReceiverType.WEBHOOK, Severity.WARNING);
        world.setHealth(shop.subList(0, 2), HealthStatus.UNHEALTHY);
        world.run(60);
        world.silence(Map.of(Signal.NODE, "shop-1"), Duration.ofDays(1));
        world.run(3 * 3600);
        assertThat(received()).containsExactly("FIRING shop-0", "FIRING shop-1");

        world.run(3600);
        assertThat(received()).containsExactly("FIRING shop-0", "FIRING shop-1", "FIRING shop-0");
    }

    @Test
    void omitsAlertsBelowMinimumSeverity() {
        startDelivery(ReceiverType.WEBHOOK, Severity.CRITICAL);
        incident(0, 1);

        assertThat(receiver.requests()).isEmpty();
    }

    @Test
    void slackMessageIsEscapedAndBounded() {
        startDelivery(ReceiverType.SLACK, Severity.WARNING);
        world.setHealth(shop.subList(0, 30), HealthStatus.UNHEALTHY);
        world.run(30);
        world.report(Signal.of(
                AlertType.VERIFICATION_FAILED, Map.of(Signal.CLUSTER, "shop"), Optional.of("a < b &\nb > c")));
        world.run(5);

        assertThat(JSON.readTree(receiver.requests().getFirst().body())
                        .path("text")
                        .asString())
                .hasLineCount(20)
                .startsWith("*CRITICAL* [prod] a &lt; b &amp; b &gt; c Next: `holdfast get backups --cluster shop`"
                        + " <https://holdfast.example/#/clusters/shop|Console>"
                        + " <https://holdfast.example/runbooks/backups-degraded.md|Runbook>\n");
        world.run(5);
        assertThat(JSON.readTree(receiver.requests().getLast().body())
                        .path("text")
                        .asString())
                .hasLineCount(11);
    }

    @Test
    void storeOutageIsDeliveredWithoutStore() {
        Controller<String> outage = world.addController(
                "store-outage",
                new StoreOutageDelivery(
                        world.store,
                        receivers(ReceiverType.WEBHOOK, Severity.WARNING),
                        () -> failingSince,
                        new ObserverId("health-1")));
        world.run(5);
        world.store.startOutage();
        failingSince = Optional.of(world.now);
        world.now = world.now.plusSeconds(29);
        outage.runOnce();
        assertThat(received()).isEmpty();

        world.now = world.now.plusSeconds(1);
        outage.runOnce();
        assertThat(received()).containsExactly("FIRING health-1");

        receiver.respondWith(500);
        world.store.endOutage();
        failingSince = Optional.empty();
        world.run(20);
        receiver.respondWith(200);
        world.run(60);
        assertThat(received()).containsExactly("FIRING health-1", "RESOLVED health-1");
    }

    @Test
    void invalidSettingsNameTheSettingButNotItsValue() {
        AlertSettings.Receiver weak = new AlertSettings.Receiver(
                ReceiverType.WEBHOOK, receiver.url(), Optional.of("hunter2"), Severity.WARNING, Duration.ZERO);
        assertThatThrownBy(() -> new AlertSettings("prod", receiver.url(), Map.of("ops", weak)))
                .hasMessage("holdfast.alerts.receivers.ops.secret must have at least 8 characters");
        AlertSettings.Receiver relative = new AlertSettings.Receiver(
                ReceiverType.SLACK, URI.create("hooks/secret"), Optional.empty(), Severity.WARNING, Duration.ZERO);
        assertThatThrownBy(() -> new AlertSettings("prod", receiver.url(), Map.of("ops", relative)))
                .hasMessage("holdfast.alerts.receivers.ops.url must be an http or https URL with a host");
    }

    private Controller<String> startDelivery(ReceiverType type, Severity minSeverity) {
        return world.addController(
                "alert-delivery", AlertSubscriber.newDelivery(world.store, receivers(type, minSeverity)));
    }

    private Receivers receivers(ReceiverType type, Severity minSeverity) {
        AlertSettings settings = new AlertSettings(
                "prod",
                URI.create("https://holdfast.example"),
                Map.of(
                        "ops",
                        new AlertSettings.Receiver(
                                type, receiver.url(), Optional.of(SECRET), minSeverity, Duration.ofHours(4))));
        return new Receivers(
                settings, new WebhookSender(http, JSON, Duration.ofSeconds(20)), () -> world.now, world.meters);
    }

    private void incident(int from, int to) {
        world.setHealth(shop.subList(from, to), HealthStatus.UNHEALTHY);
        world.run(60);
        world.setHealth(shop.subList(from, to), HealthStatus.HEALTHY);
        world.run(30);
    }

    private List<String> received() {
        return receiver.requests().stream()
                .flatMap(request -> JSON.readTree(request.body()).path("alerts").valueStream())
                .map(alert -> alert.path("state").asString() + " "
                        + alert.at("/labels/node").asString("")
                        + alert.at("/labels/component").asString(""))
                .toList();
    }
}
