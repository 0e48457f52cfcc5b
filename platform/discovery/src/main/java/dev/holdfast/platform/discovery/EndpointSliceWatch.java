package dev.holdfast.platform.discovery;

import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.net.InetAddress;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;

/**
 * Watches the EndpointSlices of Services. Starts asynchronously and retries indefinitely. The discovery client of Spring
 * Cloud Kubernetes 5.0.5 reads only the deprecated Endpoints API. Thread-safe.
 */
final class EndpointSliceWatch implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(EndpointSliceWatch.class);

    private static final String SERVICE_LABEL = "kubernetes.io/service-name";

    /** Fabric8 doubles this up to five times, so attempts are at most 8 seconds apart. */
    private static final int INITIAL_BACKOFF_MILLIS = 250;

    private final KubernetesClient client;
    private final SharedIndexInformer<EndpointSlice> slices;

    @SuppressWarnings("FutureReturnValueIgnored") // The exception handler receives every failure.
    EndpointSliceWatch(String namespace, Collection<String> services) {
        Config config = Config.autoConfigure(null);
        config.setWatchReconnectInterval(INITIAL_BACKOFF_MILLIS);
        // Leave retries to the informer. It does not notice an outage while a lower layer is still retrying.
        config.setWatchReconnectLimit(1);
        config.setRequestRetryBackoffLimit(0);
        client = new KubernetesClientBuilder().withConfig(config).build();
        slices = client.discovery()
                .v1()
                .endpointSlices()
                .inNamespace(namespace)
                .withLabelIn(SERVICE_LABEL, services.toArray(String[]::new))
                .runnableInformer(0);
        slices.exceptionHandler((_, failure) -> {
            String cause = NestedExceptionUtils.getMostSpecificCause(failure).toString();
            log.warn("Cannot watch EndpointSlices in namespace {}, using DNS and retrying: {}", namespace, cause);
            return true;
        });
        slices.start().thenRun(() -> log.info("Watching EndpointSlices in namespace {}", namespace));
    }

    /** Returns whether the cache has synced and is receiving updates. */
    boolean isCurrent() {
        return slices.isWatching();
    }

    /** Returns the last known published addresses of a Service; empty before the first sync. */
    List<InetAddress> addresses(String service) {
        List<EndpointSlice> own = slices.getStore().list().stream()
                .filter(slice -> service.equals(slice.getMetadata().getLabels().get(SERVICE_LABEL)))
                .toList();
        // A dual-stack Service lists each pod in a slice of each family.
        Optional<String> family =
                own.stream().map(EndpointSlice::getAddressType).min(Comparator.naturalOrder());
        return own.stream()
                .filter(slice -> family.equals(Optional.of(slice.getAddressType())))
                .flatMap(slice -> Stream.ofNullable(slice.getEndpoints()).flatMap(List::stream))
                .filter(EndpointSliceWatch::isReady)
                .map(endpoint -> InetAddress.ofLiteral(endpoint.getAddresses().getFirst()))
                .toList();
    }

    /** An absent condition means ready. */
    private static boolean isReady(Endpoint endpoint) {
        return endpoint.getConditions() == null
                || !Boolean.FALSE.equals(endpoint.getConditions().getReady());
    }

    @Override
    public void close() {
        slices.close();
        client.close();
    }
}
