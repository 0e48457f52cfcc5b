package dev.holdfast.failover.publication.config;

import dev.holdfast.failover.client.KubernetesClients;
import io.fabric8.kubernetes.client.KubernetesClient;
import jakarta.validation.constraints.NotNull;
import java.time.Duration;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/**
 * Settings for publishing endpoints to Kubernetes, in the cluster where the service runs or the one in its kubeconfig.
 *
 * @param enabled whether to publish to Kubernetes
 * @param timeout the response timeout
 */
@ConfigurationProperties("holdfast.failover.kubernetes")
@Validated
record KubernetesPublicationSettings(
        @DefaultValue("false") boolean enabled,

        @DefaultValue("2s") @NotNull @DurationMin(millis = 50) @DurationMax(seconds = 30)
        Duration timeout) {

    KubernetesClient toClient() {
        return KubernetesClients.withoutRetries(timeout);
    }
}
