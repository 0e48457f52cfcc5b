package dev.holdfast.region.discovery;

import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.HeldLease;
import dev.holdfast.platform.store.Leases;
import dev.holdfast.region.kubernetes.KubernetesSettings;
import java.time.Duration;
import java.util.UUID;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Wires the discovery of nodes. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(KubernetesSettings.class)
class DiscoveryConfiguration {

    private static final Duration LEASE_TIME_TO_LIVE = Duration.ofSeconds(10);

    @Bean
    DiscoveryRunner discoveryRunner(
            ClusterStateStore store, ClusterStateReplica replica, Leases leases, KubernetesSettings settings) {
        return new DiscoveryRunner(
                store,
                replica::state,
                new HeldLease(
                        leases,
                        "discovery",
                        "region-service-" + UUID.randomUUID(),
                        LEASE_TIME_TO_LIVE,
                        System::nanoTime),
                changed -> settings.regions().entrySet().stream()
                        .map(region -> new KubernetesWatch(
                                region.getKey(),
                                settings.client(region.getValue()),
                                region.getValue().namespace(),
                                changed))
                        .toList(),
                settings.interval(),
                Thread.ofPlatform().name("discovery").factory());
    }
}
