package dev.holdfast.failover.availability;

import dev.holdfast.api.gateway.RequestOutcomesApi;
import dev.holdfast.model.availability.Incident;
import dev.holdfast.platform.access.ClusterOwnership;
import dev.holdfast.platform.client.HttpClients;
import dev.holdfast.platform.discovery.ServiceDirectory;
import dev.holdfast.platform.discovery.ServiceId;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.store.AvailabilityHistory;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Starts the measurement of availability. */
@Configuration(proxyBeanMethods = false)
class AvailabilityConfiguration {

    /** Gateways keep their counts for much longer, so a slow takeover loses nothing. */
    private static final Duration LEASE_DURATION = Duration.ofSeconds(45);

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(10);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(3);

    @Bean
    AvailabilityRecorder availabilityRecorder(AvailabilityHistory history) {
        return new AvailabilityRecorder(history);
    }

    @Bean
    Controller<String> availabilityHistoryController(ReconcilerRuntime runtime, AvailabilityRecorder recorder) {
        return runtime.newController(options("availability-history"), recorder);
    }

    @Bean
    Controller<String> requestCollectorController(
            ReconcilerRuntime runtime,
            HttpClients agentClients,
            ServiceDirectory services,
            ClusterStateReplica replica,
            ClusterStateStore store,
            AvailabilityHistory history,
            AvailabilityRecorder recorder) {
        Supplier<Map<String, RequestOutcomesApi>> gateways = agentClients.clientsByAddress(
                RequestOutcomesApi.class, services.addresses(ServiceId.GATEWAYS), RESPONSE_TIMEOUT);
        return runtime.newController(
                options("availability-requests"),
                new RequestCollector(
                        gateways,
                        replica::state,
                        history,
                        recorder,
                        filter -> store.read(
                                view -> view.journal(filter, Optional.empty(), RequestCollector.MAX_NODES_NAMED))));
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
