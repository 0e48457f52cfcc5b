package dev.holdfast.api.backup;

import java.time.Instant;
import java.util.Optional;

/**
 * How current the WAL before an LSN is, according to the primary.
 *
 * @param completeUntil that WAL has every commit up to this time: just before the next commit, or now if there has been
 *     none. Empty if the node is not the primary, or cannot read the WAL after the LSN
 */
public record CommitHorizon(Optional<Instant> completeUntil) {}
