package dev.holdfast.endtoend.site;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The variants of {@link ThreeSites}.
 *
 * @param isColocated whether both primaries and the controller start in one site. The control plane is then not told its
 *     locations, so that it cannot separate them
 * @param roundTrip the round-trip time between two sites; empty for direct links
 * @param backupRepository the directory for the database's backups, which need pgBackRest; empty for none
 */
public record SiteOptions(
        Storage storage,
        boolean isColocated,
        SitePrograms.Factory programs,
        Optional<Duration> roundTrip,
        Optional<Path> backupRepository) {

    public static final SiteOptions DEFAULT =
            new SiteOptions(Storage.HOST_DISK, false, SitePrograms::current, Optional.empty(), Optional.empty());

    /** Where the processes keep their data. */
    public enum Storage {
        HOST_DISK,
        /** A {@link SmallDisk} for each process, which {@link ThreeSites#fillDisk} requires. */
        SMALL_DISKS,
        /** A {@link LoopDisk} for each process, which {@link ThreeSites#cutPower} requires. */
        LOOP_DISKS
    }

    public SiteOptions with(Storage other) {
        return new SiteOptions(other, isColocated, programs, roundTrip, backupRepository);
    }

    public SiteOptions with(SitePrograms.Factory other) {
        return new SiteOptions(storage, isColocated, other, roundTrip, backupRepository);
    }

    public SiteOptions withRoundTrip(Duration other) {
        return new SiteOptions(storage, isColocated, programs, Optional.of(other), backupRepository);
    }

    public SiteOptions withBackups(Path repository) {
        return new SiteOptions(storage, isColocated, programs, roundTrip, Optional.of(repository));
    }

    public SiteOptions colocated() {
        return new SiteOptions(storage, true, programs, roundTrip, backupRepository);
    }
}
