package dev.holdfast.failover.backup;

import dev.holdfast.api.backup.BackupAgentApi;
import dev.holdfast.failover.job.JobClient;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.platform.client.Credentials;
import dev.holdfast.platform.client.HttpClients;
import dev.holdfast.platform.operation.OperationScheduler;
import dev.holdfast.platform.operation.OperationTypes;
import dev.holdfast.platform.operation.polling.StepCalls;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.secret.SecretFiles;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.client.RestClient;

/** Configures backups, their schedules and their operations. */
@Configuration(proxyBeanMethods = false)
@Import({BackupQueries.class, BackupSignals.class})
class BackupConfiguration {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

    /** Longer than the agent's limit for listing a repository, so that the caller gets the agent's error. */
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(28);

    private static final Duration LEASE = Duration.ofSeconds(15);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

    @Bean
    JobClient jobClient(RestClient.Builder builder, Credentials credentials, SecretFiles secrets) {
        HttpClients clients = new HttpClients(builder, CONNECT_TIMEOUT, credentials);
        return new JobClient(clients.agentClients(BackupAgentApi.class, RESPONSE_TIMEOUT, secrets));
    }

    @Bean
    OperationTypes backupOperationTypes(ClusterStateStore store, JobClient jobs, ExecutorService operationCalls) {
        StepCalls.RulesFactory rules = (view, graph, calls) -> new BackupRules(store, jobs, view, graph, calls);
        return new OperationTypes(Map.of(
                BackupOperations.BACKUP,
                _ -> new StepCalls(operationCalls, rules),
                BackupOperations.VERIFICATION,
                _ -> new StepCalls(operationCalls, rules),
                BackupOperations.BACKUP_DELETION,
                _ -> new StepCalls(operationCalls, rules),
                BackupOperations.SNAPSHOT_DELETION,
                _ -> new StepCalls(operationCalls, rules)));
    }

    @Bean
    Controller<ClusterId> backupReconciler(
            ReconcilerRuntime runtime,
            ClusterStateReplica replica,
            BackupQueries queries,
            JobClient jobs,
            BackupSignals signals) {
        Controller<ClusterId> controller = runtime.newController(
                new ControllerOptions("backups", ControllerOptions.WORKER_PER_KEY, LEASE, RETRY_INTERVAL),
                new BackupReconciler(
                        runtime.store(),
                        replica::state,
                        queries,
                        jobs,
                        new BackupMetrics(runtime.meters()),
                        signals,
                        UUID::randomUUID));
        // Listing a repository starts processes on the agents, which must not compete with a failover.
        replica.onClusterChange(id -> {
            if (Optional.ofNullable(replica.state().clusters().get(id))
                    .filter(BackupOperations::isReplacingPrimary)
                    .isEmpty()) {
                controller.wake(id);
            }
        });
        return controller;
    }

    @Bean
    Controller<String> backupScheduler(ReconcilerRuntime runtime, ClusterStateReplica replica) {
        return runtime.newController(
                new ControllerOptions("backup-schedules", 1, LEASE, RETRY_INTERVAL),
                new OperationScheduler(runtime.store(), new BackupSchedules(replica::state)));
    }
}
