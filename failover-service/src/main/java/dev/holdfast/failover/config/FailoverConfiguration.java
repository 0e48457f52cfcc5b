package dev.holdfast.failover.config;

import dev.holdfast.api.access.AccessSettings;
import dev.holdfast.api.agent.AgentApi;
import dev.holdfast.client.HttpClients;
import dev.holdfast.failover.agent.AgentCalls;
import dev.holdfast.failover.agent.AgentSurvey;
import dev.holdfast.failover.client.WebCalls;
import dev.holdfast.failover.primary.FailoverDesk;
import dev.holdfast.failover.primary.PrimaryLoop;
import dev.holdfast.failover.primary.PrimaryRunner;
import dev.holdfast.failover.report.FailoverMetrics;
import dev.holdfast.failover.spare.SpareMetrics;
import dev.holdfast.failover.spare.SpareRunner;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.Leases;
import dev.holdfast.model.topology.Endpoint;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.client.RestClient;

/** Wires the keeping of primaries. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({FailoverSettings.class, AccessSettings.class})
class FailoverConfiguration {

    @Bean
    AgentCalls agentCalls(RestClient.Builder builder, FailoverSettings settings, AccessSettings access) {
        HttpClients clients = new HttpClients(builder, settings.connectTimeout(), access.serviceToken());
        Map<Endpoint, AgentApi> agents = new ConcurrentHashMap<>();
        return new AgentCalls() {
            @Override
            public AgentApi at(Endpoint address) {
                return agents.computeIfAbsent(address, each -> at(each, settings.answerTimeout()));
            }

            @Override
            public AgentApi at(Endpoint address, Duration timeout) {
                return clients.service(AgentApi.class, URI.create("http://" + address), timeout);
            }
        };
    }

    @Bean
    WebCalls hookCalls(RestClient.Builder builder, FailoverSettings settings) {
        return new HttpClients(builder, settings.connectTimeout(), Optional.empty())::plain;
    }

    /** One virtual thread for each order under way; the nodes of all clusters bound how many there are. */
    @Bean(destroyMethod = "shutdownNow")
    ExecutorService agentOrders() {
        return Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name("agent-order-", 0).factory());
    }

    @Bean(initMethod = "start", destroyMethod = "close")
    ClusterStateReplica clusterStateReplica(ClusterStateStore store) {
        return new ClusterStateReplica(
                store,
                ClusterState.EMPTY,
                Thread.ofPlatform().name("cluster-state").daemon().factory());
    }

    @Bean
    AgentSurvey agentSurvey(AgentCalls agentCalls) {
        return new AgentSurvey(agentCalls, System::nanoTime);
    }

    @Bean
    FailoverDesk failoverDesk(ClusterStateStore store, AgentSurvey agentSurvey) {
        return new FailoverDesk(store, agentSurvey);
    }

    @Bean
    FailoverMetrics failoverMetrics(MeterRegistry registry, ClusterStateStore store) {
        return new FailoverMetrics(registry, store);
    }

    @Bean(initMethod = "start")
    PrimaryLoop primaryLoop(
            ClusterStateStore store,
            Leases leases,
            ClusterStateReplica replica,
            AgentCalls agentCalls,
            WebCalls hookCalls,
            ExecutorService agentOrders,
            FailoverMetrics failoverMetrics,
            MeterRegistry registry,
            FailoverSettings settings) {
        PrimaryRunner.SharedState shared = new PrimaryRunner.SharedState(store, leases, replica);
        PrimaryRunner.Reach reach = new PrimaryRunner.Reach(agentCalls, hookCalls, agentOrders);
        PrimaryRunner.Self self = new PrimaryRunner.Self(holder(), System::nanoTime, failoverMetrics);
        return new PrimaryLoop(
                shared,
                reach,
                settings.timings(),
                self,
                Thread.ofPlatform().name("primaries").factory(),
                new SpareRunner(shared, reach, settings.timings(), self, new SpareMetrics(registry)));
    }

    /** A name for leases that no other replica has, and that tells an operator which process it is. */
    static String holder() {
        return "failover-service " + ProcessHandle.current().pid() + " " + UUID.randomUUID();
    }
}
