package dev.holdfast.failover.config;

import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.api.agent.AgentApi;
import dev.holdfast.api.agent.AgentStreamApi;
import dev.holdfast.api.agent.ClockApi;
import dev.holdfast.api.agent.ObjectsApi;
import dev.holdfast.api.version.ProcessView;
import dev.holdfast.failover.agent.AgentClientFactory;
import dev.holdfast.failover.agent.ReportStream;
import dev.holdfast.failover.availability.AvailabilityRecorder;
import dev.holdfast.failover.client.HookClientFactory;
import dev.holdfast.failover.pooler.PoolerReconciler;
import dev.holdfast.failover.primary.FailoverClients;
import dev.holdfast.failover.primary.PrimaryReconciler;
import dev.holdfast.failover.primary.PrimaryTimings;
import dev.holdfast.failover.report.FailoverMetrics;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.client.Credentials;
import dev.holdfast.platform.client.HttpClients;
import dev.holdfast.platform.discovery.TrafficClientConfiguration;
import dev.holdfast.platform.operation.api.OperationApiConfiguration;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.secret.SecretFiles;
import dev.holdfast.platform.signal.ProcessSource;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.client.RestClient;

/** Configures the clients of agents and hooks, and the copy of the cluster state. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(FailoverSettings.class)
@Import({AvailabilityRecorder.class, OperationApiConfiguration.class, TrafficClientConfiguration.class})
class FailoverConfiguration {

    /** For work that is not urgent, and that should succeed over a slow link. */
    private static final Duration BACKGROUND_TIMEOUT = Duration.ofSeconds(2);

    /** An agent continues a slower statement, such as the creation of a large extension, and a later call sees it. */
    private static final Duration OBJECTS_TIMEOUT = Duration.ofSeconds(10);

    @Bean
    HttpClients agentClients(RestClient.Builder builder, FailoverSettings settings, Credentials credentials) {
        return new HttpClients(builder, settings.connectTimeout(), credentials);
    }

    @Bean
    ProcessSource nodeAgentProcesses(HttpClients agentClients) {
        return now -> agentClients.recentAgents(ProcessView.NODE_AGENT, now);
    }

    @Bean
    AgentClientFactory agentCalls(HttpClients clients, FailoverSettings settings) {
        Map<Duration, Function<AgentAddress, AgentApi>> byTimeout = new ConcurrentHashMap<>();
        Function<AgentAddress, AgentStreamApi> streams =
                clients.agentClients(AgentStreamApi.class, AgentStreamApi.MAX_DURATION.multipliedBy(2));
        return new AgentClientFactory() {
            @Override
            public AgentApi clientFor(AgentAddress address) {
                return clientFor(address, settings.responseTimeout());
            }

            @Override
            public AgentApi clientFor(AgentAddress address, Duration timeout) {
                return byTimeout
                        .computeIfAbsent(timeout, _ -> clients.agentClients(AgentApi.class, timeout))
                        .apply(address);
            }

            @Override
            public Optional<ReportStream> streamFor(AgentAddress address) {
                return Optional.of(ReportStream.of(streams.apply(address)));
            }
        };
    }

    @Bean
    Function<AgentAddress, ClockApi> clockAgents(HttpClients clients) {
        return clients.withConnectTimeout(BACKGROUND_TIMEOUT).agentClients(ClockApi.class, BACKGROUND_TIMEOUT);
    }

    @Bean
    Function<AgentAddress, ObjectsApi> objectAgents(HttpClients clients, SecretFiles secrets) {
        return clients.withConnectTimeout(BACKGROUND_TIMEOUT).agentClients(ObjectsApi.class, OBJECTS_TIMEOUT, secrets);
    }

    @Bean
    PrimaryTimings primaryTimings(FailoverSettings settings) {
        return settings.timings();
    }

    @Bean
    PrimaryReconciler primaryReconciler(
            ReconcilerRuntime runtime,
            ClusterStateReplica replica,
            FailoverClients clients,
            FailoverSettings settings,
            FailoverMetrics metrics) {
        return new PrimaryReconciler(runtime, replica, clients, settings.timings(), metrics, settings.location());
    }

    @Bean
    HookClientFactory hookCalls(RestClient.Builder builder, FailoverSettings settings, SecretFiles secrets) {
        return new HookClientFactory(
                new HttpClients(builder, settings.connectTimeout(), Credentials.NONE)::unauthenticatedClient, secrets);
    }

    @Bean(initMethod = "start", destroyMethod = "close")
    ClusterStateReplica clusterStateReplica(ClusterStateStore store) {
        return new ClusterStateReplica(
                store,
                ClusterState.EMPTY,
                Thread.ofPlatform().name("cluster-state").daemon().factory());
    }

    @Bean
    PoolerReconciler poolerReconciler(
            ReconcilerRuntime runtime, ClusterStateReplica replica, PrimaryTimings timings, SecretFiles secrets) {
        return new PoolerReconciler(
                runtime, replica, timings.controllerOptions("poolers", ControllerOptions.WORKER_PER_KEY), secrets);
    }
}
