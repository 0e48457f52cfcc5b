package dev.holdfast.endtoend.site;

import dev.holdfast.endtoend.DelayedLink;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The variants of {@link ThreeSites}.
 *
 * @param isColocated whether both primaries and the controller start in one site. The control plane is then not told its
 *     locations, so that it cannot separate them
 * @param link the latency and loss between two sites; empty for none
 * @param backupRepository the directory for the database's backups, which need pgBackRest; empty for none
 */
public record SiteOptions(
        Storage storage,
        boolean isColocated,
        SitePrograms.Factory programs,
        Optional<DelayedLink.Latency> link,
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
        return new SiteOptions(other, isColocated, programs, link, backupRepository);
    }

    public SiteOptions with(SitePrograms.Factory other) {
        return new SiteOptions(storage, isColocated, other, link, backupRepository);
    }

    public SiteOptions with(DelayedLink.Latency other) {
        return new SiteOptions(storage, isColocated, programs, Optional.of(other), backupRepository);
    }

    public SiteOptions withBackups(Path repository) {
        return new SiteOptions(storage, isColocated, programs, link, Optional.of(repository));
    }

    public SiteOptions colocated() {
        return new SiteOptions(storage, true, programs, link, backupRepository);
    }
}
