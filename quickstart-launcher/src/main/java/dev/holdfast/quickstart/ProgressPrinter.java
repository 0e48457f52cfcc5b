package dev.holdfast.quickstart;

import java.io.PrintStream;
import java.time.Duration;
import java.util.function.LongSupplier;

/** Prints progress messages with the seconds since the start. Thread-safe. */
final class ProgressPrinter {

    private final PrintStream out;
    private final LongSupplier nanoClock;
    private final long startedAt;

    ProgressPrinter(PrintStream out, LongSupplier nanoClock) {
        this.out = out;
        this.nanoClock = nanoClock;
        this.startedAt = nanoClock.getAsLong();
    }

    void print(String message) {
        long tenths = Duration.ofNanos(nanoClock.getAsLong() - startedAt).toMillis() / 100;
        out.println("[%3d.%d s] %s".formatted(tenths / 10, tenths % 10, message));
    }
}
