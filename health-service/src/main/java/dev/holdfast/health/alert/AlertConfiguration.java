package dev.holdfast.health.alert;

import dev.holdfast.health.alert.delivery.AlertSubscriber;
import dev.holdfast.health.alert.delivery.Receivers;
import dev.holdfast.health.alert.delivery.StoreOutageDelivery;
import dev.holdfast.health.alert.state.AlertSettings;
import dev.holdfast.health.notification.WebhookSender;
import dev.holdfast.health.observer.LocalObserver;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.signal.ReplicaReporter;
import dev.holdfast.platform.store.ReplicaReports;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Starts the evaluation and the delivery of alerts. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(AlertSettings.class)
class AlertConfiguration {

    /** How long alerts are delayed after the replica that holds a lease crashes. */
    private static final Duration LEASE_DURATION = Duration.ofSeconds(15);

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(3);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(20);

    @Bean
    Controller<String> alertController(ReconcilerRuntime runtime, ReplicaReports reports, LocalObserver observer) {
        return runtime.newController(
                options("alerts"),
                new AlertReconciler(runtime.store(), reports, observer::clusterState, runtime.meters()));
    }

    @Bean
    Receivers alertReceivers(AlertSettings settings, WebhookSender sender, MeterRegistry meters) {
        return new Receivers(settings, sender, Clock.systemUTC(), meters);
    }

    @Bean
    Controller<String> alertDeliveryController(ReconcilerRuntime runtime, Receivers receivers) {
        return runtime.newController(
                options("alert-delivery"), AlertSubscriber.newDelivery(runtime.store(), receivers));
    }

    @Bean
    Controller<String> storeOutageController(
            ReconcilerRuntime runtime, Receivers receivers, ReplicaReporter reporter, LocalObserver observer) {
        return runtime.newController(
                options("store-outage"),
                new StoreOutageDelivery(runtime.store(), receivers, reporter::failingSince, observer.id()));
    }

    private static ControllerOptions options(String name) {
        return new ControllerOptions(
                name, ControllerOptions.WORKER_PER_KEY, LEASE_DURATION, RETRY_INTERVAL, MAX_BACKOFF);
    }
}
