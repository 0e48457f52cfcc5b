package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.holdfast.testing.Alertmanager;
import dev.holdfast.testing.FreePort;
import dev.holdfast.testing.WebhookRecorder;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Loses a region of 1,000 nodes with three observers, a real Alertmanager and a webhook. The tests run in order. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class AlertsIT {

    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final int CLUSTERS = 10;
    private static final int SERVERS = 100;

    /** Tolerates the delays that three observers of 1,000 nodes cause on two cores. */
    private static final Map<String, String> CHECK = Map.of("path", "/", "interval", "4s", "timeout", "3s");

    /** Longer than the pending period of {@code NODE_DOWN}, so that an alert that is not suppressed would arrive. */
    private static final Duration QUIET_PERIOD = Duration.ofSeconds(40);

    private final int alertmanagerPort = FreePort.find();
    private final int webhookPort = FreePort.find();
    private final List<Integer> nodePorts = new ArrayList<>();
    private final List<HttpServer> west = new ArrayList<>();
    private final List<String> expected = new ArrayList<>();

    @AutoClose
    private DistributedSuite suite;

    @AutoClose
    private Alertmanager alertmanager;

    @AutoClose
    private WebhookRecorder webhook;

    private String host;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        Alertmanager.program();
        suite = DistributedSuite.start(
                directory.resolve("suite"),
                address -> Map.of(
                        "holdfast.alerts.receivers.manager.type",
                        "alertmanager",
                        "holdfast.alerts.receivers.manager.url",
                        "http://" + address + ":" + alertmanagerPort,
                        "holdfast.alerts.receivers.hook.type",
                        "webhook",
                        "holdfast.alerts.receivers.hook.url",
                        "http://" + address + ":" + webhookPort));
        suite.declareSample(CHECK);
        host = suite.network(1).outerAddress();
        webhook = new WebhookRecorder(host, webhookPort);
        alertmanager = new Alertmanager(directory.resolve("alertmanager"), host, alertmanagerPort);
        alertmanager.start();
        // Chosen last, because the other servers could otherwise take one of them.
        Stream.generate(FreePort::find)
                .filter(port -> port != alertmanagerPort && port != webhookPort)
                .distinct()
                .limit(SERVERS)
                .forEach(nodePorts::add);
        startRegion();
        ControlApi control = suite.control();
        control.put("/api/v1/regions/west", "{\"zones\": [\"a\"]}");
        for (int number = 0; number < CLUSTERS; number++) {
            String cluster = "web" + number;
            List<Map<String, String>> nodes = nodePorts.stream()
                    .map(port -> Map.of(
                            "id", cluster + "-" + port, "region", "west", "zone", "a", "address", host + ":" + port))
                    .toList();
            control.put("/api/v1/clusters/" + cluster, JSON.writeValueAsString(Map.of("check", CHECK, "nodes", nodes)));
        }
        await("all nodes are healthy")
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofSeconds(2))
                .until(() -> control.get("/api/v1/nodes?region=west&health=HEALTHY&limit=1000")
                                .path("items")
                                .size()
                        == CLUSTERS * SERVERS);
    }

    @AfterAll
    void stopRegion() {
        west.forEach(server -> server.stop(0));
        west.clear();
    }

    @Test
    @Order(1)
    void losingRegionGivesOneNotificationAndOneResolution() throws Exception {
        stopRegion();
        expect(QUIET_PERIOD, "firing");
        JsonNode alert = suite.control().get("/api/v1/alerts").at("/items/0");
        assertThat(alert.at("/labels/region").asString()).isEqualTo("west");
        String runbook = URI.create(alert.path("runbookUrl").asString()).getPath();
        try (InputStream page = URI.create(suite.controlUrl() + runbook).toURL().openStream()) {
            assertThat(page).asString(StandardCharsets.UTF_8).startsWith("# A region is down");
        }

        startRegion();
        expect(QUIET_PERIOD, "resolved");
    }

    @Test
    @Order(2)
    void secondIncidentNotifiesAlthoughSenderIsKilled() throws Exception {
        stopRegion();
        killHolderOf("alerts");
        await("the alert is stored").atMost(TIMEOUT).ignoreExceptions().until(() -> !firing().isEmpty());
        killHolderOf("alerts-manager");
        expect(Duration.ZERO, "firing");

        startRegion();
        expect(Duration.ZERO, "resolved");
    }

    @Test
    @Order(3)
    void incidentThatEndsWhileReceiversAreDownIsDelivered() throws Exception {
        alertmanager.stop();
        webhook.respondWith(503);
        Instant restartAt = Instant.now().plusSeconds(60);
        stopRegion();
        await("the alert fires").atMost(TIMEOUT).until(() -> !firing().isEmpty());
        startRegion();
        await("the alert resolves")
                .atMost(TIMEOUT)
                .until(() -> firing().isEmpty() && Instant.now().isAfter(restartAt));
        alertmanager.start();
        webhook.respondWith(200);

        expect(Duration.ZERO, "firing", "resolved");
    }

    /** Waits until both receivers have exactly the earlier notifications and these, and nothing else arrives. */
    private void expect(Duration quietPeriod, String... states) {
        expected.addAll(List.of(states));
        await().atMost(TIMEOUT.plus(quietPeriod))
                .during(quietPeriod)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> {
                    assertThat(alertmanager.notifications())
                            .map(JSON::readTree)
                            .map(body -> body.at("/commonLabels/alertname").asString() + " "
                                    + body.path("status").asString())
                            // Expected if the receivers are down for more than a minute.
                            .filteredOn(notification -> !notification.startsWith("HoldfastReceiverFailing "))
                            .containsExactlyElementsOf(expected.stream()
                                    .map("HoldfastRegionDown "::concat)
                                    .toList());
                    // A killed sender may have sent a request without recording that.
                    assertThat(webhook.requests().stream()
                                    .flatMap(request -> JSON.readTree(request.body())
                                            .path("alerts")
                                            .valueStream())
                                    .filter(alert ->
                                            !alert.required("rule").asString().equals("RECEIVER_FAILING"))
                                    .distinct()
                                    .map(alert -> alert.path("state").asString().toLowerCase(Locale.ROOT)))
                            .containsExactlyElementsOf(expected);
                });
    }

    private JsonNode firing() throws IOException, InterruptedException {
        return suite.control().get("/api/v1/alerts?rule=REGION_DOWN").path("items");
    }

    /** Kills the observer that holds the lease, unless it was killed already. */
    private void killHolderOf(String lease) throws Exception {
        long pid = Long.parseLong(suite.lease(lease).holder().split(" ", -1)[1]);
        for (String process : suite.services()) {
            if (suite.supervisor().pid(process).stream().anyMatch(candidate -> candidate == pid)) {
                suite.kill(process);
            }
        }
    }

    private void startRegion() throws IOException {
        for (int port : nodePorts) {
            HttpServer server = HttpServer.create(new InetSocketAddress(host, port), 0);
            server.createContext("/", exchange -> {
                exchange.sendResponseHeaders(200, -1);
                exchange.close();
            });
            server.start();
            west.add(server);
        }
    }
}
