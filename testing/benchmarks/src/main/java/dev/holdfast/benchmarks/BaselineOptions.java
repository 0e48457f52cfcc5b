package dev.holdfast.benchmarks;

import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** Command-line option for the build that a benchmark compares with. */
public final class BaselineOptions {

    @Option(
            names = "--baseline-cache",
            paramLabel = "FOLDER",
            defaultValue = "${env:HOLDFAST_BASELINE_CACHE:-${sys:holdfast.home}/testing/benchmarks/target/baseline}",
            description = "Keeps the builds of earlier commits"
                    + " (default: HOLDFAST_BASELINE_CACHE, or testing/benchmarks/target/baseline).")
    private Path cache = Path.of("");

    @Option(
            names = "--baseline-commit",
            paramLabel = "COMMIT",
            description = "The commit to compare with (default: ${DEFAULT-VALUE}, which is version 0.1.0).")
    private String commit = "c2c509e4";

    /** Returns the baseline, and builds it unless an earlier run has done so. */
    public Build build() throws IOException, InterruptedException {
        return Build.baseline(cache, commit);
    }
}
