package dev.holdfast.failover.restore;

import dev.holdfast.failover.backup.BackupOperations;
import dev.holdfast.platform.operation.OperationTypes;
import dev.holdfast.platform.operation.polling.StepCalls;
import java.util.concurrent.Executor;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Configures the operation type of restores. */
@Configuration(proxyBeanMethods = false)
class RestoreConfiguration {

    @Bean
    OperationTypes restoreOperationTypes(RestoreClients clients, Executor executor) {
        return OperationTypes.of(
                _ -> new StepCalls(executor, (view, graph, calls) -> new RestoreRules(clients, view, graph, calls)),
                BackupOperations.RESTORE);
    }
}
