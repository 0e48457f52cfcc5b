package dev.holdfast.benchmarks;

import picocli.CommandLine.Option;

/** Command-line options for the measurement and warm-up durations. */
public final class DurationOptions {

    @Option(
            names = "--seconds",
            paramLabel = "N",
            description = "Duration of each measurement or fault, in seconds (default: ${DEFAULT-VALUE}).")
    private int seconds;

    @Option(
            names = "--warm-up",
            paramLabel = "SECONDS",
            description = "Warm-up time for JIT compilation before measuring (default: ${DEFAULT-VALUE}).")
    private int warmUpSeconds;

    /** Creates the options with the given defaults. */
    public DurationOptions(int seconds, int warmUpSeconds) {
        this.seconds = seconds;
        this.warmUpSeconds = warmUpSeconds;
    }

    public int seconds() {
        return seconds;
    }

    public int warmUpSeconds() {
        return warmUpSeconds;
    }
}
