package dev.holdfast.platform.discovery;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Selects how {@code holdfast.services} is interpreted.
 *
 * @param type whether {@code holdfast.services} lists replicas or names headless Kubernetes Services
 * @param namespace the namespace of the headless Services; required for {@code kubernetes}
 */
@ConfigurationProperties("holdfast.discovery")
record ServiceDiscoverySettings(
        @DefaultValue("static") Type type, @DefaultValue("") String namespace) {

    enum Type {
        STATIC,
        KUBERNETES
    }

    ServiceDiscoverySettings {
        if (type == Type.KUBERNETES && namespace.isBlank()) {
            throw new IllegalArgumentException(
                    "holdfast.discovery.namespace must be set when holdfast.discovery.type is kubernetes");
        }
    }
}
