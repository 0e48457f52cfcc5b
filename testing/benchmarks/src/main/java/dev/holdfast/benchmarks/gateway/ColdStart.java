package dev.holdfast.benchmarks.gateway;

import dev.holdfast.benchmarks.Median;
import dev.holdfast.benchmarks.ResidentMemory;
import dev.holdfast.benchmarks.ResultLine;
import dev.holdfast.benchmarks.Wrk;
import dev.holdfast.endtoend.RunningQuickstart;
import dev.holdfast.quickstart.service.Services;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.LongStream;

/**
 * The startup of a gateway and its first minute at saturation.
 *
 * @param startup the time from starting the process until it reports readiness
 * @param residentBytes the median resident memory under load, sampled once per second
 * @param peakBytes the peak resident memory, including startup
 */
record ColdStart(Duration startup, Wrk.Result load, long residentBytes, long peakBytes) {

    static final int SECONDS = 60;

    private static final int MEBIBYTE = 1 << 20;

    /** Restarts the gateway of a quickstart, and sends requests to {@code path} as soon as it is ready. */
    static ColdStart measure(RunningQuickstart quickstart, String path, int connections)
            throws IOException, InterruptedException, ExecutionException {
        quickstart.stopProcess(Services.GATEWAY);
        long startedAt = System.nanoTime();
        quickstart.startProcess(Services.GATEWAY); // Returns once the gateway is ready.
        Duration startup = Duration.ofNanos(System.nanoTime() - startedAt);

        FutureTask<Wrk.Result> load =
                new FutureTask<>(() -> Wrk.run(quickstart.gateway() + path, connections, SECONDS));
        Thread loadThread = Thread.ofPlatform().daemon().start(load);
        ProcessHandle gateway =
                quickstart.pid(Services.GATEWAY).flatMap(ProcessHandle::of).orElseThrow();
        LongStream.Builder samples = LongStream.builder();
        while (!loadThread.join(Duration.ofSeconds(1))) {
            samples.add(ResidentMemory.of(gateway));
        }
        return new ColdStart(startup, load.get(), Median.of(samples.build()), ResidentMemory.peakOf(gateway));
    }

    /** Adds the figures of both starts, and the ratios of this one to the baseline. */
    void addComparison(ResultLine line, ColdStart baseline) {
        addFigures(line, "");
        baseline.addFigures(line, "baseline_");
        line.add("warmup_ratio", (double) served() / baseline.served())
                .add("memory_ratio", (double) residentBytes / baseline.residentBytes);
    }

    private void addFigures(ResultLine line, String prefix) {
        line.add(prefix + "ready_ms", startup.toMillis())
                .add(prefix + "first_minute_requests", served())
                .add(prefix + "resident_mib", residentBytes / MEBIBYTE)
                .add(prefix + "peak_mib", peakBytes / MEBIBYTE);
    }

    private long served() {
        return load.requests() - load.failed();
    }

    @Override
    public String toString() {
        return "ready after %,d ms, %,d requests in the first minute, p99 %d ms, %d failed, %d MiB resident (peak %d)"
                .formatted(
                        startup.toMillis(),
                        served(),
                        load.p99().toMillis(),
                        load.failed(),
                        residentBytes / MEBIBYTE,
                        peakBytes / MEBIBYTE);
    }
}
