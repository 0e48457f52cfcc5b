package dev.holdfast.benchmarks.chaos;

import dev.holdfast.benchmarks.Benchmark;
import dev.holdfast.benchmarks.BenchmarkResult;
import dev.holdfast.benchmarks.MarkdownTable;
import dev.holdfast.benchmarks.ResultLine;
import dev.holdfast.endtoend.ControlApi;
import dev.holdfast.endtoend.SystemCommand;
import dev.holdfast.endtoend.site.LoopDisk;
import dev.holdfast.endtoend.site.Site;
import dev.holdfast.endtoend.site.SiteOptions;
import dev.holdfast.endtoend.site.SiteProcess;
import dev.holdfast.endtoend.site.SiteTraffic;
import dev.holdfast.endtoend.site.ThreeSites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** Cuts the power of one site or of all under load, at random moments of the work that changes the most on disk. */
@Command(
        name = "power-loss.sh",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        description = "Checks that power cuts lose no acknowledged write and need no operator.")
final class PowerLossBenchmark extends Benchmark {

    private static final String BACKUPS = "/api/v1/clusters/db/backups";
    private static final Duration BACKUP_TIMEOUT = Duration.ofMinutes(5);

    /** One in this many rounds ends with a cut of all sites. */
    private static final int ALL_SITES_INTERVAL = 3;

    /** What the installation is doing when the last cut of a round comes. */
    private enum Activity {
        WRITES,
        /** An earlier cut has removed a primary. */
        PROMOTION,
        /** That former primary has started again. */
        REJOIN,
        BACKUP
    }

    @Option(
            names = "--cuts",
            paramLabel = "N",
            defaultValue = "50",
            description = "Number of power cuts after which no further round starts (default: ${DEFAULT-VALUE}).")
    private int maxCuts;

    @Option(
            names = "--seed",
            paramLabel = "N",
            defaultValue = "1",
            description = "Determines the sites and moments (default: ${DEFAULT-VALUE}).")
    private long seed;

    @Option(
            names = "--fsync-off",
            description = "Test the checker: turn fsync off on every server before each round. The run must fail.")
    private boolean fsyncOff;

    private int cuts;

    private PowerLossBenchmark() {}

    public static void main(String[] arguments) {
        execute(new PowerLossBenchmark(), arguments);
    }

    @Override
    protected Optional<String> missingPrerequisite() {
        return ThreeSites.unavailableReason()
                .or(LoopDisk::unavailableReason)
                .or(() -> SystemCommand.find("pgbackrest").isPresent()
                        ? Optional.empty()
                        : Optional.of("pgbackrest is not on the PATH; run .ci/install-backup-tools"));
    }

    @Override
    protected BenchmarkResult measure(Path data) throws Exception {
        SiteOptions options = SiteOptions.DEFAULT
                .with(SiteOptions.Storage.LOOP_DISKS)
                .withBackups(Files.createDirectories(data.resolve("repository")).toAbsolutePath());
        MarkdownTable table = new MarkdownTable("During", "Sites", "Recovered after (s)");
        Random random = new Random(seed);
        Optional<String> stuck = Optional.empty();
        try (ThreeSites installation = ThreeSites.start(data.resolve("holdfast"), options);
                SiteTraffic traffic = SiteTraffic.start(installation, SiteTraffic.Commit.QUORUM)) {
            for (int round = 0; cuts < maxCuts && stuck.isEmpty(); round++) {
                if (fsyncOff) {
                    installation.executeOnAllServers("ALTER SYSTEM SET fsync = off");
                    installation.executeOnAllServers("SELECT pg_reload_conf()");
                }
                Activity activity = Activity.values()[round % Activity.values().length];
                Site busy = begin(activity, installation, random);
                List<Site> lost = round % ALL_SITES_INTERVAL == 0 ? installation.sites() : List.of(busy);
                System.out.println(Instant.now() + " cutting " + lost + " during " + activity);
                cutPower(installation, lost);
                long cutAt = System.nanoTime();
                stuck = installation.repair();
                if (stuck.isEmpty() && !traffic.awaitWrites()) {
                    stuck = Optional.of("the installation reports that it is healthy, but acknowledges no write");
                }
                table.row(
                        activity,
                        lost,
                        Duration.ofNanos(System.nanoTime() - cutAt).toSeconds());
            }
            stuck.ifPresent(reason -> System.out.println("stuck: " + reason));
            SiteTraffic.Result result = traffic.finish();
            if (stuck.isEmpty()) {
                ControlApi control = installation.control(installation.site(1));
                control.awaitSuccess(startBackup(control), BACKUP_TIMEOUT);
            }
            ResultLine line = new ResultLine()
                    .add("seed", seed)
                    .add("cuts", cuts)
                    .add("acknowledged", result.acknowledged())
                    .add("lost_rows", result.lostRows().size())
                    .add("lost_revisions", result.lostRevisions().size())
                    .add("split_brain", result.splitBrain().size())
                    .add("stuck", stuck.isPresent() ? 1 : 0);
            return new BenchmarkResult(table, List.of(), line, result.isValid() && stuck.isEmpty());
        }
    }

    /** Starts the activity, waits for a random part of it, and returns a site that takes part in it. */
    private Site begin(Activity activity, ThreeSites installation, Random random) throws Exception {
        SiteProcess cluster =
                activity != Activity.BACKUP && random.nextInt(3) == 0 ? SiteProcess.STORE : SiteProcess.DATABASE;
        Site primary = installation.primarySite(cluster);
        Site standby = installation.site((primary.number() + random.nextInt(2)) % ThreeSites.COUNT + 1);
        switch (activity) {
            case WRITES -> pause(2000, 5000, random);
            case PROMOTION -> {
                cutPower(installation, List.of(primary));
                pause(500, 2000, random);
            }
            case REJOIN -> {
                cutPower(installation, List.of(primary));
                installation.powerOn();
                installation.awaitReady(primary, cluster);
                pause(0, 4000, random);
            }
            case BACKUP -> {
                startBackup(installation.control(primary));
                pause(500, 5000, random);
            }
        }
        return activity == Activity.PROMOTION || (activity != Activity.REJOIN && random.nextBoolean())
                ? standby
                : primary;
    }

    private void cutPower(ThreeSites installation, List<Site> sites) throws IOException {
        installation.cutPower(sites);
        cuts++;
    }

    /** An interrupted backup may still be ending. */
    private static JsonNode startBackup(ControlApi control) {
        return Awaitility.await("a backup starts")
                .atMost(BACKUP_TIMEOUT)
                .pollInterval(Duration.ofSeconds(2))
                .ignoreException(IOException.class)
                .until(() -> control.post(BACKUPS, "{\"type\": \"FULL\"}"), _ -> true);
    }

    private static void pause(int minMillis, int maxMillis, Random random) throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(random.nextInt(minMillis, maxMillis));
    }
}
