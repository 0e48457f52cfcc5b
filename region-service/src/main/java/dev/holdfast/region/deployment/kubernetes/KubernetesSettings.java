package dev.holdfast.region.deployment.kubernetes;

import dev.holdfast.model.id.RegionId;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.File;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/**
 * Settings for the Kubernetes clusters that run releases and provide discovered nodes.
 *
 * @param regions the Kubernetes cluster of each region; default: none
 * @param interval how often nodes are resynchronized, in addition to watch events
 * @param timeout timeout of one API request
 */
@Validated
@ConfigurationProperties("holdfast.region.kubernetes")
public record KubernetesSettings(
        @DefaultValue Map<RegionId, ClusterAccess> regions,

        @DefaultValue("5s") @DurationMin(millis = 100) @DurationMax(minutes = 10)
        Duration interval,

        @DefaultValue("5s") @DurationMin(millis = 100) @DurationMax(minutes = 1)
        Duration timeout) {

    /**
     * Connection settings for one Kubernetes cluster.
     *
     * @param kubeconfig path to a kubeconfig file, such as a mounted Secret; default: the cluster in which this service
     *     runs
     * @param namespace the namespace in which Services are watched and releases run; default: watch all namespaces and
     *     deploy to that of the kubeconfig
     */
    public record ClusterAccess(Optional<File> kubeconfig, Optional<String> namespace) {}

    public KubernetesSettings {
        regions = Map.copyOf(regions);
    }

    /** Creates a client without opening a connection. */
    public KubernetesClient newClient(ClusterAccess access) {
        int millis = Math.toIntExact(timeout.toMillis());
        Config found = access.kubeconfig().map(Config::fromKubeconfig).orElseGet(() -> Config.autoConfigure(null));
        Config config = new ConfigBuilder(found)
                .withConnectionTimeout(millis)
                .withRequestTimeout(millis)
                .build();
        access.namespace().ifPresent(config::setNamespace);
        return new KubernetesClientBuilder().withConfig(config).build();
    }
}
