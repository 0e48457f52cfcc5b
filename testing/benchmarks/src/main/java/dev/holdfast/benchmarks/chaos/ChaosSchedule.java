package dev.holdfast.benchmarks.chaos;

import dev.holdfast.endtoend.site.SiteProcess;
import dev.holdfast.endtoend.site.ThreeSites;
import java.time.Duration;
import java.util.List;
import java.util.Random;

/** An endless sequence of faults that depends only on the seed. */
final class ChaosSchedule {

    private static final List<SiteProcess> ALL = List.of(SiteProcess.values());
    private static final List<SiteProcess> CLUSTERS = List.of(SiteProcess.STORE, SiteProcess.DATABASE);
    private static final List<SiteProcess> WITH_DATA =
            List.of(SiteProcess.ETCD, SiteProcess.STORE, SiteProcess.DATABASE, SiteProcess.GATEWAY);

    private final Random random;

    /** Faults that are injected together, and repaired after the duration. */
    record Round(List<ChaosFault> faults, Duration duration) {}

    ChaosSchedule(long seed) {
        this.random = new Random(seed);
    }

    /** Returns a round of 2 to 20 seconds. One in three has faults in two sites, which may leave no quorum. */
    Round next() {
        int site = 1 + random.nextInt(ThreeSites.COUNT);
        List<ChaosFault> faults =
                random.nextInt(3) == 0 ? List.of(faultIn(site), faultIn(otherThan(site))) : List.of(faultIn(site));
        return new Round(faults, Duration.ofSeconds(2 + random.nextInt(19)));
    }

    private ChaosFault faultIn(int site) {
        return switch (random.nextInt(17)) {
            case 0, 1, 2 -> new ChaosFault.Kill(site, pick(ALL));
            case 3 -> new ChaosFault.KillAgent(site, pick(CLUSTERS));
            case 4 -> new ChaosFault.KillPostmaster(site, pick(CLUSTERS));
            case 5 -> new ChaosFault.KillSite(site);
            case 6, 7, 8 -> new ChaosFault.Pause(site, pick(ALL));
            case 9 -> new ChaosFault.PauseAgent(site, pick(CLUSTERS));
            case 10, 11 -> new ChaosFault.Partition(site);
            case 12, 13 -> new ChaosFault.OneWayPartition(site, otherThan(site));
            default -> new ChaosFault.FullDisk(site, pick(WITH_DATA));
        };
    }

    private int otherThan(int site) {
        return 1 + (site + random.nextInt(ThreeSites.COUNT - 1)) % ThreeSites.COUNT;
    }

    private SiteProcess pick(List<SiteProcess> processes) {
        return processes.get(random.nextInt(processes.size()));
    }
}
