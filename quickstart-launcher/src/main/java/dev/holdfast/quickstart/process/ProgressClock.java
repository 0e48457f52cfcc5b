package dev.holdfast.quickstart.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A monotonic clock, in nanoseconds, that stands still while the quickstart's processes wait for a CPU. A timeout on
 * this clock does not expire because the host is overloaded, but still expires for a process that hangs. Thread-safe.
 *
 * <p>The clock runs at the share of the demand for CPU time that is served, according to the scheduler's statistics
 * (see "Scheduler Statistics" in the Linux kernel's documentation). Without them, it runs at full speed.
 */
public final class ProgressClock implements LongSupplier {

    /** A sample reads one file for each of several hundred threads. */
    static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(5);

    private final LongSupplier nanoClock;
    private final Supplier<Map<Path, ThreadTimes>> threads;
    private Map<Path, ThreadTimes> lastSample = Map.of();
    private long sampledAt;
    private long readAt;
    private double speed = 1;
    private long progress;

    /** The nanoseconds for which a thread has run, and for which it was runnable but waited. */
    record ThreadTimes(long running, long waiting) {}

    ProgressClock(LongSupplier nanoClock, Supplier<Map<Path, ThreadTimes>> threads) {
        this.nanoClock = nanoClock;
        this.threads = threads;
        this.sampledAt = nanoClock.getAsLong();
        this.readAt = sampledAt;
    }

    /** Returns a clock for the descendants of this process. It samples them only while it is being read. */
    public static ProgressClock ofDescendants() {
        return new ProgressClock(System::nanoTime, ProgressClock::readDescendants);
    }

    @Override
    public synchronized long getAsLong() {
        long now = nanoClock.getAsLong();
        if (now - sampledAt >= SAMPLE_INTERVAL.toNanos()) {
            sampledAt = now;
            speed = measureSpeed();
        }
        progress += (long) ((now - readAt) * speed);
        readAt = now;
        return progress;
    }

    private double measureSpeed() {
        Map<Path, ThreadTimes> sample = threads.get();
        long running = 0;
        long waiting = 0;
        for (Map.Entry<Path, ThreadTimes> thread : sample.entrySet()) {
            ThreadTimes before = lastSample.getOrDefault(thread.getKey(), new ThreadTimes(0, 0));
            running += Math.max(0, thread.getValue().running() - before.running());
            waiting += Math.max(0, thread.getValue().waiting() - before.waiting());
        }
        lastSample = sample;
        return waiting == 0 ? 1 : (double) running / (running + waiting);
    }

    private static Map<Path, ThreadTimes> readDescendants() {
        Map<Path, ThreadTimes> times = new HashMap<>();
        for (ProcessHandle process : ProcessHandle.current().descendants().toList()) {
            try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(process.pid()), "task"))) {
                for (Path thread : threads.toList()) {
                    String[] fields =
                            Files.readString(thread.resolve("schedstat")).split(" ", 3);
                    times.put(thread, new ThreadTimes(Long.parseLong(fields[0]), Long.parseLong(fields[1])));
                }
            } catch (IOException | UncheckedIOException _) {
                // The process or a thread has exited, or this is not Linux. The other threads are a sufficient sample.
            }
        }
        return times;
    }
}
