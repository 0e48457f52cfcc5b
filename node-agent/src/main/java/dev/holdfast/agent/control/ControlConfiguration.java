package dev.holdfast.agent.control;

import dev.holdfast.agent.command.CommandExecutor;
import dev.holdfast.agent.command.FailureTrackingCommandHandler;
import dev.holdfast.agent.lease.PrimaryLease;
import dev.holdfast.agent.postgres.engine.PostgresEngine;
import dev.holdfast.agent.supervision.PauseDetector;
import dev.holdfast.agent.supervision.PostgresSupervisor;
import dev.holdfast.agent.supervision.StorageProbe;
import dev.holdfast.api.agent.PostgresState;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Locale;
import java.util.function.LongSupplier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import tools.jackson.databind.json.JsonMapper;

/** Configures the agent's reports and metrics. */
@Configuration(proxyBeanMethods = false)
class ControlConfiguration {

    private static final double MILLIS_PER_SECOND = 1000;

    @Bean
    ReportBuilder reportBuilder(
            PostgresEngine engine,
            CommandExecutor executor,
            PostgresSupervisor supervisor,
            PauseDetector pauseDetector,
            PrimaryLease lease,
            StorageProbe storage,
            FailureTrackingCommandHandler failures,
            LongSupplier nanoClock) {
        return new ReportBuilder(engine, executor, supervisor, pauseDetector, lease, storage, failures, nanoClock);
    }

    @Bean
    ReportStreamer reportStreamer(
            ReportBuilder reports, PostgresSupervisor supervisor, JsonMapper mapper, LongSupplier nanoClock) {
        return new ReportStreamer(reports, supervisor, mapper, nanoClock);
    }

    @Bean
    MeterBinder agentMeters(
            CommandExecutor executor, PostgresSupervisor supervisor, PauseDetector pauseDetector, PrimaryLease lease) {
        return registry -> {
            Gauge.builder(
                            "holdfast.agent.epoch",
                            executor,
                            each -> each.record().accepted().epoch())
                    .description("Current epoch of the node")
                    .register(registry);
            Gauge.builder("holdfast.agent.freezes", pauseDetector, PauseDetector::pauseCount)
                    .description("Process pauses and clock jumps that the agent has detected")
                    .register(registry);
            Gauge.builder(
                            "holdfast.agent.lease",
                            lease,
                            each -> each.remainingTime().toMillis() / MILLIS_PER_SECOND)
                    .description("Remaining time of the primary lease; 0 without a lease. Less than half of"
                            + " timing.lease means that renewals are failing")
                    .baseUnit("seconds")
                    .register(registry);
            for (PostgresState state : PostgresState.values()) {
                Gauge.builder(
                                "holdfast.agent.postgres",
                                supervisor,
                                each -> each.status().state() == state ? 1 : 0)
                        .description("1 for the current state of PostgreSQL, 0 for the other states")
                        .tag("state", state.name().toLowerCase(Locale.ROOT))
                        .register(registry);
            }
        };
    }
}
