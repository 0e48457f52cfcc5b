package dev.holdfast.region.evacuation;

import dev.holdfast.api.replication.PrimariesApi;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.platform.client.Credentials;
import dev.holdfast.platform.client.HttpClients;
import dev.holdfast.platform.client.TrafficClient;
import dev.holdfast.platform.discovery.ServiceDirectory;
import dev.holdfast.platform.discovery.ServiceId;
import dev.holdfast.platform.discovery.TrafficClientConfiguration;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.region.load.RegionTraffic;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.client.RestClient;

/** Configures region monitoring and evacuation. */
@Configuration(proxyBeanMethods = false)
@Import(TrafficClientConfiguration.class)
@EnableConfigurationProperties(EvacuationSettings.class)
class EvacuationConfiguration {

    private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(500);

    /** failover-service waits up to 15 s for slow agents before it rejects a switchover. */
    private static final Duration SWITCHOVER_TIMEOUT = Duration.ofSeconds(20);

    /** Runs each call on a virtual thread; the callers bound the concurrency. */
    @Bean(destroyMethod = "shutdownNow")
    ExecutorService regionCalls() {
        return Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name("region-call-", 0).factory());
    }

    @Bean
    RegionTraffic regionTraffic(TrafficClient client) {
        return new RegionTraffic(client, System::nanoTime);
    }

    @Bean
    RegionMonitor regionMonitor(
            ClusterStateStore store, ClusterStateReplica replica, RegionTraffic traffic, EvacuationSettings settings) {
        return new RegionMonitor(store, replica::state, traffic, settings.toThresholds());
    }

    @Bean
    Controller<?> evacuationController(
            ReconcilerRuntime runtime,
            ClusterStateReplica replica,
            RegionMonitor monitor,
            RestClient.Builder builder,
            ServiceDirectory services,
            Credentials credentials,
            ExecutorService regionCalls,
            EvacuationSettings settings,
            MeterRegistry meters) {
        HttpClients clients = new HttpClients(builder, CONNECT_TIMEOUT, credentials);
        SwitchoverRequester switchovers = new SwitchoverRequester(
                clients.replicatedClient(
                        PrimariesApi.class, services.addresses(ServiceId.FAILOVER), SWITCHOVER_TIMEOUT, meters),
                regionCalls,
                System::nanoTime);
        Controller<RegionId> controller =
                new EvacuationReconciler(runtime, monitor, switchovers, settings).controller();
        replica.onChange(_ -> controller.wakeAll());
        return controller;
    }
}
