package dev.holdfast.benchmarks.nodekill;

import dev.holdfast.endtoend.LoadReport;
import dev.holdfast.endtoend.OpenLoopLoad.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** The load report of one fault with one proxy. */
record NodeFaultRun(String proxy, NodeFault fault, LoadReport report) {

    private static final long INTERVAL_MILLIS = 500;

    /** Returns the highest latency in microseconds, by the start of its interval in milliseconds since the first request. */
    Map<Long, Long> highestLatencies() {
        Instant first = Collections.min(
                report.outcomes().stream().map(Outcome::scheduledAt).toList());
        return report.outcomes().stream()
                .collect(Collectors.toMap(
                        outcome ->
                                Duration.between(first, outcome.scheduledAt()).toMillis()
                                        / INTERVAL_MILLIS
                                        * INTERVAL_MILLIS,
                        outcome -> TimeUnit.MICROSECONDS.convert(outcome.effectiveLatency()),
                        Math::max));
    }
}
