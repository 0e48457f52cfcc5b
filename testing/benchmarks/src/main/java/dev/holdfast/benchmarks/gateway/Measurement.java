package dev.holdfast.benchmarks.gateway;

import dev.holdfast.benchmarks.Wrk;
import java.time.Duration;

/**
 * One measurement of one target.
 *
 * @param cpuTime the CPU time of the proxy for all requests
 */
record Measurement(String target, Wrk.Result result, Duration cpuTime) {

    long cpuNanosPerRequest() {
        return result.requests() == 0 ? 0 : cpuTime.toNanos() / result.requests();
    }

    @Override
    public String toString() {
        return "%s: %.1f µs of CPU time per request, %,d requests per second, p99 %.1f ms, %d failed"
                .formatted(
                        target,
                        cpuNanosPerRequest() / 1000.0,
                        result.requestsPerSecond(),
                        result.p99().toNanos() / 1e6,
                        result.failed());
    }
}
