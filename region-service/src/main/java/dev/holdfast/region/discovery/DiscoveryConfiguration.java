package dev.holdfast.region.discovery;

import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.region.deployment.kubernetes.KubernetesSettings;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Configures node discovery. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(KubernetesSettings.class)
class DiscoveryConfiguration {

    @Bean(initMethod = "start")
    DiscoveryReconciler discoveryReconciler(
            ReconcilerRuntime runtime, ClusterStateReplica replica, KubernetesSettings settings) {
        return new DiscoveryReconciler(
                runtime,
                replica::state,
                changed -> settings.regions().entrySet().stream()
                        .map(region -> new EndpointSliceWatcher(
                                region.getKey(),
                                settings.newClient(region.getValue()),
                                region.getValue().namespace(),
                                changed))
                        .toList(),
                settings.interval());
    }

    @Bean
    Controller<?> discoveryController(DiscoveryReconciler reconciler) {
        return reconciler.controller();
    }
}
