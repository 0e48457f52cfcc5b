package dev.holdfast.health.alert;

import dev.holdfast.health.alert.delivery.AlertSubscriber;
import dev.holdfast.health.alert.delivery.Receivers;
import dev.holdfast.health.alert.delivery.StoreOutageDelivery;
import dev.holdfast.health.alert.state.AlertSettings;
import dev.holdfast.health.notification.CursorDelivery;
import dev.holdfast.health.observer.LocalObserver;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.signal.ReplicaReporter;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.ReplicaReports;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Starts the evaluation and the delivery of alerts. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(AlertSettings.class)
class AlertConfiguration {

    @Bean
    AlertReconciler alertReconciler(ReconcilerRuntime runtime, ReplicaReports reports, LocalObserver observer) {
        return new AlertReconciler(runtime.store(), reports, observer::clusterState, runtime.meters());
    }

    @Bean
    CursorDelivery alertDelivery(ClusterStateStore store, Receivers receivers) {
        return AlertSubscriber.newDelivery(store, receivers);
    }

    @Bean
    StoreOutageDelivery storeOutageDelivery(
            ClusterStateStore store, Receivers receivers, ReplicaReporter reporter, LocalObserver observer) {
        return new StoreOutageDelivery(store, receivers, reporter::failingSince, observer.id());
    }
}
