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
            description = "The commit to compare with (default: ${DEFAULT-VALUE}).")
    private String commit;

    /** Creates the options with {@link Build#BASELINE} as the default commit. */
    public BaselineOptions() {
        this(Build.BASELINE);
    }

    /** Creates the options with the given default commit. */
    public BaselineOptions(String commit) {
        this.commit = commit;
    }

    /** Returns the baseline, and builds it unless an earlier run has done so. */
    public Build build() throws IOException, InterruptedException {
        return Build.baseline(cache, commit);
    }
}
