package dev.holdfast.failover.drplan;

import dev.holdfast.failover.backup.BackupQueries;
import dev.holdfast.failover.client.HookClientFactory;
import dev.holdfast.failover.drplan.decision.PlanRun;
import dev.holdfast.failover.drplan.decision.Restores;
import dev.holdfast.failover.drplan.model.DrPlanId;
import dev.holdfast.failover.maintenance.OperationSettings;
import dev.holdfast.failover.primary.api.FailoverCommands;
import dev.holdfast.platform.client.Credentials;
import dev.holdfast.platform.client.HttpClients;
import dev.holdfast.platform.client.ServiceReplicas;
import dev.holdfast.platform.discovery.ServiceDirectory;
import dev.holdfast.platform.discovery.ServiceId;
import dev.holdfast.platform.openapi.OpenApiConfiguration;
import dev.holdfast.platform.operation.OperationTypes;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.client.RestClient;

/** Configures the beans that execute and assess DR plans. */
@Configuration(proxyBeanMethods = false)
@Import(BackupRestores.class)
class DrPlanConfiguration {

    static {
        OpenApiConfiguration.registerId(DrPlanId.class, "lose-eu");
    }

    @Bean
    PlanActions planActions(
            ClusterStateStore store,
            RestClient.Builder builder,
            OperationSettings settings,
            ServiceDirectory services,
            Credentials credentials,
            FailoverCommands failovers,
            HookClientFactory hooks,
            MeterRegistry meters) {
        ServiceReplicas<RegionServiceApi> regionService = new HttpClients(
                        builder, settings.connectTimeout(), credentials)
                .replicatedClient(
                        RegionServiceApi.class, services.addresses(ServiceId.REGION), settings.callTimeout(), meters);
        return new PlanActions(store, regionService, failovers::submit, hooks);
    }

    @Bean
    OperationTypes drPlanOperationTypes(
            PlanActions actions, Restores restores, ExecutorService operationCalls, OperationSettings settings) {
        return new OperationTypes(Map.of(
                PlanRun.EXECUTION,
                operation -> new ExecutionHandler(
                        operation, actions, restores, new CallRunner(operationCalls, settings.retryDelay()))));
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

    @Bean
    Controller<ReadinessReconciler.Key> planReadinessController(
            ReconcilerRuntime runtime, PlanCache plans, ReadinessAssessor assessor) {
        return runtime.newController(
                new ControllerOptions("dr-plans", 2, Duration.ofSeconds(15), Duration.ofSeconds(5)),
                new ReadinessReconciler(runtime.store(), plans, assessor, runtime.meters()));
    }
}
