package dev.holdfast.failover.client;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.Objects;

/** Creates clients for the Kubernetes cluster where the service runs, or the one in its kubeconfig. */
public final class KubernetesClients {

    private KubernetesClients() {}

    /** Creates a client for callers that must read again before they retry a write. */
    public static KubernetesClient withoutRetries(Duration timeout) {
        int millis = Math.toIntExact(timeout.toMillis());
        Config config = new ConfigBuilder(Config.autoConfigure(null))
                .withConnectionTimeout(millis)
                .withRequestTimeout(millis)
                .withRequestRetryBackoffLimit(0)
                .build();
        return new KubernetesClientBuilder().withConfig(config).build();
    }

    /**
     * Returns the message of the API server, or else the cause of the failed connection. The exception's own message
     * includes the whole {@code Status} object.
     */
    public static String describe(KubernetesClientException error) {
        return error.getStatus() != null && error.getStatus().getMessage() != null
                ? error.getStatus().getMessage()
                : String.valueOf(Objects.requireNonNullElse(error.getCause(), error));
    }
}
