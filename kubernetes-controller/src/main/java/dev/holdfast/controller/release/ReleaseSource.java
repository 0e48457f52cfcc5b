package dev.holdfast.controller.release;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.springframework.cloud.bootstrap.config.PropertySourceLocator;
import org.springframework.cloud.kubernetes.commons.KubernetesNamespaceProvider;
import org.springframework.cloud.kubernetes.commons.config.ConfigMapConfigProperties;
import org.springframework.cloud.kubernetes.commons.config.ReadType;
import org.springframework.cloud.kubernetes.commons.config.RetryProperties;
import org.springframework.cloud.kubernetes.fabric8.config.Fabric8BootstrapConfiguration;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;

/**
 * Reads the release's ConfigMap through Spring Cloud Kubernetes. The caller polls, because the library's informer would
 * need the permission to list every ConfigMap of the namespace.
 */
public final class ReleaseSource {

    private final KubernetesClient client;
    private final String prefix;
    private final PropertySourceLocator locator;
    private final StandardEnvironment environment = new StandardEnvironment();

    public ReleaseSource(KubernetesClient client, String prefix) {
        this.client = client;
        this.prefix = prefix;
        ConfigMapConfigProperties properties = new ConfigMapConfigProperties(
                /* enabled= */ true,
                List.of(),
                Map.of(),
                prefix + "-release",
                client.getNamespace(),
                /* useNameAsPrefix= */ false,
                /* includeProfileSpecificSources= */ false,
                /* failFast= */ true,
                RetryProperties.DEFAULT,
                ReadType.SINGLE);
        this.locator = new Fabric8BootstrapConfiguration()
                .configMapPropertySourceLocator(properties, client, new KubernetesNamespaceProvider(environment));
    }

    /**
     * Returns the current release; empty if there is none, as while it is uninstalled.
     *
     * @throws IllegalStateException if the request fails
     */
    public Optional<Release> read() {
        PropertySource<?> source = Objects.requireNonNull(locator.locate(environment));
        Function<String, Optional<String>> key =
                name -> Optional.ofNullable(source.getProperty(name)).map(Object::toString);
        return key.apply("settings")
                .map(settings -> Release.of(
                        prefix,
                        client.getKubernetesSerialization().unmarshal(settings, Release.Settings.class),
                        key.apply("manifests"),
                        key.apply("objects").orElse("")));
    }
}
