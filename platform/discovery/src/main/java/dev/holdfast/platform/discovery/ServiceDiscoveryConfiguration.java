package dev.holdfast.platform.discovery;

import dev.holdfast.platform.client.ServiceAddresses;
import dev.holdfast.platform.tls.InternalTlsSettings;
import dev.holdfast.platform.tls.ServerNames;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Provides the {@link ServiceDirectory}. Imported only by services that call other services. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({ServiceDiscoverySettings.class, ServiceAddresses.class, InternalTlsSettings.class})
@Import(ServiceDirectory.class)
public class ServiceDiscoveryConfiguration {

    private static final Pattern IP_ADDRESS = Pattern.compile("[0-9.]+|.*:.*");

    @Bean
    DiscoveryClient discoveryClient(
            ServiceDiscoverySettings settings, ServiceAddresses addresses, InternalTlsSettings tls) {
        Map<String, List<URI>> configured = new HashMap<>(byKey(addresses));
        if (tls.enabled()) {
            configured.replaceAll(
                    (key, urls) -> urls.stream().map(url -> toHttps(key, url)).toList());
        }
        return switch (settings.type()) {
            case STATIC -> new StaticDiscoveryClient(configured);
            case KUBERNETES -> KubernetesDiscoveryClient.start(settings.namespace(), configured);
        };
    }

    /** A pod is called by its IP address, and must have the certificate of the Service that it was discovered from. */
    @Bean
    ServerNames serverNames(ServiceDiscoverySettings settings, ServiceAddresses addresses) {
        if (settings.type() == ServiceDiscoverySettings.Type.STATIC) {
            return ServerNames.NONE;
        }
        List<URI> services =
                byKey(addresses).values().stream().flatMap(List::stream).toList();
        return (host, port) -> services.stream()
                .filter(service ->
                        service.getPort() == port && IP_ADDRESS.matcher(host).matches())
                .map(URI::getHost)
                .findFirst();
    }

    private static Map<String, List<URI>> byKey(ServiceAddresses addresses) {
        return Map.of(
                ServiceId.REGION.key(), addresses.region(),
                ServiceId.HEALTH.key(), addresses.health(),
                ServiceId.FAILOVER.key(), addresses.failover(),
                ServiceId.GATEWAYS.key(), addresses.gateways());
    }

    /** Converts a loopback URL, such as a default, and rejects any other plain HTTP URL. */
    private static URI toHttps(String key, URI url) {
        if (url.getScheme().equals("http") && !url.getHost().equals("127.0.0.1")) {
            throw new IllegalArgumentException("holdfast.services." + key
                    + " must contain https URLs when holdfast.tls.bundle is set (got " + url + ")");
        }
        return URI.create(url.toString().replaceFirst("^http:", "https:"));
    }
}
