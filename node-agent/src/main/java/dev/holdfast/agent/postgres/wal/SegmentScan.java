package dev.holdfast.agent.postgres.wal;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.model.postgres.Lsn;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The commits that start in one WAL segment, read up to the first one after a time limit. Preparing a transaction and
 * rolling back a prepared one count as commits, because a restore must include them too.
 *
 * @param last the last commit before {@code next}
 * @param next the first commit after the limit
 * @param end the end of the last record that was read
 */
public record SegmentScan(Optional<Commit> last, Optional<Commit> next, Lsn end, Ending ending) {

    /**
     * A commit record.
     *
     * @param time its timestamp, or that of the previous commit if that is slightly later. Concurrent commits are not
     *     quite in the order of their timestamps
     */
    public record Commit(Lsn start, Lsn end, Instant time) {}

    /** Why a scan stopped. */
    public enum Ending {
        /** It read all records, or found {@code next}. */
        COMPLETE,
        /** The last record continues in a segment that is not available. */
        CONTINUED,
        /** The segment is damaged, or is still being written. */
        INVALID_RECORD
    }

    /**
     * Scans the segment that contains {@code from}, and ignores commits that start before that position.
     *
     * @param segments the file names in the directory, oldest first; the first must have a valid header
     * @throws PostgresException if a file cannot be read
     */
    public static SegmentScan of(Path directory, List<String> segments, Lsn from, Instant limit)
            throws PostgresException {
        return of(directory, segments, from, limit, _ -> {});
    }

    /**
     * Like {@link #of(Path, List, Lsn, Instant)}, and passes each commit up to {@code last} to the consumer.
     *
     * @throws PostgresException if a file cannot be read
     */
    public static SegmentScan of(
            Path directory, List<String> segments, Lsn from, Instant limit, Consumer<Commit> commits)
            throws PostgresException {
        return WalReader.scanSegment(directory, segments, from, limit, commits);
    }

    public boolean hasCommits() {
        return last.isPresent() || next.isPresent();
    }
}
