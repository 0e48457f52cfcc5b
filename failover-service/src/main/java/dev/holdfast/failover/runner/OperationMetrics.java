package dev.holdfast.failover.runner;

import dev.holdfast.failover.operation.OperationDecision;
import dev.holdfast.failover.operation.OperationObservations.RestartResult;
import dev.holdfast.model.operation.Operation;
import dev.holdfast.model.operation.OperationStep;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;

/** Operation metrics. */
public final class OperationMetrics {

    private final MeterRegistry registry;
    private final AtomicInteger running = new AtomicInteger();

    public OperationMetrics(MeterRegistry registry) {
        this.registry = registry;
        Gauge.builder("holdfast.operations.running", running, AtomicInteger::get)
                .description("Operations running on this replica")
                .register(registry);
    }

    void setRunning(int operations) {
        running.set(operations);
    }

    /** Records the metrics for a stored decision. */
    void recordDecision(OperationDecision decision) {
        for (OperationDecision.AppliedTransition applied : decision.transitions()) {
            switch (applied) {
                case OperationDecision.StepChanged changed -> recordFinished(changed.after());
                case OperationDecision.OperationChanged changed -> recordFinished(changed.after());
            }
        }
    }

    void recordFinished(Operation operation) {
        if (operation.state().isFinal()) {
            Counter.builder("holdfast.operations")
                    .description("Finished operations")
                    .tag("type", tagValue(operation.type()))
                    .tag("state", tagValue(operation.state()))
                    .register(registry)
                    .increment();
        }
    }

    private void recordFinished(OperationStep step) {
        step.startedAt()
                .ifPresent(start -> step.endedAt()
                        .ifPresent(end -> Timer.builder("holdfast.operations.step.duration")
                                .description("Duration of steps that started and finished")
                                .tag("step", step.kind())
                                .tag("state", tagValue(step.state()))
                                .register(registry)
                                .record(Duration.between(start, end))));
    }

    void recordRestartResult(RestartResult result) {
        switch (result) {
            case RestartResult.Completed completed -> {}
            case RestartResult.InProgress inProgress -> {}
            case RestartResult.Rejected rejected -> recordHookFailure("rejected");
            case RestartResult.Unknown unknown -> recordHookFailure("unknown");
        }
    }

    private void recordHookFailure(String outcome) {
        Counter.builder("holdfast.operations.restart.hook.failures")
                .description("Failed restart hook calls. Outcomes: rejected (the operation fails), unknown (retried)")
                .tag("outcome", outcome)
                .register(registry)
                .increment();
    }

    private static String tagValue(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
