package dev.holdfast.platform.discovery;

import io.fabric8.kubernetes.api.model.Endpoints;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Lister;
import java.net.InetAddress;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.kubernetes.commons.discovery.KubernetesDiscoveryProperties;
import org.springframework.cloud.kubernetes.fabric8.discovery.Fabric8DiscoveryClient;
import org.springframework.core.NestedExceptionUtils;

/**
 * Runs Spring Cloud Kubernetes discovery on informers that start asynchronously and retry indefinitely. The
 * auto-configured informers fail application startup when the API server is down. Thread-safe.
 */
final class KubernetesEndpointsWatch implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(KubernetesEndpointsWatch.class);

    /** Fabric8 doubles this up to five times, so attempts are at most 8 seconds apart. */
    private static final int INITIAL_BACKOFF_MILLIS = 250;

    private final KubernetesClient client;
    private final SharedIndexInformer<Service> services;
    private final SharedIndexInformer<Endpoints> endpoints;
    private final DiscoveryClient discovery;

    KubernetesEndpointsWatch(String namespace) {
        Config config = Config.autoConfigure(null);
        config.setWatchReconnectInterval(INITIAL_BACKOFF_MILLIS);
        // Leave retries to the informers. They do not notice an outage while a lower layer is still retrying.
        config.setWatchReconnectLimit(1);
        config.setRequestRetryBackoffLimit(0);
        client = new KubernetesClientBuilder().withConfig(config).build();
        services = client.services().inNamespace(namespace).runnableInformer(0);
        endpoints = client.endpoints().inNamespace(namespace).runnableInformer(0);
        discovery = new Fabric8DiscoveryClient(
                client,
                List.of(new Lister<>(services.getIndexer(), namespace)),
                List.of(new Lister<>(endpoints.getIndexer(), namespace)),
                List.of(services),
                List.of(endpoints),
                KubernetesDiscoveryProperties.DEFAULT,
                _ -> true);
        start(services, "Services in namespace " + namespace);
        start(endpoints, "Endpoints in namespace " + namespace);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The exception handler receives every failure.
    private static void start(SharedIndexInformer<?> informer, String resources) {
        informer.exceptionHandler((_, failure) -> {
            String cause = NestedExceptionUtils.getMostSpecificCause(failure).toString();
            log.warn("Cannot watch {}, using DNS and retrying: {}", resources, cause);
            return true;
        });
        informer.start().thenRun(() -> log.info("Watching {}", resources));
    }

    /** Returns whether the cache has synced and is receiving updates. */
    boolean isCurrent() {
        return services.isWatching() && endpoints.isWatching();
    }

    /** Returns the last known published addresses of a Service; empty before the first sync. */
    List<InetAddress> addresses(String serviceName) {
        return discovery.getInstances(serviceName).stream()
                .map(instance -> InetAddress.ofLiteral(instance.getHost()))
                .toList();
    }

    @Override
    public void close() {
        services.close();
        endpoints.close();
        client.close();
    }
}
