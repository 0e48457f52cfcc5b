package dev.holdfast.discovery;

import dev.holdfast.api.ServiceAddresses;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Provides the {@link ServiceDirectory}. Imported only by services that call other services. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({ServiceDiscoverySettings.class, ServiceAddresses.class})
public class ServiceDiscoveryConfiguration {

    @Bean
    DiscoveryClient discoveryClient(ServiceDiscoverySettings settings, ServiceAddresses addresses) {
        Map<String, List<URI>> configured = Map.of(
                ServiceId.REGION.key(), addresses.region(),
                ServiceId.HEALTH.key(), addresses.health(),
                ServiceId.FAILOVER.key(), addresses.failover(),
                ServiceId.GATEWAYS.key(), addresses.gateways());
        return switch (settings.type()) {
            case STATIC -> new StaticDiscoveryClient(configured);
            case KUBERNETES -> KubernetesDiscoveryClient.start(settings.namespace(), configured);
        };
    }

    @Bean
    ServiceDirectory serviceDirectory(DiscoveryClient discoveryClient) {
        return new ServiceDirectory(discoveryClient);
    }
}
