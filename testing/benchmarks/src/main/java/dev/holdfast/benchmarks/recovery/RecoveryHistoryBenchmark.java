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
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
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

    /** Little WAL is retained, so that a few segments exceed it. */
    private static final Map<String, String> PARAMETERS = Map.of(
            "track_commit_timestamp", "on",
            "max_prepared_transactions", Integer.toString(Workload.MAX_PREPARED),
            "wal_keep_size", "32MB",
            "min_wal_size", "32MB",
            "max_wal_size", "64MB");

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
            names = "--only",
            paramLabel = "STEP",
            split = ",",
            description = "Run these steps in this order, instead of a random history: ${COMPLETION-CANDIDATES}.")
    private List<HistoryStep> only = new ArrayList<>();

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
                .map(reason -> reason + ", and set --bin-dir")
                .or(NodeHosts::missingPrerequisite);
    }

    @Override
    protected BenchmarkResult measure(Path data) throws Exception {
        Path repository = Files.createDirectory(data.resolve("repository")).toAbsolutePath();
        Map<String, Object> backup = Map.of(
                "repository", Map.of("directory", repository.toString()),
                "schedule", Map.of(),
                "retention", Map.of("fullBackups", RecoveryHistory.INITIAL_FULL_BACKUPS));
        RepositoryFiles files = new RepositoryFiles(repository, RestoreChecker.SOURCE);
        try (NodeHosts hosts = new NodeHosts(data.resolve("hosts").toAbsolutePath());
                CompactInstallation installation =
                        new CompactInstallation(data.resolve("holdfast"), build.toAbsolutePath())) {
            installation.wrapAgents(hosts::commandPrefix);
            installation.start(binDir, pgbackrest, Map.of("backup", backup, "parameters", PARAMETERS));
            RecoveryHistory history = new RecoveryHistory(
                    installation,
                    hosts,
                    new PlainRestore(installation, hosts, files, build, binDir, pgbackrest),
                    installation.addEmptyCluster(RestoreChecker.COPY, PARAMETERS),
                    files,
                    new Random(~seed),
                    !retentionByCount);
            history.start();
            return run(history);
        }
    }

    /** The kinds of steps depend only on the seed. Their details also depend on what the repository contains. */
    private BenchmarkResult run(RecoveryHistory history) throws Exception {
        List<HistoryStep> schedule = new ArrayList<>(only);
        if (only.isEmpty()) {
            schedule.addAll(HistoryStep.schedule(steps - 1, new Random(seed)));
            schedule.add(HistoryStep.CHECK_WINDOWS);
        }
        Map<HistoryStep, List<Duration>> durations = new EnumMap<>(HistoryStep.class);
        int completed = 0;
        try {
            for (HistoryStep step : schedule) {
                Instant start = Instant.now();
                System.out.println(start + " step " + (completed + 1) + ": " + step);
                history.run(step);
                durations.computeIfAbsent(step, _ -> new ArrayList<>()).add(Duration.between(start, Instant.now()));
                completed++;
            }
        } catch (Exception e) {
            System.out.println("the history cannot continue: " + e);
        }
        MarkdownTable table = new MarkdownTable("Step", "Count", "Seconds");
        durations.forEach((step, each) -> table.row(
                step,
                each.size(),
                each.stream().reduce(Duration.ZERO, Duration::plus).toSeconds()));
        RestoreChecker checker = history.checker();
        ResultLine line = new ResultLine()
                .add("seed", seed)
                .add("steps", completed)
                .add("correct_restores", checker.correctRestores())
                .add("ambiguous_targets", checker.ambiguousTargets());
        for (Violations.Kind kind : Violations.Kind.values()) {
            line.add(kind.name().toLowerCase(Locale.ROOT), history.violations().count(kind));
        }
        boolean passed = completed == schedule.size()
                && (checker.correctRestores() > 0 || !only.isEmpty())
                && history.violations().isEmpty();
        List<String> versions = List.of(
                ExternalPrograms.version(
                        "PostgreSQL", binDir.resolve("postgres").toString(), "--version"),
                ExternalPrograms.version("pgBackRest", pgbackrest.toString(), "version"));
        return new BenchmarkResult(table, versions, line, passed);
    }
}
