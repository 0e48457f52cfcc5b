package dev.holdfast.region.matrix;

import dev.holdfast.api.replication.ReplicationApi;
import dev.holdfast.platform.client.Credentials;
import dev.holdfast.platform.client.HttpClients;
import dev.holdfast.platform.discovery.ServiceDirectory;
import dev.holdfast.platform.discovery.ServiceId;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.region.load.RegionTraffic;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.client.RestClient;

/** Configures the region matrix and its metrics. */
@Configuration(proxyBeanMethods = false)
class RegionMatrixConfiguration {

    private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(500);

    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(5);

    @Bean
    RegionMatrixService regionMatrix(
            ClusterStateStore store,
            ClusterStateReplica replica,
            RegionTraffic traffic,
            RestClient.Builder builder,
            ServiceDirectory services,
            Credentials credentials,
            MeterRegistry meters) {
        HttpClients clients = new HttpClients(builder, CONNECT_TIMEOUT, credentials);
        new RegionLinkMetrics(meters, traffic).subscribeTo(replica);
        return new RegionMatrixService(
                store,
                replica::state,
                traffic,
                clients.replicatedClient(
                        ReplicationApi.class, services.addresses(ServiceId.FAILOVER), RESPONSE_TIMEOUT, meters));
    }
}
