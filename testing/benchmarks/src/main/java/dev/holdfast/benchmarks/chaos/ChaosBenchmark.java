package dev.holdfast.benchmarks.chaos;

import dev.holdfast.benchmarks.Benchmark;
import dev.holdfast.benchmarks.BenchmarkResult;
import dev.holdfast.benchmarks.MarkdownTable;
import dev.holdfast.benchmarks.ResultLine;
import dev.holdfast.benchmarks.chaos.ChaosSchedule.Round;
import dev.holdfast.endtoend.site.History;
import dev.holdfast.endtoend.site.SiteOptions;
import dev.holdfast.endtoend.site.SiteProcess;
import dev.holdfast.endtoend.site.SiteTraffic;
import dev.holdfast.endtoend.site.ThreeSites;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Injects the rounds of a {@link ChaosSchedule} under load, and then checks the clients' history. */
@Command(
        name = "chaos.sh",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        description = "Injects random faults into three sites, and checks that no acknowledged write is lost.")
final class ChaosBenchmark extends Benchmark {

    /** In rounds. */
    private static final int FULL_PRIMARY_INTERVAL = 6;

    @Option(
            names = "--seed",
            paramLabel = "N",
            defaultValue = "1",
            description = "Determines the sequence of faults (default: ${DEFAULT-VALUE}).")
    private long seed;

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            defaultValue = "30m",
            converter = DurationConverter.class,
            description = "Time after which no further fault starts, such as 90s or 2h (default: ${DEFAULT-VALUE}).")
    private Duration duration = Duration.ZERO;

    @Option(
            names = "--disable-fencing",
            description =
                    "Test the checker: first partition the primary and let it acknowledge writes alone. The run must fail.")
    private boolean disableFencing;

    /** A round that has run, including its recovery. Times are {@link System#nanoTime} values. */
    private record CompletedRound(Round round, long startedAt, long endedAt, boolean stuck) {}

    static final class DurationConverter implements ITypeConverter<Duration> {

        @Override
        public Duration convert(String value) {
            if (!value.matches("\\d{1,6}[smh]")) {
                throw new TypeConversionException("must be a number followed by s, m or h (got " + value + ")");
            }
            return Duration.parse("PT" + value);
        }
    }

    private ChaosBenchmark() {}

    public static void main(String[] arguments) {
        execute(new ChaosBenchmark(), arguments);
    }

    @Override
    protected Optional<String> missingPrerequisite() {
        return ThreeSites.unavailableReason();
    }

    @Override
    protected BenchmarkResult measure(Path data) throws Exception {
        try (ThreeSites installation =
                ThreeSites.start(data.resolve("holdfast"), SiteOptions.DEFAULT.with(SiteOptions.Storage.SMALL_DISKS))) {
            return runRounds(installation);
        }
    }

    private BenchmarkResult runRounds(ThreeSites installation) throws Exception {
        SiteTraffic.Commit commit = disableFencing ? SiteTraffic.Commit.LOCAL : SiteTraffic.Commit.QUORUM;
        try (SiteTraffic traffic = SiteTraffic.start(installation, commit)) {
            ChaosSchedule schedule = new ChaosSchedule(seed);
            List<CompletedRound> rounds = new ArrayList<>();
            rounds.add(run(disableFencing ? unfencedPrimary(installation) : schedule.next(), installation, traffic));
            while (!rounds.getLast().stuck()
                    && System.nanoTime() - rounds.getFirst().startedAt() < duration.toNanos()) {
                Round round = rounds.size() % FULL_PRIMARY_INTERVAL == 0
                        ? fullPrimaryDisk(installation, rounds.size() / FULL_PRIMARY_INTERVAL)
                        : schedule.next();
                rounds.add(run(round, installation, traffic));
            }
            SiteTraffic.Result result = traffic.finish();
            JsonNode incidents = rounds.getLast().stuck()
                    ? MissingNode.getInstance()
                    : installation
                            .control(installation.site(1))
                            .get("/api/v1/incidents?cluster=db&limit=1000")
                            .path("items");
            return summarize(rounds, result, incidents);
        }
    }

    /** Pauses the agent of the partitioned primary, which would otherwise stop its server. */
    private static Round unfencedPrimary(ThreeSites installation) throws IOException, InterruptedException {
        int site = installation.primarySite(SiteProcess.DATABASE).number();
        return new Round(
                List.of(new ChaosFault.Partition(site), new ChaosFault.PauseAgent(site, SiteProcess.DATABASE)),
                Duration.ofSeconds(30));
    }

    /** Alternates between the database and the store. A random full disk is usually a standby's, and stops no write. */
    private static Round fullPrimaryDisk(ThreeSites installation, int number) throws IOException, InterruptedException {
        SiteProcess cluster = number % 2 == 1 ? SiteProcess.DATABASE : SiteProcess.STORE;
        int site = installation.primarySite(cluster).number();
        return new Round(List.of(new ChaosFault.FullDisk(site, cluster)), Duration.ofSeconds(20));
    }

    private static CompletedRound run(Round round, ThreeSites installation, SiteTraffic traffic)
            throws IOException, InterruptedException {
        System.out.println(Instant.now() + " " + round.faults() + " for "
                + round.duration().toSeconds() + " s");
        long startedAt = System.nanoTime();
        for (ChaosFault fault : round.faults()) {
            fault.inject(installation);
            if (fault instanceof ChaosFault.FullDisk full && ThreeSites.CLUSTERS.contains(full.process())) {
                traffic.addWalLoad(full.process(), round.duration());
            }
        }
        TimeUnit.NANOSECONDS.sleep(round.duration().toNanos());
        Optional<String> stuck = installation.repair();
        if (stuck.isEmpty() && !traffic.awaitWrites()) {
            stuck = Optional.of("the installation reports that it is healthy, but writes are not acknowledged");
        }
        stuck.ifPresent(reason -> System.out.println("stuck: " + reason));
        return new CompletedRound(round, startedAt, System.nanoTime(), stuck.isPresent());
    }

    private BenchmarkResult summarize(List<CompletedRound> rounds, SiteTraffic.Result result, JsonNode incidents) {
        History sql = result.database().throughGateways();
        MarkdownTable table = new MarkdownTable("Faults", "Duration (s)", "SQL outage (ms)", "Store outage (ms)");
        int fullDiskOutages = 0;
        for (CompletedRound each : rounds) {
            long sqlOutage = sql.longestOutage(each.startedAt(), each.endedAt()).toMillis();
            long storeOutage = result.store()
                    .longestOutage(each.startedAt(), each.endedAt())
                    .toMillis();
            table.row(each.round().faults(), each.round().duration().toSeconds(), sqlOutage, storeOutage);
            if (each.round().faults().stream().allMatch(ChaosFault.FullDisk.class::isInstance)
                    && Math.max(sqlOutage, storeOutage) >= History.MIN_OUTAGE.toMillis()) {
                fullDiskOutages++;
            }
        }
        result.lostRows().stream().limit(3).forEach(write -> System.out.println("lost row: " + write));
        result.lostRevisions().stream().limit(3).forEach(write -> System.out.println("lost revision: " + write));
        result.splitBrain().stream().limit(3).forEach(write -> System.out.println("split brain: " + write));
        System.out.println("HTTP: " + result.http());
        long from = rounds.getFirst().startedAt();
        long to = rounds.getLast().endedAt();
        boolean stuck = rounds.getLast().stuck();
        DowntimeComparison downtime = DowntimeComparison.of(sql, incidents, from, to);
        ResultLine line = new ResultLine()
                .add("seed", seed)
                .add("rounds", rounds.size())
                .add("acknowledged", result.acknowledged())
                .add(
                        "lost",
                        (long) result.lostRows().size() + result.lostRevisions().size())
                .add("split_brain", result.splitBrain().size())
                .add("stuck", stuck ? 1 : 0)
                .add("full_disk_outages", fullDiskOutages)
                .add("sql_availability", 100 * sql.availability(from, to))
                .add("reported_downtime_ratio", downtime.reportedRatio())
                .add("outages_without_one_incident", downtime.unmatched())
                .add("store_availability", 100 * result.store().availability(from, to))
                .add("http_availability", 100 * (1 - result.http().errorRate()));
        return new BenchmarkResult(table, List.of(), line, result.isValid() && !stuck);
    }
}
