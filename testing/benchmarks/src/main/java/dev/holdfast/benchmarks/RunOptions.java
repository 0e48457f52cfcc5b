package dev.holdfast.benchmarks;

import picocli.CommandLine.Option;

/** Command-line option for the number of runs. */
public final class RunOptions {

    @Option(
            names = "--runs",
            paramLabel = "N",
            description = "Number of runs of each measurement (default: ${DEFAULT-VALUE}).")
    private int runs;

    /** Creates the option with the given default. */
    public RunOptions(int runs) {
        this.runs = runs;
    }

    public int runs() {
        return runs;
    }
}
