package dev.holdfast.benchmarks.chart;

import dev.holdfast.benchmarks.Benchmark;
import dev.holdfast.benchmarks.BenchmarkResult;
import dev.holdfast.benchmarks.MarkdownTable;
import dev.holdfast.benchmarks.ResultLine;
import dev.holdfast.endtoend.ChartRelease;
import dev.holdfast.endtoend.ChartValues;
import dev.holdfast.endtoend.ChartValues.Mistake;
import dev.holdfast.endtoend.TestNamespace;
import dev.holdfast.endtoend.WriteTraffic;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs random Helm and kubectl commands, and compares the installation with the last values that had to be accepted. */
@Command(
        name = "chart-history.sh",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        description =
                "Counts lost rows, unconfirmed removals and long write pauses in a random history of a Helm release.")
final class ChartHistoryBenchmark extends Benchmark {

    /** A pause is long if it exceeds this many switchovers. */
    private static final int LONG_PAUSE = 3;

    private static final int STANDBY_DOWN_PERCENT = 50;

    /** The kinds of steps. Each round has all of them, in a random order. */
    private enum Kind {
        PARAMETER,
        TEMPLATE,
        INVALID,
        BAD_IMAGE,
        OMITTED,
        SCALE,
        ROLLBACK,
        RENDERED,
        RESTART,
        DRAIN
    }

    @Option(names = "--seed", paramLabel = "N", description = "Selects the history (default: ${DEFAULT-VALUE}).")
    private long seed = 1;

    @Option(names = "--steps", paramLabel = "N", description = "Number of steps (default: ${DEFAULT-VALUE}).")
    private int steps = 40;

    @Option(names = "--baseline", description = "Test the chart of the previous version, in HOLDFAST_TEST_UPGRADE.")
    private boolean baseline;

    private ChartHistoryBenchmark() {}

    public static void main(String[] arguments) {
        execute(new ChartHistoryBenchmark(), arguments);
    }

    @Override
    protected Optional<String> missingPrerequisite() {
        return System.getenv("HOLDFAST_TEST_REGISTRY") == null
                        || (baseline && System.getenv("HOLDFAST_TEST_UPGRADE") == null)
                ? Optional.of("needs a Kubernetes cluster with three nodes; run it with .ci/deployment-tests --run")
                : Optional.empty();
    }

    @Override
    protected BenchmarkResult measure(Path data) throws Exception {
        TestNamespace namespace = TestNamespace.create("history");
        try {
            return run(new ChartRelease(
                    namespace, baseline ? "$HOLDFAST_TEST_UPGRADE/previous/helm/holdfast" : "helm/holdfast"));
        } finally {
            namespace.delete();
        }
    }

    private BenchmarkResult run(ChartRelease release) throws Exception {
        Duration switchover = measureSwitchover(release);
        Random random = new Random(seed);
        MarkdownTable table = new MarkdownTable("Step", "Command", "Longest write pause (ms)");
        List<Kind> round = new ArrayList<>();
        List<Duration> pauses = new ArrayList<>();
        for (int number = 1; number <= steps; number++) {
            if (round.isEmpty()) {
                round.addAll(List.of(Kind.values()));
                Collections.shuffle(round, random);
            }
            Step step = choose(round.removeLast(), release, random);
            Duration pause = release.step(step.action());
            pauses.add(pause);
            table.row(number, step.description(), pause.toMillis());
            System.out.printf(
                    "step %d, %s: longest pause %d ms; so far %s %s%n",
                    number, step.description(), pause.toMillis(), release.unconfirmedRemovals(), release.mismatches());
        }
        WriteTraffic.Result rows = release.finish();
        long longPauses = pauses.stream()
                .filter(pause -> pause.compareTo(switchover.multipliedBy(LONG_PAUSE)) > 0)
                .count();
        ResultLine line = new ResultLine()
                .add("steps", steps)
                .add("acknowledged", rows.acknowledged())
                .add("lost", rows.lost().size())
                .add("unconfirmed_removals", release.unconfirmedRemovals().size())
                .add("long_pauses", longPauses)
                .add("mismatches", release.mismatches().size())
                .add("switchover_ms", switchover.toMillis())
                .add(
                        "longest_pause_ms",
                        pauses.stream().mapToLong(Duration::toMillis).max().orElse(0));
        boolean passed = rows.lost().isEmpty()
                && release.unconfirmedRemovals().isEmpty()
                && release.mismatches().isEmpty()
                && longPauses == 0;
        return new BenchmarkResult(table, List.of(), line, passed);
    }

    /** Returns the median of three switchovers, each to a node that has not been the primary, as after a replacement. */
    private static Duration measureSwitchover(ChartRelease release) throws Exception {
        List<Duration> pauses = new ArrayList<>();
        int first = Integer.parseInt(release.database().primaryNode().replace("db-", ""));
        for (int i = 1; i <= 3; i++) {
            String target = "db-" + (first + i) % 3;
            pauses.add(release.step(() -> release.switchOverTo(target)));
        }
        System.out.println("switchovers: " + pauses);
        return pauses.stream().sorted().toList().get(1);
    }

    private record Step(String description, ChartRelease.Action action) {}

    private static Step choose(Kind kind, ChartRelease release, Random random) {
        ChartValues valid = release.accepted().with(Mistake.NONE);
        Step step = switch (kind) {
            case PARAMETER -> upgrade("change a parameter", release, valid.withNextParameter(), "");
            case TEMPLATE ->
                random.nextInt(3) == 0
                        ? upgrade("change the store's template", release, valid.withNextStoreTemplate(), "")
                        : upgrade("change the template", release, valid.withNextTemplate(), "");
            case INVALID ->
                upgrade(
                        "an invalid value",
                        release,
                        scaled(valid).withNextTemplate().with(Mistake.INVALID),
                        onFailure(random));
            case BAD_IMAGE -> upgrade("a bad image", release, valid.with(Mistake.BAD_IMAGE), onFailure(random));
            case OMITTED ->
                random.nextBoolean()
                        ? upgrade("omit the database", release, valid.with(Mistake.OMITTED), "")
                        : new Step("apply, and prune the database", () -> {
                            release.step(() -> release.applyRendered(valid));
                            release.applyRendered(valid.with(Mistake.OMITTED));
                        });
            case SCALE ->
                new Step("scale to " + scaled(valid).replicas(), () -> {
                    if (valid.replicas() > 3 && valid.equals(release.accepted())) {
                        release.switchOverTo("db-3");
                    }
                    release.upgrade(scaled(valid), "");
                });
            case ROLLBACK -> {
                // Helm keeps ten revisions.
                List<Integer> revisions = release.revisions().reversed();
                int revision = revisions.get(random.nextInt(Math.min(revisions.size(), 9)));
                yield new Step("roll back to " + revision, () -> release.rollBack(revision));
            }
            case RENDERED ->
                new Step("apply a parameter with pruning", () -> release.applyRendered(valid.withNextParameter()));
            case RESTART -> {
                String component = random.nextInt(3) == 0 ? "store-ha" : "pg-db";
                yield new Step("restart " + component, () -> release.restart(component));
            }
            case DRAIN ->
                new Step("drain the primary's node", () -> {
                    // A disruption budget rightly blocks the drain while a pod cannot start.
                    if (!valid.equals(release.accepted())) {
                        release.upgrade(valid, "");
                    }
                    release.drainNodeOfPrimary();
                });
        };
        boolean canLoseStandby = valid.equals(release.accepted())
                && Set.of(Kind.PARAMETER, Kind.TEMPLATE, Kind.RENDERED, Kind.RESTART)
                        .contains(kind);
        return canLoseStandby && random.nextInt(100) < STANDBY_DOWN_PERCENT
                ? new Step(step.description() + ", with a standby down", () -> release.withStandbyDown(step.action()))
                : step;
    }

    private static Step upgrade(String description, ChartRelease release, ChartValues values, String options) {
        return new Step(description + options, () -> release.upgrade(values, options));
    }

    private static String onFailure(Random random) {
        return random.nextBoolean() ? " --rollback-on-failure" : "";
    }

    private static ChartValues scaled(ChartValues values) {
        return values.withReplicas(values.replicas() == 3 ? 4 : 3);
    }
}
