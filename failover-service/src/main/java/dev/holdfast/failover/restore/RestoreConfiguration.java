package dev.holdfast.failover.restore;

import dev.holdfast.failover.agent.AgentClientFactory;
import dev.holdfast.failover.agent.ClusterAgentClient;
import dev.holdfast.failover.backup.BackupOperations;
import dev.holdfast.failover.job.JobClient;
import dev.holdfast.failover.job.StepCalls;
import dev.holdfast.platform.operation.OperationTypes;
import dev.holdfast.platform.store.ClusterStateStore;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Configures the operation type of restores. */
@Configuration(proxyBeanMethods = false)
class RestoreConfiguration {

    @Bean
    OperationTypes restoreOperationTypes(
            ClusterStateStore store,
            AgentClientFactory agents,
            ClusterAgentClient survey,
            JobClient jobs,
            ExecutorService operationCalls) {
        RestoreClients clients = new RestoreClients(store, agents, survey, jobs);
        return new OperationTypes(Map.of(
                BackupOperations.RESTORE,
                _ -> new StepCalls(
                        operationCalls, (view, graph, calls) -> new RestoreRules(clients, view, graph, calls))));
    }
}
