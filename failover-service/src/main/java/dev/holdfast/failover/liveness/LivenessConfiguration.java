package dev.holdfast.failover.liveness;

import dev.holdfast.failover.liveness.LivenessMonitor.Replica;
import dev.holdfast.platform.client.CallFailures;
import dev.holdfast.platform.client.HttpClients;
import dev.holdfast.platform.discovery.ServiceDirectory;
import dev.holdfast.platform.discovery.ServiceId;
import java.net.URI;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;

/** Starts the checks of Holdfast's own processes. Observers are judged by their heartbeats instead. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(LivenessSettings.class)
class LivenessConfiguration {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    @Bean
    LivenessMonitor livenessMonitor(HttpClients clients, ServiceDirectory services) {
        RestClient client = clients.withConnectTimeout(TIMEOUT).unauthenticatedClient(TIMEOUT);
        return new LivenessMonitor(() -> listReplicas(services), address -> check(client, address), System::nanoTime);
    }

    @Bean
    RedundancySignals redundancySignals(LivenessSettings settings, ServiceDirectory services) {
        return new RedundancySignals(
                settings.redundant(),
                service -> services.addresses(service).get().size());
    }

    /** The only replica of a control service is missed in the store, and its address may be an unused default. */
    private static Set<Replica> listReplicas(ServiceDirectory services) {
        Set<Replica> replicas = new HashSet<>();
        services.addresses(ServiceId.GATEWAYS)
                .get()
                .forEach(address -> replicas.add(new Replica("gateway-service", ServiceId.GATEWAYS.key(), address)));
        for (ServiceId service : List.of(ServiceId.REGION, ServiceId.FAILOVER)) {
            List<URI> addresses = services.addresses(service).get();
            if (addresses.size() > 1) {
                addresses.forEach(
                        address -> replicas.add(new Replica(service.key() + "-service", service.key(), address)));
            }
        }
        return replicas;
    }

    private static Optional<String> check(RestClient client, URI address) {
        try {
            client.get()
                    .uri(address.toString().replaceFirst("/*$", "/actuator/health/liveness"))
                    .retrieve()
                    .toBodilessEntity();
            return Optional.empty();
        } catch (RestClientException e) {
            return Optional.of(CallFailures.describe(e));
        }
    }
}
