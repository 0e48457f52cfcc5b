package dev.holdfast.model.backup;

import dev.holdfast.model.postgres.Lsn;
import java.time.Instant;
import java.util.Optional;

/**
 * A period to which a cluster can be restored, because a backup and all WAL after it are in the repository.
 *
 * @param from the earliest target time: the end of the backup, or the restore that started this history if that is later
 * @param until the latest target time, which is that of the last archived commit
 * @param missingSegment the segment whose absence ends the window; empty if the window extends to the end of the archive
 */
public record RecoveryWindow(
        int timeline, Instant from, Instant until, Lsn fromLsn, Lsn untilLsn, Optional<String> missingSegment) {}
