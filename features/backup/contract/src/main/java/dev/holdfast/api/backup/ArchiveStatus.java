package dev.holdfast.api.backup;

import java.time.Duration;
import java.util.Optional;

/**
 * The state of WAL archiving on one node.
 *
 * @param enabled whether the running server has {@code archive_mode} on and Holdfast's {@code archive_command}
 * @param pendingSegments the number of completed WAL files that are not archived yet; 0 if the server was not asked
 * @param error why the repository was not accepted, or why the last attempt to archive failed
 * @param oldestPendingAge how long the oldest of those files has waited; empty if there is none
 * @param systemIdentifier of the node's database; empty if it could not be read
 * @param hasTablespaces whether the node's database has tablespaces; empty if it was not checked
 */
public record ArchiveStatus(
        boolean enabled,
        int pendingSegments,
        Optional<String> error,
        Optional<Duration> oldestPendingAge,
        Optional<String> systemIdentifier,
        Optional<Boolean> hasTablespaces) {

    /** Archiving a segment normally takes about a second. */
    private static final Duration STALL_LIMIT = Duration.ofMinutes(1);

    /** Creates a status without an age or facts about the database. */
    public ArchiveStatus(boolean enabled, int pendingSegments, Optional<String> error) {
        this(enabled, pendingSegments, error, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** Returns the age of the oldest waiting file if the archiver hangs or cannot keep up. Neither causes an error. */
    public Optional<Duration> stalledFor() {
        return oldestPendingAge.filter(age -> age.compareTo(STALL_LIMIT) >= 0);
    }

    /** Returns whether a segment that is completed now can be expected in the repository soon. */
    public boolean works() {
        return enabled && error.isEmpty() && stalledFor().isEmpty();
    }
}
