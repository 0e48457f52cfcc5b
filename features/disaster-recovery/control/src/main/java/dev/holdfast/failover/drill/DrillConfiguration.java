package dev.holdfast.failover.drill;

import dev.holdfast.failover.drill.decision.DrillPlanner;
import dev.holdfast.failover.drplan.PlanCache;
import dev.holdfast.failover.drplan.PlanCalls;
import dev.holdfast.failover.drplan.decision.Restores;
import dev.holdfast.failover.maintenance.OperationSettings;
import dev.holdfast.platform.operation.OperationScheduler;
import dev.holdfast.platform.operation.OperationTypes;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.store.ClusterStateStore;
import java.time.Duration;
import java.util.concurrent.Executor;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Configures the beans that run and schedule drills. */
@Configuration(proxyBeanMethods = false)
class DrillConfiguration {

    @Bean
    OperationTypes drillOperationTypes(
            DrillActions actions, Restores restores, Executor executor, OperationSettings settings) {
        return OperationTypes.of(
                operation ->
                        new DrillHandler(operation, actions, restores, new PlanCalls(executor, settings.retryDelay())),
                DrillPlanner.TYPE);
    }

    @Bean
    OperationScheduler drillScheduler(ClusterStateStore store, PlanCache plans) {
        return new OperationScheduler(
                new ControllerOptions("drill-schedules", 1, Duration.ofSeconds(15), Duration.ofSeconds(5)),
                store,
                new DrillSchedules(plans));
    }
}
