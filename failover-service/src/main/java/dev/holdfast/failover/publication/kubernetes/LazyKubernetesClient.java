package dev.holdfast.failover.publication.kubernetes;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Creates the Kubernetes client when a cluster is first published to Kubernetes. Thread-safe. */
public final class LazyKubernetesClient implements Supplier<KubernetesClient>, AutoCloseable {

    private final Supplier<KubernetesClient> factory;
    private @Nullable KubernetesClient client;
    private boolean closed;

    public LazyKubernetesClient(Supplier<KubernetesClient> factory) {
        this.factory = factory;
    }

    @Override
    public synchronized KubernetesClient get() {
        if (closed) {
            throw new IllegalStateException("the service is shutting down");
        }
        KubernetesClient instance = client;
        if (instance == null) {
            instance = factory.get();
            client = instance;
        }
        return instance;
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (client != null) {
            client.close();
        }
    }
}
