package dev.holdfast.health.alert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.health.HealthServiceApplication;
import dev.holdfast.health.alert.delivery.Receivers;
import dev.holdfast.model.alert.AlertType;
import dev.holdfast.platform.postgres.InMemoryTempDirFactory;
import dev.holdfast.platform.postgres.PostgresForTests;
import dev.holdfast.platform.postgres.PostgresServer;
import dev.holdfast.platform.reconciler.Controllers;
import dev.holdfast.platform.reconciler.TestControllers;
import dev.holdfast.testing.WebhookRecorder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.json.JsonMapper;

/** Runs the whole service against a PostgreSQL server that is down, crashes or hangs. */
class StoreOutageAlertIT {

    @AutoClose
    private final WebhookRecorder receiver = new WebhookRecorder();

    @AutoClose
    private final PostgresServer store;

    StoreOutageAlertIT(@TempDir(factory = InMemoryTempDirFactory.class) Path directory)
            throws IOException, InterruptedException {
        store = PostgresServer.create(directory.resolve("store"));
    }

    @Test
    void alertsWhenStoreIsDownAtStartupAndWhenItCrashes() throws Exception {
        try (ConfigurableApplicationContext service = startService()) {
            awaitAlerts(service, "FIRING");

            store.start();
            awaitAlerts(service, "FIRING", "RESOLVED");

            store.kill();
            awaitAlerts(service, "FIRING", "RESOLVED", "FIRING");
        }
    }

    @Test
    @Tag("system")
    void alertsWhileStoreHangs() throws Exception {
        store.start();
        try (ConfigurableApplicationContext service = startService()) {
            assertThat(receiver.requests()).isEmpty();

            store.signal("STOP");
            try {
                awaitAlerts(service, "FIRING");
            } finally {
                store.signal("CONT");
            }
            awaitAlerts(service, "FIRING", "RESOLVED");
        }
    }

    private ConfigurableApplicationContext startService() {
        PostgresForTests.Database database = store.database("postgres");
        return new SpringApplicationBuilder(HealthServiceApplication.class)
                .initializers(context -> context.getBeanFactory().addBeanPostProcessor(new SkipPendingPeriod()))
                .run(
                        "--server.address=127.0.0.1",
                        "--server.port=0",
                        "--logging.structured.format.console=",
                        "--spring.datasource.url=" + database.url(),
                        "--spring.datasource.username=" + database.username(),
                        "--holdfast.access.tokens[0].name=test",
                        "--holdfast.access.tokens[0].sha256=" + "0".repeat(64),
                        "--holdfast.access.tokens[0].scopes=read",
                        "--holdfast.health.observer.id=health-1",
                        "--holdfast.alerts.receivers.ops.type=webhook",
                        "--holdfast.alerts.receivers.ops.url=" + receiver.url());
    }

    private void awaitAlerts(ConfigurableApplicationContext service, String... states) {
        // Saves waiting for the next periodic report.
        TestControllers.named(service.getBean(Controllers.class), "replica-report")
                .wakeAll();
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(receiver.requests().stream()
                                .flatMap(request -> JsonMapper.shared()
                                        .readTree(request.body())
                                        .path("alerts")
                                        .valueStream())
                                .filter(alert -> alert.path("rule").asString().equals("STORE_UNAVAILABLE"))
                                .map(alert -> alert.path("state").asString()))
                        .containsExactly(states));
    }

    /** Advances the clock of alert delivery, because a rule cannot be changed without the store. */
    private static final class SkipPendingPeriod implements BeanPostProcessor {

        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            InstantSource clock =
                    InstantSource.offset(InstantSource.system(), AlertType.STORE_UNAVAILABLE.defaultPendingPeriod());
            return bean instanceof Receivers receivers
                    ? new Receivers(receivers.settings(), receivers.http(), clock, receivers.meters())
                    : bean;
        }
    }
}
