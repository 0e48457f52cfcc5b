package dev.holdfast.model.postgres;

import dev.holdfast.model.id.Identity;
import java.util.Optional;

/**
 * The WAL that a server had beyond the point at which the new timeline forked. On a former primary, no other node has
 * this WAL.
 *
 * @param epoch epoch in which the diverged WAL was replaced
 * @param extent range of the diverged WAL, if known
 * @param retainedDirectory directory on the node that holds the old data while the agent retains it
 * @param rejoinMethod whether the node was rewound or cloned, and why. Absent until the WAL has been replaced.
 */
public record DivergedWal(
        @Identity long epoch,
        Optional<Extent> extent,
        Optional<String> retainedDirectory,
        Optional<String> rejoinMethod) {

    /** Creates an instance without a rejoin method. */
    public DivergedWal(long epoch, Optional<Extent> extent, Optional<String> retainedDirectory) {
        this(epoch, extent, retainedDirectory, Optional.empty());
    }

    /**
     * A range of WAL.
     *
     * @param from LSN at which the histories diverged
     * @param end end LSN of the last complete record
     * @param transactions number of commits and prepares in the range, acknowledged or not
     */
    public record Extent(Lsn from, Lsn end, long transactions) {

        public long bytes() {
            return end.bytesAheadOf(from);
        }
    }

    public DivergedWal withRetainedDirectory(String directory, String method) {
        return new DivergedWal(epoch, extent, Optional.of(directory), Optional.of(method));
    }
}
