package dev.holdfast.benchmarks.recovery;

import dev.holdfast.benchmarks.Benchmark;
import dev.holdfast.benchmarks.BenchmarkResult;
import dev.holdfast.benchmarks.ExternalPrograms;
import dev.holdfast.benchmarks.MarkdownTable;
import dev.holdfast.benchmarks.ResultLine;
import dev.holdfast.endtoend.CompactInstallation;
import dev.holdfast.endtoend.RunningQuickstart;
import dev.holdfast.testing.OptionalTools;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs a random {@link RecoveryHistory} on three nodes with pgBackRest. */
@Command(
        name = "recovery-history.sh",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        description = "Checks that every advertised recovery window restores the right rows, and that no good backup"
                + " is deleted, in a random history of writes, backups, restores and faults.")
final class RecoveryHistoryBenchmark extends Benchmark {

    @Option(
            names = "--seed",
            paramLabel = "N",
            defaultValue = "1",
            description = "Determines the sequence of steps (default: ${DEFAULT-VALUE}).")
    private long seed;

    @Option(
            names = "--steps",
            paramLabel = "N",
            defaultValue = "300",
            description = "The length of the history (default: ${DEFAULT-VALUE}).")
    private int steps;

    @Option(
            names = "--build",
            paramLabel = "FOLDER",
            description = "Another checkout, already packaged, whose services and agents run (default: this one).")
    private Path build = RunningQuickstart.home();

    @Option(
            names = "--bin-dir",
            paramLabel = "FOLDER",
            description = "PostgreSQL's programs (default: the directory of postgres on the PATH).")
    private Path binDir = onPath("postgres").resolveSibling("");

    @Option(names = "--retention-by-count", description = "Never declare retention.window, for a build that lacks it.")
    private boolean retentionByCount;

    private final Path pgbackrest = onPath("pgbackrest");

    private RecoveryHistoryBenchmark() {}

    public static void main(String[] arguments) {
        execute(new RecoveryHistoryBenchmark(), arguments);
    }

    private static Path onPath(String program) {
        return OptionalTools.onPath(program)
                .findFirst()
                .orElse(Path.of("/usr/bin", program))
                .toAbsolutePath();
    }

    @Override
    protected Optional<String> missingPrerequisite() {
        return ExternalPrograms.missingPrerequisite("postgresql pgbackrest", binDir.resolve("postgres"), pgbackrest)
                .map(reason -> reason + ", and set --bin-dir");
    }

    @Override
    protected BenchmarkResult measure(Path data) throws Exception {
        Path repository = Files.createDirectory(data.resolve("repository")).toAbsolutePath();
        Map<String, Object> backup = Map.of(
                "repository", Map.of("directory", repository.toString()),
                "schedule", Map.of(),
                "retention", Map.of("fullBackups", RecoveryHistory.INITIAL_FULL_BACKUPS));
        try (CompactInstallation installation =
                new CompactInstallation(data.resolve("holdfast"), build.toAbsolutePath())) {
            installation.start(
                    binDir, pgbackrest, Map.of("backup", backup, "parameters", Map.of("track_commit_timestamp", "on")));
            RecoveryHistory history = new RecoveryHistory(
                    installation,
                    installation.addEmptyCluster(RestoreChecker.COPY),
                    new RepositoryFiles(repository, RestoreChecker.SOURCE),
                    new Random(~seed),
                    !retentionByCount);
            history.start();
            return run(history);
        }
    }

    /** The kinds of steps depend only on the seed. Their details also depend on what the repository contains. */
    private BenchmarkResult run(RecoveryHistory history) throws Exception {
        Random schedule = new Random(seed);
        Map<HistoryStep, Integer> counts = new EnumMap<>(HistoryStep.class);
        int completed = 0;
        try {
            for (; completed < steps; completed++) {
                HistoryStep step = completed == steps - 1 ? HistoryStep.CHECK_WINDOWS : HistoryStep.next(schedule);
                System.out.println(Instant.now() + " step " + (completed + 1) + ": " + step);
                history.run(step);
                counts.merge(step, 1, Integer::sum);
            }
        } catch (Exception e) {
            System.out.println("the history cannot continue: " + e);
        }
        MarkdownTable table = new MarkdownTable("Step", "Count");
        counts.forEach((step, count) -> table.row(step, count));
        RestoreChecker checker = history.checker();
        ResultLine line = new ResultLine()
                .add("seed", seed)
                .add("steps", completed)
                .add("correct_restores", checker.correctRestores())
                .add("wrong_restores", checker.wrongRestores())
                .add("false_windows", checker.falseWindows())
                .add("good_backups_lost", history.lostBackups());
        boolean passed = completed == steps
                && checker.correctRestores() > 0
                && checker.wrongRestores() + checker.falseWindows() + history.lostBackups() == 0;
        List<String> versions = List.of(
                ExternalPrograms.version(
                        "PostgreSQL", binDir.resolve("postgres").toString(), "--version"),
                ExternalPrograms.version("pgBackRest", pgbackrest.toString(), "version"));
        return new BenchmarkResult(table, versions, line, passed);
    }
}
