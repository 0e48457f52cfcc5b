package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.testing.Alertmanager;
import dev.holdfast.testing.FreePort;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Stops the store of an installation with three observers and a real Alertmanager. */
@Tag("system")
class StoreOutageIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @Test
    void everyObserverReportsStoreOutage(@TempDir Path directory) throws Exception {
        Alertmanager.program();
        int port = FreePort.find();
        try (DistributedSuite suite = DistributedSuite.start(
                        directory.resolve("suite"),
                        address -> Map.of(
                                "holdfast.alerts.receivers.manager.type",
                                "alertmanager",
                                "holdfast.alerts.receivers.manager.url",
                                "http://" + address + ":" + port));
                Alertmanager alertmanager = new Alertmanager(
                        directory.resolve("alertmanager"), suite.network(1).outerAddress(), port)) {
            alertmanager.start();

            suite.supervisor().stop(DistributedSuite.STORE);
            // This observer restarts without the store.
            suite.kill("health-service-3");
            awaitNotifications(alertmanager, "firing");

            suite.supervisor().restart(DistributedSuite.STORE, TIMEOUT);
            awaitNotifications(alertmanager, "resolved");
        }
    }

    private static void awaitNotifications(Alertmanager alertmanager, String status) {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(alertmanager.notifications())
                        .map(JsonMapper.shared()::readTree)
                        .filteredOn(body -> body.path("status").asString().equals(status))
                        .map(body -> body.path("commonLabels"))
                        .filteredOn(
                                labels -> labels.path("alertname").asString().equals("HoldfastStoreUnavailable"))
                        .map(labels -> labels.path("component").asString())
                        .containsExactlyInAnyOrder("health-1", "health-2", "health-3"));
    }
}
