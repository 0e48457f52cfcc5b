package dev.holdfast.model.postgres;

import java.util.Optional;

/**
 * The WAL that a server had beyond the point at which the new timeline forked. On a former primary, no other node has
 * this WAL.
 *
 * @param epoch the epoch of the command that replaced the WAL
 * @param extent empty if it could not be determined
 * @param retainedDirectory the retained data directory that contains the WAL; empty until it has been replaced
 * @param rejoinMethod a human-readable description: rewound, or cloned and why; empty until the WAL has been replaced
 */
public record DivergedWal(
        long epoch, Optional<Extent> extent, Optional<String> retainedDirectory, Optional<String> rejoinMethod) {

    /** Creates an instance without a rejoin method. */
    public DivergedWal(long epoch, Optional<Extent> extent, Optional<String> retainedDirectory) {
        this(epoch, extent, retainedDirectory, Optional.empty());
    }

    /**
     * A range of WAL.
     *
     * @param from the LSN at which the new timeline forked
     * @param end the end of the last complete record
     * @param transactions the number of commits in the range, whether or not they were acknowledged to clients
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
