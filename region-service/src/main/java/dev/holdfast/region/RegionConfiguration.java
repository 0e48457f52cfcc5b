package dev.holdfast.region;

import dev.holdfast.api.replication.PrimariesApi;
import dev.holdfast.api.replication.ReplicationApi;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.client.Credentials;
import dev.holdfast.platform.client.HttpClients;
import dev.holdfast.platform.client.ServiceReplicas;
import dev.holdfast.platform.discovery.ServiceDirectory;
import dev.holdfast.platform.discovery.ServiceId;
import dev.holdfast.platform.discovery.TrafficClientConfiguration;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.concurrent.ThreadFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.client.RestClient;

/** Configures the clients of other processes, and the copy of the cluster state. */
@Configuration(proxyBeanMethods = false)
@Import(TrafficClientConfiguration.class)
class RegionConfiguration {

    /** failover-service waits up to 15 s for slow agents before it rejects a switchover. */
    private static final Duration SWITCHOVER_TIMEOUT = Duration.ofSeconds(20);

    private static final Duration REPLICATION_TIMEOUT = Duration.ofSeconds(5);

    /** An evacuation waits this long for each replica of failover-service that is unreachable. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(500);

    @Bean
    HttpClients clients(RestClient.Builder builder, Credentials credentials) {
        return new HttpClients(builder, CONNECT_TIMEOUT, credentials);
    }

    @Bean
    ServiceReplicas<PrimariesApi> primaries(HttpClients clients, ServiceDirectory services, MeterRegistry meters) {
        return clients.replicatedClient(
                PrimariesApi.class, services.addresses(ServiceId.FAILOVER), SWITCHOVER_TIMEOUT, meters);
    }

    @Bean
    ServiceReplicas<ReplicationApi> replication(HttpClients clients, ServiceDirectory services, MeterRegistry meters) {
        return clients.replicatedClient(
                ReplicationApi.class, services.addresses(ServiceId.FAILOVER), REPLICATION_TIMEOUT, meters);
    }

    @Bean(initMethod = "start", destroyMethod = "close")
    ClusterStateReplica clusterStateReplica(ClusterStateStore store) {
        ThreadFactory threads =
                Thread.ofPlatform().name("cluster-state").daemon().factory();
        return new ClusterStateReplica(store, ClusterState.EMPTY, threads, ClusterStateReplica.BATCH_DELAY);
    }
}
