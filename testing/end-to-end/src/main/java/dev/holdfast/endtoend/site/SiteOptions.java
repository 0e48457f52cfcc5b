package dev.holdfast.endtoend.site;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The variants of {@link ThreeSites}.
 *
 * @param isColocated whether both primaries and the controller start in one site. The control plane is then not told its
 *     locations, so that it cannot separate them
 * @param hasDelayedLinks whether {@link ThreeSites#degradeLinks} is possible
 * @param backupRepository the directory for the database's backups, which need pgBackRest; empty for none
 */
public record SiteOptions(
        Storage storage,
        boolean isColocated,
        SitePrograms.Factory programs,
        boolean hasDelayedLinks,
        Optional<Path> backupRepository) {

    public static final SiteOptions DEFAULT =
            new SiteOptions(Storage.HOST_DISK, false, SitePrograms::current, false, Optional.empty());

    /** Where the processes keep their data. */
    public enum Storage {
        HOST_DISK,
        /** A {@link SmallDisk} for each process, which {@link ThreeSites#fillDisk} requires. */
        SMALL_DISKS,
        /** A {@link LoopDisk} for each process, which {@link ThreeSites#cutPower} requires. */
        LOOP_DISKS
    }

    public SiteOptions with(Storage other) {
        return new SiteOptions(other, isColocated, programs, hasDelayedLinks, backupRepository);
    }

    public SiteOptions with(SitePrograms.Factory other) {
        return new SiteOptions(storage, isColocated, other, hasDelayedLinks, backupRepository);
    }

    public SiteOptions withDelayedLinks() {
        return new SiteOptions(storage, isColocated, programs, true, backupRepository);
    }

    public SiteOptions withBackups(Path repository) {
        return new SiteOptions(storage, isColocated, programs, hasDelayedLinks, Optional.of(repository));
    }

    public SiteOptions colocated() {
        return new SiteOptions(storage, true, programs, hasDelayedLinks, backupRepository);
    }
}
