package dev.holdfast.failover.config;

import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.api.agent.AgentApi;
import dev.holdfast.api.agent.AgentStreamApi;
import dev.holdfast.api.version.ProcessView;
import dev.holdfast.failover.agent.AgentClientFactory;
import dev.holdfast.failover.agent.ClusterAgentClient;
import dev.holdfast.failover.agent.ReportStream;
import dev.holdfast.failover.client.HookClientFactory;
import dev.holdfast.failover.pooler.PoolerReconciler;
import dev.holdfast.failover.primary.FailoverClients;
import dev.holdfast.failover.primary.PrimaryReconciler;
import dev.holdfast.failover.primary.api.FailoverCommands;
import dev.holdfast.failover.primary.api.ShutdownDelay;
import dev.holdfast.failover.report.FailoverMetrics;
import dev.holdfast.failover.spare.SpareReconciler;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.replication.FailoverIds;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.access.ClusterOwnership;
import dev.holdfast.platform.client.Credentials;
import dev.holdfast.platform.client.HttpClients;
import dev.holdfast.platform.client.TrafficClient;
import dev.holdfast.platform.discovery.TrafficClientConfiguration;
import dev.holdfast.platform.reconciler.Controller;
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
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.client.RestClient;

/** Configures the beans that reconcile primaries. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(FailoverSettings.class)
@Import({FailoverCommands.class, FailoverMetrics.class, PoolerReconciler.class, TrafficClientConfiguration.class})
class FailoverConfiguration {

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
    HookClientFactory hookCalls(RestClient.Builder builder, FailoverSettings settings, SecretFiles secrets) {
        return new HookClientFactory(
                new HttpClients(builder, settings.connectTimeout(), Credentials.NONE)::unauthenticatedClient, secrets);
    }

    /** Uses one virtual thread per in-flight command. The total number of nodes bounds the thread count. */
    @Bean(destroyMethod = "shutdownNow")
    ExecutorService agentCommandExecutor() {
        return Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name("agent-command-", 0).factory());
    }

    @Bean(initMethod = "start", destroyMethod = "close")
    ClusterStateReplica clusterStateReplica(ClusterStateStore store) {
        return new ClusterStateReplica(
                store,
                ClusterState.EMPTY,
                Thread.ofPlatform().name("cluster-state").daemon().factory());
    }

    @Bean
    ShutdownDelay shutdownDelay(ClusterStateStore store, FailoverCommands commands) {
        return new ShutdownDelay(store, commands, System::nanoTime);
    }

    @Bean
    ClusterOwnership failoverOwnership() {
        return new ClusterOwnership("failovers", (_, id) -> FailoverIds.parseClusterId(id));
    }

    @Bean
    ClusterAgentClient agentSurvey(AgentClientFactory agentClientFactory) {
        return new ClusterAgentClient(agentClientFactory, System::nanoTime);
    }

    @Bean
    FailoverClients failoverClients(
            AgentClientFactory agentClientFactory, HookClientFactory hookCalls, ExecutorService agentCommandExecutor) {
        return new FailoverClients(agentClientFactory, hookCalls, agentCommandExecutor);
    }

    @Bean
    Controller<ClusterId> primaryReconciler(
            ReconcilerRuntime runtime,
            ClusterStateReplica replica,
            FailoverClients clients,
            FailoverSettings settings,
            FailoverMetrics metrics) {
        return PrimaryReconciler.controller(runtime, replica, clients, settings.timings(), metrics);
    }

    @Bean
    Controller<ClusterId> spareReconciler(
            ReconcilerRuntime runtime,
            ClusterStateReplica replica,
            FailoverClients clients,
            TrafficClient gateways,
            FailoverSettings settings,
            FailoverMetrics metrics) {
        return SpareReconciler.controller(runtime, replica, clients, gateways, settings.timings(), metrics);
    }

    @Bean
    Controller<ClusterId> poolerController(PoolerReconciler reconciler, FailoverSettings settings) {
        return reconciler.newController(
                settings.timings().controllerOptions("poolers", ControllerOptions.WORKER_PER_KEY));
    }
}
