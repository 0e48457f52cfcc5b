package dev.holdfast.benchmarks.disturbance;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * A process that simulates a noisy neighbor by consuming a share of every processor in bursts. Runs until its standard
 * input is closed.
 */
final class CpuLoad {

    private static final Duration PERIOD = Duration.ofMillis(100);

    private CpuLoad() {}

    /** Starts the process with real-time priority, so that it preempts all others. */
    static Process start(double share) throws IOException {
        return new ProcessBuilder(
                        "chrt",
                        "--fifo",
                        "1",
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-XX:+UseSerialGC",
                        "-Xmx16m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        CpuLoad.class.getName(),
                        Double.toString(share))
                .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    public static void main(String[] arguments) throws IOException {
        long busyNanos = Math.round(PERIOD.toNanos() * Double.parseDouble(arguments[0]));
        for (int core = 0; core < Runtime.getRuntime().availableProcessors(); core++) {
            Thread.ofPlatform().daemon().start(() -> spin(busyNanos));
        }
        while (System.in.read() >= 0) {
            Thread.onSpinWait();
        }
    }

    private static void spin(long busyNanos) {
        try {
            while (true) {
                long startedAt = System.nanoTime();
                while (System.nanoTime() - startedAt < busyNanos) {
                    Thread.onSpinWait();
                }
                TimeUnit.NANOSECONDS.sleep(PERIOD.toNanos() - busyNanos);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
