package dev.holdfast.failover.drplan;

import dev.holdfast.failover.backup.BackupQueries;
import dev.holdfast.failover.drplan.decision.PlanRun;
import dev.holdfast.failover.drplan.decision.Restores;
import dev.holdfast.failover.drplan.model.DrPlanId;
import dev.holdfast.failover.maintenance.OperationSettings;
import dev.holdfast.failover.primary.api.FailoverCommands;
import dev.holdfast.platform.client.HttpClients;
import dev.holdfast.platform.client.ServiceReplicas;
import dev.holdfast.platform.discovery.ServiceDirectory;
import dev.holdfast.platform.discovery.ServiceId;
import dev.holdfast.platform.openapi.OpenApiConfiguration;
import dev.holdfast.platform.operation.OperationTypes;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.concurrent.Executor;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Configures the beans that execute and assess DR plans. */
@Configuration(proxyBeanMethods = false)
class DrPlanConfiguration {

    static {
        OpenApiConfiguration.registerId(DrPlanId.class, "lose-eu");
    }

    @Bean
    ServiceReplicas<RegionServiceApi> regionService(
            HttpClients clients, OperationSettings settings, ServiceDirectory services, MeterRegistry meters) {
        return clients.withConnectTimeout(settings.connectTimeout())
                .replicatedClient(
                        RegionServiceApi.class, services.addresses(ServiceId.REGION), settings.callTimeout(), meters);
    }

    @Bean
    OperationTypes drPlanOperationTypes(
            PlanActions actions, Restores restores, Executor executor, OperationSettings settings) {
        return OperationTypes.of(
                operation -> new ExecutionHandler(
                        operation, actions, restores, new PlanCalls(executor, settings.retryDelay())),
                PlanRun.EXECUTION);
    }

    @Bean
    ReadinessAssessor planReadinessAssessor(
            ClusterStateStore store, FailoverCommands failovers, BackupQueries backups, PlanActions actions) {
        return new ReadinessAssessor(store, failovers, backups::status, actions.regionService());
    }

    @Bean
    PlanCache planCache(ClusterStateStore store, ClusterStateReplica replica) {
        return new PlanCache(store, () -> replica.state().revision());
    }
}
