package dev.holdfast.benchmarks.probes;

import dev.holdfast.benchmarks.CpuTime;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.regex.Pattern;

/**
 * Cumulative probe statistics of a health-service instance.
 *
 * @param total the number of checks
 * @param failed the checks that did not succeed
 * @param onTime the checks that started at most 100 ms after they were due
 * @param nanos the monotonic time in nanoseconds
 */
record ProbeStats(long total, long failed, long onTime, Duration cpuTime, long nanos) {

    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    private static final String PROBE_COUNT_METRIC = "holdfast_health_probe_duration_seconds_count";

    static ProbeStats of(ProcessHandle process, int port, String token) throws IOException, InterruptedException {
        String metrics = CLIENT.send(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/actuator/prometheus"))
                                .header("Authorization", "Bearer " + token)
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .body();
        long total = sum(metrics, PROBE_COUNT_METRIC, "");
        return new ProbeStats(
                total,
                total - sum(metrics, PROBE_COUNT_METRIC, "outcome=\"success\""),
                sum(metrics, "holdfast_health_probe_scheduling_delay_seconds_bucket", "le=\"0.1\""),
                CpuTime.of(process),
                System.nanoTime());
    }

    private static long sum(String metrics, String name, String label) {
        return Pattern.compile("(?m)^" + name + "\\{?[^}\n]*" + label + "[^}\n]*}? (\\S+)$")
                .matcher(metrics)
                .results()
                .mapToLong(found -> (long) Double.parseDouble(found.group(1)))
                .sum();
    }

    ProbeStats since(ProbeStats before) {
        return new ProbeStats(
                total - before.total,
                failed - before.failed,
                onTime - before.onTime,
                cpuTime.minus(before.cpuTime),
                nanos - before.nanos);
    }

    /** Returns the average number of busy processors. */
    double cores() {
        return (double) cpuTime.toNanos() / nanos;
    }

    double microsPerCheck() {
        return total == 0 ? 0 : cpuTime.toNanos() / 1e3 / total;
    }

    double percentOnTime() {
        return total == 0 ? 0 : 100.0 * Math.min(onTime, total) / total;
    }

    @Override
    public String toString() {
        return "%,d checks, %d failed, %.2f %% on time, %.2f cores, %.1f µs of CPU time per check"
                .formatted(total, failed, percentOnTime(), cores(), microsPerCheck());
    }
}
