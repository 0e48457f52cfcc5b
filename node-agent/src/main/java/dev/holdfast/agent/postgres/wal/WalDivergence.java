package dev.holdfast.agent.postgres.wal;

import dev.holdfast.model.postgres.Lsn;
import java.util.Optional;

/** Determines whether one server's WAL is a prefix of another's. */
public final class WalDivergence {

    private WalDivergence() {}

    /** The result of the comparison. */
    public enum Result {
        /** The server can stream from its current position. */
        PREFIX,
        /** The server has WAL that the upstream lacks. */
        DIVERGED
    }

    /**
     * The end of the local WAL.
     *
     * @param end the last known position
     * @param endIsRecordStart whether {@code end} is the start of the last record, which a fork at that position
     *     excludes
     */
    public record Local(long timeline, Lsn end, boolean endIsRecordStart) {}

    /** The timeline history and end of WAL of the server to follow. */
    public record Upstream(TimelineHistory history, Lsn end) {}

    public static Result compare(Local local, Upstream upstream) {
        Optional<Lsn> shared = local.timeline() == upstream.history().timeline()
                ? Optional.of(upstream.end())
                : upstream.history().switchPoint(local.timeline());
        return shared.filter(limit -> endsWithin(local, limit)).isPresent() ? Result.PREFIX : Result.DIVERGED;
    }

    private static boolean endsWithin(Local local, Lsn limit) {
        int comparison = local.end().compareTo(limit);
        return local.endIsRecordStart() ? comparison < 0 : comparison <= 0;
    }
}
