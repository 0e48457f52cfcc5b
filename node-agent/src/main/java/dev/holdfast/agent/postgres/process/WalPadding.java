package dev.holdfast.agent.postgres.process;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.model.postgres.Lsn;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fills the current WAL segment of a primary that archives WAL, while the primary still serves.
 *
 * <p>Such a server switches to a new segment before its shutdown checkpoint. It writes the unused rest of the old one
 * and sends it to every standby, and no client can write meanwhile. Padding sends the same bytes earlier, in steps
 * between which commits proceed.
 */
final class WalPadding {

    private static final Logger log = LoggerFactory.getLogger(WalPadding.class);

    /** A checkpoint creates the next segment in advance if this much of the current one is used. */
    static final double BEFORE_CHECKPOINT = 0.76;

    /** Leaves room for the WAL that clients write until the shutdown, so that they do not start another segment. */
    static final double BEFORE_SHUTDOWN = 0.94;

    /** A commit waits for at most one step. */
    private static final long STEP_BYTES = 1 << 20;

    private final LocalServer local;
    private final Duration timeout;

    /** Each call of {@link #fillTo} gives up after the timeout. */
    WalPadding(LocalServer local, Duration timeout) {
        this.local = local;
        this.timeout = timeout;
    }

    /**
     * Writes WAL until this fraction of the current segment is used. Does nothing on a standby, without archiving, or
     * without a streaming standby. This is only an optimization, so a failure is logged.
     */
    void fillTo(double fraction) throws InterruptedException {
        try {
            if (timeout.isPositive()) {
                write(fraction);
            }
        } catch (PostgresException e) {
            log.info("Cannot pad the WAL segment; continuing the shutdown: {}", e.getMessage());
        }
    }

    private void write(double fraction) throws PostgresException, InterruptedException {
        long deadline = local.poller().now() + timeout.toNanos();
        ServerObservation server = local.observe();
        if (server.inRecovery()
                || server.standbys().isEmpty()
                || local.queryValue("SHOW archive_mode").filter("off"::equals).isPresent()) {
            return;
        }
        long position = server.written().orElseThrow().value();
        long target = position - position % server.segmentSize() + (long) (fraction * server.segmentSize());
        while (position < target && local.poller().now() - deadline < 0) {
            writeMessage(Math.min(STEP_BYTES, target - position));
            Lsn end = local.observe().written().orElseThrow();
            local.poller()
                    .pollUntil(
                            Duration.ofNanos(deadline - local.poller().now()),
                            () -> local.observe().isFlushedBySomeStandby(end));
            position = end.value();
        }
    }

    /** The message is rolled back, so that logical consumers never receive it. The commit flushes it. */
    private void writeMessage(long bytes) throws PostgresException {
        local.sqlClient().execute(local.timeouts().call(), """
                DO $$ BEGIN
                    SET LOCAL synchronous_commit = local;
                    BEGIN
                        PERFORM pg_logical_emit_message(true, 'holdfast', repeat(' ', %d));
                        RAISE EXCEPTION 'padding';
                    EXCEPTION WHEN raise_exception THEN NULL;
                    END;
                END $$""".formatted(bytes));
    }
}
