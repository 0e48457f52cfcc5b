package dev.holdfast.region.discovery;

import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.region.deployment.kubernetes.KubernetesSettings;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Configures node discovery. */
@Configuration(proxyBeanMethods = false)
class DiscoveryConfiguration {

    @Bean
    DiscoveryReconciler discoveryReconciler(ClusterStateReplica replica, KubernetesSettings settings) {
        return new DiscoveryReconciler(
                replica,
                changed -> settings.regions().entrySet().stream()
                        .map(region -> new EndpointSliceWatcher(
                                region.getKey(),
                                settings.newClient(region.getValue()),
                                region.getValue().namespace(),
                                changed))
                        .toList(),
                settings.interval());
    }
}
