package dev.holdfast.platform.discovery;

import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;

/**
 * Discovers the pods of headless Services without requiring the API server. While the watch is not established, DNS
 * results supplement its last known state. Thread-safe; lookups only read memory.
 */
final class KubernetesDiscoveryClient implements DiscoveryClient, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(KubernetesDiscoveryClient.class);

    private static final Duration DNS_INTERVAL = Duration.ofSeconds(1);

    private static final Duration INITIALIZATION_RETRY_INTERVAL = Duration.ofSeconds(10);

    private final Map<String, HeadlessService> services;
    private final ScheduledExecutorService executor;
    private volatile @Nullable EndpointSliceWatch watch;

    private KubernetesDiscoveryClient(Map<String, HeadlessService> services) {
        this.services = Map.copyOf(services);
        // One thread per task, so that a slow DNS lookup delays nothing else.
        this.executor = Executors.newScheduledThreadPool(
                services.size() + 1,
                Thread.ofPlatform().daemon().name("service-discovery-", 0).factory());
    }

    /**
     * Starts discovery in the background and returns immediately.
     *
     * @throws IllegalArgumentException unless each service has exactly one URL, with a DNS name and a port
     */
    static KubernetesDiscoveryClient start(String namespace, Map<String, List<URI>> configured) {
        Map<String, HeadlessService> services = new HashMap<>();
        configured.forEach((key, urls) -> services.put(key, new HeadlessService(key, urls)));
        KubernetesDiscoveryClient client = new KubernetesDiscoveryClient(services);
        services.values().forEach(service -> client.scheduleRepeating(DNS_INTERVAL, () -> client.refreshDns(service)));
        client.scheduleRepeating(INITIALIZATION_RETRY_INTERVAL, () -> client.ensureWatch(namespace));
        return client;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // Failures are logged, and close() cancels the task.
    private void scheduleRepeating(Duration interval, Runnable task) {
        Runnable logged = () -> {
            try {
                task.run();
            } catch (RuntimeException | LinkageError e) {
                log.error("Service discovery failed, retrying in {} s", interval.toSeconds(), e);
            }
        };
        executor.scheduleWithFixedDelay(logged, 0, interval.toMillis(), TimeUnit.MILLISECONDS);
    }

    private synchronized void ensureWatch(String namespace) {
        if (watch == null && !executor.isShutdown()) {
            watch = new EndpointSliceWatch(
                    namespace,
                    services.values().stream().map(HeadlessService::name).toList());
        }
    }

    private void refreshDns(HeadlessService service) {
        EndpointSliceWatch current = watch;
        if (current != null && current.isCurrent()) {
            service.clearResolved();
        } else {
            service.resolve(InetAddress::getAllByName);
        }
    }

    @Override
    public String description() {
        return "Kubernetes EndpointSlices with DNS fallback";
    }

    @Override
    public List<ServiceInstance> getInstances(String serviceId) {
        HeadlessService service = services.get(serviceId);
        if (service == null) {
            return List.of();
        }
        // DNS results are read first: they are cleared only after the watch has synced, so one source is always filled.
        Set<URI> urls = new TreeSet<>(service.resolvedUrls());
        EndpointSliceWatch current = watch;
        if (current != null) {
            current.addresses(service.name()).forEach(address -> urls.add(service.podUrl(address)));
        }
        return urls.stream()
                .<ServiceInstance>map(url -> new BaseUrlInstance(serviceId, url))
                .toList();
    }

    @Override
    public List<String> getServices() {
        return List.copyOf(services.keySet());
    }

    @Override
    public synchronized void close() {
        executor.shutdownNow();
        EndpointSliceWatch current = watch;
        if (current != null) {
            current.close();
        }
    }
}
