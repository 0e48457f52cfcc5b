package dev.holdfast.failover.availability;

import dev.holdfast.model.availability.Incident;
import dev.holdfast.platform.access.ClusterOwnership;
import dev.holdfast.platform.client.TrafficClient;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.store.AvailabilityHistory;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Optional;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Starts the measurement of availability. */
@Configuration(proxyBeanMethods = false)
class AvailabilityConfiguration {

    /** Gateways keep their counts for much longer, so a slow takeover loses nothing. */
    private static final Duration LEASE_DURATION = Duration.ofSeconds(45);

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(10);

    @Bean
    AvailabilityRecorder availabilityRecorder(AvailabilityHistory history) {
        return new AvailabilityRecorder(history);
    }

    @Bean
    Controller<String> availabilityHistoryController(ReconcilerRuntime runtime, AvailabilityRecorder recorder) {
        return runtime.newController(options("availability-history"), recorder);
    }

    @Bean
    RequestCollector requestCollector(
            TrafficClient gateways,
            ClusterStateReplica replica,
            ClusterStateStore store,
            AvailabilityHistory history,
            AvailabilityRecorder recorder) {
        return new RequestCollector(
                gateways,
                replica::state,
                history,
                recorder,
                filter -> store.read(view -> view.journal(filter, Optional.empty(), RequestCollector.MAX_NODES_NAMED)));
    }

    @Bean
    Controller<String> requestCollectorController(ReconcilerRuntime runtime, RequestCollector collector) {
        return runtime.newController(options("availability-requests"), collector);
    }

    @Bean
    ObjectiveReconciler objectiveReconciler(
            ClusterStateReplica replica, AvailabilityHistory history, MeterRegistry meters) {
        return new ObjectiveReconciler(replica::state, history, meters);
    }

    @Bean
    Controller<String> objectiveController(ReconcilerRuntime runtime, ObjectiveReconciler reconciler) {
        return runtime.newController(options("availability-objectives"), reconciler);
    }

    @Bean
    ClusterOwnership incidentOwnership() {
        return new ClusterOwnership("incidents", (_, id) -> Incident.parseClusterId(id));
    }

    private static ControllerOptions options(String name) {
        return new ControllerOptions(name, 1, LEASE_DURATION, RETRY_INTERVAL);
    }
}
