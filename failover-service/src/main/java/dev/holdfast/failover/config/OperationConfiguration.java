package dev.holdfast.failover.config;

import dev.holdfast.api.GatewayNodesApi;
import dev.holdfast.api.NodeProbeApi;
import dev.holdfast.api.NodesApi;
import dev.holdfast.api.access.AccessSettings;
import dev.holdfast.client.HttpClients;
import dev.holdfast.discovery.ServiceDirectory;
import dev.holdfast.discovery.ServiceDiscoveryConfiguration;
import dev.holdfast.discovery.ServiceId;
import dev.holdfast.failover.client.NodeChecks;
import dev.holdfast.failover.client.NodeOrders;
import dev.holdfast.failover.client.RestartHooks;
import dev.holdfast.failover.operation.Limits;
import dev.holdfast.failover.primary.FailoverDesk;
import dev.holdfast.failover.runner.ActionRunner;
import dev.holdfast.failover.runner.OperationLoop;
import dev.holdfast.failover.runner.OperationMetrics;
import dev.holdfast.failover.runner.OperationRunner;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.Leases;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.client.RestClient;

/** Wires the running of operations. */
@Configuration(proxyBeanMethods = false)
@Import(ServiceDiscoveryConfiguration.class)
@EnableConfigurationProperties({OperationSettings.class, AccessSettings.class})
class OperationConfiguration {

    @Bean
    Limits operationLimits(OperationSettings settings) {
        return settings.limits();
    }

    /** One virtual thread for each call; the running steps of all operations bound how many there are. */
    @Bean(destroyMethod = "shutdownNow")
    ExecutorService operationCalls() {
        return Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name("operation-call-", 0).factory());
    }

    @Bean
    OperationMetrics operationMetrics(MeterRegistry registry) {
        return new OperationMetrics(registry);
    }

    @Bean
    ActionRunner actionRunner(
            RestClient.Builder builder,
            OperationSettings settings,
            ServiceDirectory services,
            AccessSettings access,
            ExecutorService operationCalls,
            FailoverDesk failoverDesk,
            OperationMetrics metrics) {
        HttpClients clients = new HttpClients(builder, settings.connectTimeout(), access.serviceToken());
        return new ActionRunner(
                new ActionRunner.Remote(
                        new NodeOrders(clients.replicas(
                                NodesApi.class, services.addresses(ServiceId.REGION), settings.callTimeout())),
                        new NodeChecks(checkTimeout -> clients.replicas(
                                NodeProbeApi.class,
                                services.addresses(ServiceId.HEALTH),
                                checkTimeout.plus(settings.callTimeout()))),
                        clients.byAddress(
                                GatewayNodesApi.class, services.addresses(ServiceId.GATEWAYS), settings.callTimeout()),
                        new RestartHooks(clients::plain),
                        failoverDesk::ask),
                settings.timings(),
                operationCalls,
                System::nanoTime,
                metrics);
    }

    @Bean
    OperationRunner operationRunner(
            ClusterStateStore store,
            Leases leases,
            ActionRunner actions,
            OperationSettings settings,
            OperationMetrics metrics) {
        return new OperationRunner(
                new OperationRunner.SharedState(store, leases),
                actions,
                settings.limits(),
                settings.timings(),
                FailoverConfiguration.holder(),
                System::nanoTime,
                metrics);
    }

    @Bean(initMethod = "start")
    OperationLoop operationLoop(ClusterStateStore store, OperationRunner runner, OperationSettings settings) {
        return new OperationLoop(
                store,
                runner,
                settings.timings(),
                Thread.ofPlatform().name("operations").factory());
    }
}
