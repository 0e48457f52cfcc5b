package dev.holdfast.region.discovery;

import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.Leases;
import dev.holdfast.platform.store.RenewingLease;
import dev.holdfast.region.kubernetes.KubernetesSettings;
import java.time.Duration;
import java.util.UUID;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Configures node discovery. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(KubernetesSettings.class)
class DiscoveryConfiguration {

    private static final Duration LEASE_TIME_TO_LIVE = Duration.ofSeconds(10);

    @Bean
    DiscoveryReconciler discoveryReconciler(
            ClusterStateStore store, ClusterStateReplica replica, Leases leases, KubernetesSettings settings) {
        return new DiscoveryReconciler(
                store,
                replica::state,
                new RenewingLease(
                        leases,
                        "discovery",
                        "region-service-" + UUID.randomUUID(),
                        LEASE_TIME_TO_LIVE,
                        System::nanoTime),
                changed -> settings.regions().entrySet().stream()
                        .map(region -> new EndpointSliceWatcher(
                                region.getKey(),
                                settings.newClient(region.getValue()),
                                region.getValue().namespace(),
                                changed))
                        .toList(),
                settings.interval(),
                Thread.ofPlatform().name("discovery").factory());
    }
}
