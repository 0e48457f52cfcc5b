package dev.holdfast.platform.discovery;

import java.net.URI;
import java.util.List;
import java.util.Map;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;

/** Serves the addresses configured in {@code holdfast.services}. Immutable. */
final class StaticDiscoveryClient implements DiscoveryClient {

    private final Map<String, List<URI>> addresses;

    StaticDiscoveryClient(Map<String, List<URI>> addresses) {
        this.addresses = Map.copyOf(addresses);
    }

    @Override
    public String description() {
        return "Configured addresses";
    }

    @Override
    public List<ServiceInstance> getInstances(String serviceId) {
        return addresses.getOrDefault(serviceId, List.of()).stream()
                .<ServiceInstance>map(url -> new BaseUrlInstance(serviceId, url))
                .toList();
    }

    @Override
    public List<String> getServices() {
        return addresses.keySet().stream()
                .filter(id -> !getInstances(id).isEmpty())
                .toList();
    }
}
