package dev.holdfast.health.probe;

import static java.util.Objects.requireNonNull;

import dev.holdfast.model.health.ProbeOutcome;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;

/** Counters and timers for health checks. */
public final class ProbeMetrics {

    /** A tenth of the default interval. */
    private static final Duration ON_TIME = Duration.ofMillis(100);

    private final Map<ProbeOutcome, Timer> durations = new EnumMap<>(ProbeOutcome.class);
    private final Timer schedulingDelay;
    private final Counter discarded;

    public ProbeMetrics(MeterRegistry registry) {
        for (ProbeOutcome outcome : ProbeOutcome.values()) {
            durations.put(
                    outcome,
                    Timer.builder("holdfast.health.probe.duration")
                            .description("Duration of health checks. Outcomes: success, degraded, refused,"
                                    + " unexpected_response, overdue, timeout, unreachable")
                            .tag("outcome", outcome.name().toLowerCase(Locale.ROOT))
                            .register(registry));
        }
        schedulingDelay = Timer.builder("holdfast.health.probe.scheduling.delay")
                .description("Delay between the scheduled and actual start of a check; up to 0.1 s is on time")
                .serviceLevelObjectives(ON_TIME)
                .register(registry);
        discarded = Counter.builder("holdfast.health.probe.discarded")
                .description("Checks discarded because the process was paused or the target changed")
                .register(registry);
    }

    void recordCheck(ProbeOutcome outcome, Duration duration) {
        requireNonNull(durations.get(outcome)).record(duration);
    }

    void recordSchedulingDelay(Duration delay) {
        schedulingDelay.record(delay);
    }

    void recordDiscarded() {
        discarded.increment();
    }
}
