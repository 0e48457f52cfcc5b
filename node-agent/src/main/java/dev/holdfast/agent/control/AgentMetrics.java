package dev.holdfast.agent.control;

import dev.holdfast.agent.command.CommandExecutor;
import dev.holdfast.agent.lease.PrimaryLease;
import dev.holdfast.agent.supervision.PauseDetector;
import dev.holdfast.agent.supervision.PostgresSupervisor;
import dev.holdfast.api.agent.PostgresState;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Locale;
import org.springframework.stereotype.Component;

/** Exports the state of the agent and of its server. */
@Component
record AgentMetrics(
        CommandExecutor executor, PostgresSupervisor supervisor, PauseDetector pauseDetector, PrimaryLease lease)
        implements MeterBinder {

    private static final double MILLIS_PER_SECOND = 1000;

    @Override
    public void bindTo(MeterRegistry registry) {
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
    }
}
