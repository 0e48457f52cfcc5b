package dev.holdfast.platform.discovery;

import java.net.URI;
import java.util.List;
import java.util.function.Supplier;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;

/** Provides the current addresses of Holdfast's services. Thread-safe, and never blocks. */
public final class ServiceDirectory {

    private final DiscoveryClient discovery;

    ServiceDirectory(DiscoveryClient discovery) {
        this.discovery = discovery;
    }

    /** Returns a supplier of one base URL per current replica. The list is empty while no replica is known. */
    public Supplier<List<URI>> addresses(ServiceId service) {
        return () -> discovery.getInstances(service.key()).stream()
                .map(ServiceInstance::getUri)
                .toList();
    }

    /** Returns false if the service is explicitly configured with an empty list, so no replica can ever appear. */
    public boolean isConfigured(ServiceId service) {
        return discovery.getServices().contains(service.key());
    }
}
