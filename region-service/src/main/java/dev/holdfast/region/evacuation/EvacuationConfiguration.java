package dev.holdfast.region.evacuation;

import dev.holdfast.api.PrimariesApi;
import dev.holdfast.api.RegionTrafficApi;
import dev.holdfast.api.access.AccessSettings;
import dev.holdfast.client.HttpClients;
import dev.holdfast.discovery.ServiceDirectory;
import dev.holdfast.discovery.ServiceDiscoveryConfiguration;
import dev.holdfast.discovery.ServiceId;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.HeldLease;
import dev.holdfast.platform.store.Leases;
import dev.holdfast.region.load.TrafficDesk;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.client.RestClient;

/** Wires what looks after regions. */
@Configuration(proxyBeanMethods = false)
@Import(ServiceDiscoveryConfiguration.class)
@EnableConfigurationProperties({EvacuationSettings.class, AccessSettings.class})
class EvacuationConfiguration {

    /** How long regions go without being looked after when the replica that does dies. */
    private static final Duration LEASE_TIME_TO_LIVE = Duration.ofSeconds(3);

    private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(500);

    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(5);

    /** One virtual thread for each call; how many there are is bounded by those that ask. */
    @Bean(destroyMethod = "shutdownNow")
    ExecutorService regionCalls() {
        return Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name("region-call-", 0).factory());
    }

    @Bean
    TrafficDesk trafficDesk(
            RestClient.Builder builder, ServiceDirectory services, AccessSettings access, ExecutorService regionCalls) {
        HttpClients clients = new HttpClients(builder, CONNECT_TIMEOUT, access.serviceToken());
        return new TrafficDesk(
                clients.byAddress(RegionTrafficApi.class, services.addresses(ServiceId.GATEWAYS), ANSWER_TIMEOUT),
                services.isConfigured(ServiceId.GATEWAYS),
                regionCalls,
                System::nanoTime);
    }

    @Bean
    RegionWatch regionWatch(
            ClusterStateStore store, ClusterStateReplica replica, TrafficDesk traffic, EvacuationSettings settings) {
        return new RegionWatch(store, replica::state, traffic, settings.limits());
    }

    @Bean
    EvacuationRunner evacuationRunner(
            ClusterStateStore store,
            Leases leases,
            ClusterStateReplica replica,
            RegionWatch watch,
            RestClient.Builder builder,
            ServiceDirectory services,
            AccessSettings access,
            ExecutorService regionCalls,
            EvacuationSettings settings) {
        HttpClients clients = new HttpClients(builder, CONNECT_TIMEOUT, access.serviceToken());
        return new EvacuationRunner(
                        store,
                        new HeldLease(
                                leases,
                                "evacuations",
                                "region-service-" + UUID.randomUUID(),
                                LEASE_TIME_TO_LIVE,
                                System::nanoTime),
                        watch,
                        new PrimaryMoves(
                                clients.replicas(
                                        PrimariesApi.class, services.addresses(ServiceId.FAILOVER), ANSWER_TIMEOUT),
                                regionCalls,
                                System::nanoTime),
                        settings,
                        Thread.ofPlatform().name("regions").factory())
                .follow(replica);
    }
}
