package dev.holdfast.failover.drill;

import dev.holdfast.failover.drill.decision.DrillPlanner;
import dev.holdfast.failover.drplan.CallRunner;
import dev.holdfast.failover.drplan.PlanActions;
import dev.holdfast.failover.drplan.PlanCache;
import dev.holdfast.failover.drplan.ReadinessAssessor;
import dev.holdfast.failover.drplan.decision.Restores;
import dev.holdfast.failover.maintenance.OperationSettings;
import dev.holdfast.platform.client.TrafficClient;
import dev.holdfast.platform.operation.OperationScheduler;
import dev.holdfast.platform.operation.OperationTypes;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Configures the beans that run and schedule drills. */
@Configuration(proxyBeanMethods = false)
class DrillConfiguration {

    private static final Duration LEASE = Duration.ofSeconds(15);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);

    @Bean
    DrillActions drillActions(PlanActions plans, ReadinessAssessor assessor, TrafficClient gateways) {
        return new DrillActions(plans, assessor, gateways);
    }

    @Bean
    OperationTypes drillOperationTypes(
            DrillActions actions, Restores restores, ExecutorService operationCalls, OperationSettings settings) {
        return new OperationTypes(Map.of(
                DrillPlanner.TYPE,
                operation -> new DrillHandler(
                        operation, actions, restores, new CallRunner(operationCalls, settings.retryDelay()))));
    }

    @Bean
    Controller<String> drillScheduleController(ReconcilerRuntime runtime, PlanCache plans) {
        return runtime.newController(
                new ControllerOptions("drill-schedules", 1, LEASE, RETRY_INTERVAL),
                new OperationScheduler(runtime.store(), new DrillSchedules(plans)));
    }

    @Bean
    DrillMetrics drillMetrics(ReconcilerRuntime runtime, PlanCache plans) {
        return new DrillMetrics(runtime.store(), plans, runtime.meters());
    }

    @Bean
    Controller<String> drillMetricsController(ReconcilerRuntime runtime, DrillMetrics metrics) {
        return runtime.newController(new ControllerOptions("drill-metrics", 1, LEASE, RETRY_INTERVAL), metrics);
    }
}
