package dev.holdfast.failover.backup;

import dev.holdfast.api.backup.BackupAgentApi;
import dev.holdfast.failover.job.JobClient;
import dev.holdfast.platform.client.HttpClients;
import dev.holdfast.platform.operation.OperationScheduler;
import dev.holdfast.platform.operation.OperationTypes;
import dev.holdfast.platform.operation.polling.StepCalls;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.secret.SecretFiles;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import java.time.Duration;
import java.util.concurrent.Executor;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Configures backups, their schedules and their operations. */
@Configuration(proxyBeanMethods = false)
class BackupConfiguration {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

    /** Longer than the agent's limit for listing a repository, so that the caller gets the agent's error. */
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(28);

    @Bean
    JobClient jobClient(HttpClients clients, SecretFiles secrets) {
        return new JobClient(clients.withConnectTimeout(CONNECT_TIMEOUT)
                .agentClients(BackupAgentApi.class, RESPONSE_TIMEOUT, secrets));
    }

    @Bean
    OperationTypes backupOperationTypes(ClusterStateStore store, JobClient jobs, Executor executor) {
        return OperationTypes.of(
                _ -> new StepCalls(executor, (view, graph, calls) -> new BackupRules(store, jobs, view, graph, calls)),
                BackupOperations.BACKUP,
                BackupOperations.VERIFICATION,
                BackupOperations.BACKUP_DELETION,
                BackupOperations.SNAPSHOT_DELETION);
    }

    @Bean
    OperationScheduler backupScheduler(ClusterStateStore store, ClusterStateReplica replica) {
        return new OperationScheduler(
                new ControllerOptions("backup-schedules", 1), store, new BackupSchedules(replica));
    }
}
