package dev.holdfast.region.discovery;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.region.deployment.kubernetes.KubernetesLabels;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.RequestConfig;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import io.fabric8.kubernetes.client.dsl.AnyNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Watches the EndpointSlices that are labeled for Holdfast in one Kubernetes cluster. */
final class EndpointSliceWatcher implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(EndpointSliceWatcher.class);

    private final RegionId region;
    private final KubernetesClient client;
    private final Optional<String> namespace;
    private final SharedIndexInformer<EndpointSlice> slices;

    /** Creates a watcher that is not yet started. {@code onChange} receives the cluster of each changed slice. */
    EndpointSliceWatcher(
            RegionId region, KubernetesClient client, Optional<String> namespace, Consumer<ClusterId> onChange) {
        this.region = region;
        this.client = client;
        this.namespace = namespace;
        ResourceEventHandler<EndpointSlice> handler = new ResourceEventHandler<>() {
            @Override
            public void onAdd(EndpointSlice slice) {
                clusterOf(slice).ifPresent(onChange);
            }

            @Override
            public void onUpdate(EndpointSlice before, EndpointSlice after) {
                clusterOf(before).ifPresent(onChange);
                clusterOf(after).ifPresent(onChange);
            }

            @Override
            public void onDelete(EndpointSlice slice, boolean finalStateUnknown) {
                clusterOf(slice).ifPresent(onChange);
            }
        };
        this.slices = endpointSlices(client, namespace)
                .withLabel(KubernetesLabels.NODES_OF)
                .runnableInformer(0);
        slices.addEventHandler(handler);
        // Keep retrying for as long as the Kubernetes API is unreachable.
        slices.exceptionHandler((_, failure) -> {
            log.warn(
                    "failed to watch the Kubernetes API of region {}: {}",
                    region,
                    String.valueOf(failure.getMessage()));
            return true;
        });
    }

    private static AnyNamespaceOperation<EndpointSlice, EndpointSliceList, Resource<EndpointSlice>> endpointSlices(
            KubernetesClient client, Optional<String> namespace) {
        var all = client.discovery().v1().endpointSlices();
        return namespace.isPresent() ? all.inNamespace(namespace.get()) : all.inAnyNamespace();
    }

    RegionId region() {
        return region;
    }

    void start() {
        var _ = slices.start();
    }

    /** Returns the nodes that the Services of a cluster list; empty until the informer has synced. */
    Optional<List<DiscoveredNode>> discoveredNodes(ClusterId cluster) {
        if (!slices.hasSynced()) {
            return Optional.empty();
        }
        return Optional.of(slices.getStore().list().stream()
                .filter(slice ->
                        cluster.value().equals(slice.getMetadata().getLabels().get(KubernetesLabels.NODES_OF)))
                .flatMap(slice -> DiscoveredNode.fromSlice(slice).stream())
                .toList());
    }

    /**
     * Reads the nodes of a cluster from the API server. The informer's cache is stale while its watch reconnects.
     *
     * @throws KubernetesClientException if the request fails; it is not retried, because other regions would wait
     */
    List<DiscoveredNode> fetchNodes(ClusterId cluster) {
        RequestConfig withoutRetries = new RequestConfigBuilder(
                        client.getConfiguration().getRequestConfig())
                .withRequestRetryBackoffLimit(0)
                .build();
        return endpointSlices(client.newClient(withoutRetries).adapt(KubernetesClient.class), namespace)
                .withLabel(KubernetesLabels.NODES_OF, cluster.value())
                .list()
                .getItems()
                .stream()
                .flatMap(slice -> DiscoveredNode.fromSlice(slice).stream())
                .toList();
    }

    private static Optional<ClusterId> clusterOf(EndpointSlice slice) {
        try {
            return Optional.ofNullable(slice.getMetadata().getLabels().get(KubernetesLabels.NODES_OF))
                    .map(ClusterId::new);
        } catch (IllegalArgumentException e) {
            log.warn(
                    "label {} of EndpointSlice {} is not a valid cluster ID: {}",
                    KubernetesLabels.NODES_OF,
                    slice.getMetadata().getName(),
                    e.getMessage());
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        slices.stop();
        client.close();
    }
}
