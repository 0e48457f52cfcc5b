package dev.holdfast.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** Base class of all benchmarks. Checks the prerequisites, runs the measurement and prints a {@link BenchmarkResult}. */
public abstract class Benchmark implements Callable<Integer> {

    @Option(
            names = "--folder",
            paramLabel = "FOLDER",
            description = "Directory for data and logs, retained after the run (default: a temporary directory).")
    private Optional<Path> folder = Optional.empty();

    /** Runs the benchmark with the given command-line arguments and exits the JVM, with status 0 if it passed. */
    protected static void execute(Benchmark benchmark, String... arguments) {
        System.exit(new CommandLine(benchmark)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    /** Describes what must be installed or permitted first. Empty if all prerequisites are met. */
    protected abstract Optional<String> missingPrerequisite();

    /**
     * Runs the measurement.
     *
     * @param data an existing directory for all output files
     */
    protected abstract BenchmarkResult measure(Path data) throws Exception;

    @Override
    public final Integer call() throws Exception {
        Optional<String> missingPrerequisite = missingPrerequisite();
        if (missingPrerequisite.isPresent()) {
            System.err.println(missingPrerequisite.get());
            return CommandLine.ExitCode.SOFTWARE;
        }
        BenchmarkResult result = measure(createDataDirectory());
        result.print();
        return result.passed() ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
    }

    private Path createDataDirectory() throws IOException {
        Path data = folder.isPresent() ? Files.createDirectories(folder.get()) : createTemporaryDirectory();
        System.out.println("data and logs in " + data);
        return data;
    }

    /** Other users may traverse the directory, because Patroni runs as the user postgres. */
    private static Path createTemporaryDirectory() throws IOException {
        Path directory = Files.createTempDirectory("holdfast-benchmark");
        return Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x--x"));
    }
}
