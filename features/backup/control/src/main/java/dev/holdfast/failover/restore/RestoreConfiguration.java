package dev.holdfast.failover.restore;

import dev.holdfast.failover.agent.AgentClientFactory;
import dev.holdfast.failover.agent.ClusterAgentClient;
import dev.holdfast.failover.backup.BackupOperations;
import dev.holdfast.failover.job.JobClient;
import dev.holdfast.platform.operation.OperationTypes;
import dev.holdfast.platform.operation.polling.StepCalls;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.store.ClusterStateStore;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Configures the operation type of restores, and the deletion of their leftover copies. */
@Configuration(proxyBeanMethods = false)
class RestoreConfiguration {

    @Bean
    Controller<String> leftoverCopyReconciler(ReconcilerRuntime runtime, JobClient jobs) {
        return runtime.newController(
                new ControllerOptions("restore-copies", 1, Duration.ofSeconds(15), Duration.ofSeconds(5)),
                new LeftoverCopyReconciler(runtime.store(), jobs));
    }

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
