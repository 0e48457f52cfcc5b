package dev.holdfast.model.recovery;

import dev.holdfast.model.postgres.Lsn;
import java.time.Instant;

/**
 * A commit record that was read from the archive. It proves that the WAL up to it has every earlier commit.
 *
 * @param timeline the timeline in the name of its segment
 * @param lsn the start of the record
 * @param time the commit timestamp, on the clock of the primary that wrote it
 */
public record ArchivedCommit(int timeline, Lsn lsn, Instant time) {}
