package dev.holdfast.agent.postgres.replication;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.process.PostgresClient;
import dev.holdfast.agent.postgres.process.ServerObservation;
import dev.holdfast.agent.postgres.wal.TimelineHistory;
import dev.holdfast.agent.postgres.wal.WalDirectory;
import dev.holdfast.agent.postgres.wal.WalDivergence;
import dev.holdfast.model.postgres.Lsn;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Compares this node's WAL with an upstream's, by position and by content.
 *
 * <p>PostgreSQL and {@code pg_rewind} assume that two servers have the same WAL at the same LSN of a timeline. That is
 * false after a primary was rolled back: it writes new WAL at old positions, and soon overtakes a standby that was
 * ahead. Each record contains the position of its predecessor and a checksum, so the last pages show the difference.
 * Only intact records count, because a damaged page is no evidence against the other server.
 */
record WalComparison(LocalServer local) {

    /** How this node's WAL relates to the upstream's. */
    enum Result {
        /** The node can stream from its current position. */
        PREFIX,
        /** The upstream has all WAL of the node, but {@linkplain TimelineHistory#canStreamFrom cannot stream} the rest. */
        UNSTREAMABLE,
        /** The node has WAL beyond the point at which the upstream's timeline forked, and can be rewound. */
        DIVERGED,
        /** The node has WAL that the upstream lacks, and the timeline history does not show where that begins. */
        CONFLICTING;

        /** Returns whether the upstream has all WAL of the node. */
        boolean isContained() {
            return this == PREFIX || this == UNSTREAMABLE;
        }
    }

    /**
     * Returns the end of this node's WAL. It is read from the files unless a running standby knows it.
     *
     * @throws PostgresException if the WAL since the last checkpoint cannot be read
     */
    WalDivergence.Local localEnd(long segmentSize) throws PostgresException {
        Optional<ServerObservation> observed =
                local.isReady() ? Optional.of(local.observe()).filter(ServerObservation::endKnown) : Optional.empty();
        if (observed.isPresent()) {
            return new WalDivergence.Local(
                    observed.get().timeline(), observed.get().flushed().orElse(Lsn.ZERO), false);
        }
        var control = local.dataDirectory().readControlFile();
        Lsn end = local.walDirectory().scanFrom(control.checkpoint()).end();
        return new WalDivergence.Local(
                local.walDirectory().timelineAt(end, segmentSize).orElse(control.timeline()), end, false);
    }

    /**
     * Returns whether this node has the history file, but no WAL, of a timeline that the primary does not continue.
     * PostgreSQL would keep that file, and wait for the switch point in it (18.6).
     */
    boolean aimsAtAbandonedTimeline(PostgresClient source, ServerObservation primary) throws PostgresException {
        Optional<TimelineHistory> target = local.walDirectory().unreachedTarget();
        return target.isPresent()
                && !source.queryTimelineHistory(local.timeouts().call(), primary.timeline())
                        .continues(target.get());
    }

    /** Compares the WAL that ends at {@code own} with that of a primary. */
    Result compare(WalDivergence.Local own, PostgresClient source, ServerObservation primary) throws PostgresException {
        TimelineHistory history = source.queryTimelineHistory(local.timeouts().call(), primary.timeline());
        // Query the upstream again, because WAL that was just received may be ahead of the earlier observation.
        Lsn end = source.observe(local.timeouts().call()).written().orElseThrow();
        boolean isPrefix =
                WalDivergence.compare(own, new WalDivergence.Upstream(history, end)) == WalDivergence.Result.PREFIX;
        if (!isPrefix && own.timeline() == primary.timeline()) {
            return Result.CONFLICTING;
        }
        Optional<Lsn> shared = isPrefix ? Optional.of(own.end()) : history.switchPoint(own.timeline());
        if (shared.isPresent()) {
            long segmentSize = primary.segmentSize();
            long upstreamTimeline = history.timelineOfSegment(shared.get().value() - 1, segmentSize);
            if (differsBefore(shared.get(), own.timeline(), source, upstreamTimeline, segmentSize)) {
                return Result.CONFLICTING;
            }
        }
        if (!isPrefix) {
            return Result.DIVERGED;
        }
        return history.canStreamFrom(own.end()) ? Result.PREFIX : Result.UNSTREAMABLE;
    }

    /**
     * Returns whether the last WAL before the position is known to differ. If either server has removed that segment,
     * in which case this node cannot stream from the position either, the result of an earlier comparison stands.
     *
     * @throws PostgresException if either copy cannot be read, or this node's is too damaged to compare
     */
    boolean differsBefore(Lsn position, long timeline, PostgresClient source, long upstreamTimeline, long segmentSize)
            throws PostgresException {
        // After a timeline switch, a standby fetches the segment again from its start, so its copy may be incomplete.
        boolean isPastFork = local.walDirectory()
                .forkLsn(timeline)
                .filter(fork -> fork.isBefore(position))
                .isPresent();
        Optional<WalDirectory.Excerpt> own =
                isPastFork ? local.walDirectory().readBefore(position, timeline, segmentSize) : Optional.empty();
        if (own.isEmpty()) {
            return local.dataDirectory().isMarkedAhead();
        }
        ByteBuffer expected = own.get().bytes();
        String file = "pg_wal/" + WalDirectory.segmentName(upstreamTimeline, position.value() - 1, segmentSize);
        Optional<ByteBuffer> actual = source.withConnection(
                local.timeouts().call(),
                connection -> PostgresClient.query(
                                connection,
                                "SELECT pg_read_binary_file(?, ?, ?, true)",
                                (row, _) -> Optional.ofNullable(row.getBytes(1)).map(ByteBuffer::wrap),
                                file,
                                own.get().offset(),
                                (long) expected.remaining())
                        .getFirst());
        if (actual.isEmpty()) {
            return local.dataDirectory().isMarkedAhead();
        }
        return !expected.equals(actual.get()) && local.walDirectory().hasDifferentRecords(own.get(), actual.get());
    }
}
