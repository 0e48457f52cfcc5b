package dev.holdfast.failover.maintenance;

import dev.holdfast.api.NodeProbeApi;
import dev.holdfast.api.NodesApi;
import dev.holdfast.api.gateway.GatewayApi;
import dev.holdfast.failover.client.HookClientFactory;
import dev.holdfast.failover.primary.api.PrimaryRequests;
import dev.holdfast.platform.client.Credentials;
import dev.holdfast.platform.client.HttpClients;
import dev.holdfast.platform.discovery.ServiceDirectory;
import dev.holdfast.platform.discovery.ServiceId;
import dev.holdfast.platform.operation.OperationEngine;
import dev.holdfast.platform.operation.OperationHandler;
import dev.holdfast.platform.operation.OperationTypes;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.secret.SecretFiles;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.operation.Operation;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.client.RestClient;

/** Configures the beans that run operations. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(OperationSettings.class)
class OperationConfiguration {

    @Bean
    ActionExecutor actionExecutor(
            RestClient.Builder builder,
            OperationSettings settings,
            ServiceDirectory services,
            HttpClients agentClients,
            SecretFiles secrets,
            Executor calls,
            PrimaryRequests primaries,
            MeterRegistry meters) {
        HttpClients clients = agentClients.withConnectTimeout(settings.connectTimeout());
        HttpClients hooks = new HttpClients(builder, settings.connectTimeout(), Credentials.NONE);
        return new ActionExecutor(
                new ActionExecutor.Clients(
                        new AdminStateClient(clients.replicatedClient(
                                NodesApi.class, services.addresses(ServiceId.REGION), settings.callTimeout(), meters)),
                        new NodeProbeClient(checkTimeout -> clients.replicatedClient(
                                NodeProbeApi.class,
                                services.addresses(ServiceId.HEALTH),
                                checkTimeout.plus(settings.callTimeout()),
                                meters)),
                        clients.clientsByAddress(
                                GatewayApi.class, services.addresses(ServiceId.GATEWAYS), settings.callTimeout()),
                        new RestartHookClient(new HookClientFactory(hooks::unauthenticatedClient, secrets)),
                        primaries),
                settings.timings(),
                calls,
                meters);
    }

    @Bean
    OperationTypes nodeOperationTypes(ActionExecutor actions, OperationSettings settings) {
        return new OperationTypes(actions.handlers(settings.toTimeouts()));
    }

    @Bean
    OperationEngine operationEngine(
            ReconcilerRuntime runtime,
            ClusterStateReplica replica,
            List<OperationTypes> types,
            OperationSettings settings) {
        Map<String, Function<Operation, OperationHandler<?>>> handlers = new HashMap<>();
        types.forEach(feature -> handlers.putAll(feature.handlers()));
        ControllerOptions controller =
                new ControllerOptions("operations", 2, settings.leaseTimeToLive(), settings.retryDelay());
        return new OperationEngine(
                runtime,
                () -> replica.state().revision(),
                new OperationEngine.Options(
                        controller, "failover-service", settings.tickInterval(), settings.resumeGrace()),
                handlers);
    }
}
