package dev.holdfast.agent.postgres.process;

import dev.holdfast.agent.postgres.Poller;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.Postmaster.ShutdownMode;
import dev.holdfast.model.postgres.Lsn;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shuts the server down cleanly. Writes block from the start of the shutdown, so as much work as possible is done
 * beforehand, while the server is still serving. Canceling that preparation leaves the server running.
 */
public final class GracefulShutdown {

    private static final Logger log = LoggerFactory.getLogger(GracefulShutdown.class);

    /** Standbys that matter for the switchover receive the rest of a segment in less time. */
    private static final Duration WAL_SWITCH_TIMEOUT = Duration.ofMillis(500);

    /** Applies twice: before and after the checkpoint. A segment takes about this long at 100 Mbit/s. */
    private static final Duration PADDING_TIMEOUT = Duration.ofSeconds(1);

    /** A healthy standby makes progress several times per second while WAL is pending. */
    private static final Duration STUCK_AFTER = Duration.ofSeconds(2);

    private final LocalServer local;

    public GracefulShutdown(LocalServer local) {
        this.local = local;
    }

    /** A standby with unsent WAL, and the LSN up to which WAL has been sent. */
    private record LaggingStandby(String name, Lsn sent) {}

    /**
     * Stops a primary for a switchover. It keeps serving for as long as its checkpoint takes.
     *
     * @param lease the remaining lease, if the server has one; in that case the standbys may lack acknowledged commits
     * @throws PostgresException if its processes cannot be signaled or killed, or if the standby's files cannot be
     *     written. In the last case the server has stopped, but may start as a primary if it is started externally
     * @throws InterruptedException if interrupted during the preparation, which leaves the server running, or during
     *     the shutdown, which then continues
     */
    public void stepDown(Optional<Duration> lease) throws PostgresException, InterruptedException {
        if (local.isRunning()) {
            switchWalSegment();
            // Half of the lease is for the shutdown itself.
            prepareShutdown(
                    limit(local.timeouts().start(), lease.map(remaining -> remaining.dividedBy(3))),
                    limit(PADDING_TIMEOUT, lease.map(remaining -> remaining.dividedBy(12))));
        }
        stopAndDemote(lease.isPresent() ? ShutdownMode.FAST_AWAIT_STANDBYS : ShutdownMode.FAST);
    }

    private static Duration limit(Duration timeout, Optional<Duration> limit) {
        return limit.filter(shorter -> shorter.compareTo(timeout) < 0).orElse(timeout);
    }

    /**
     * Stops the server and its sessions. It next starts as a standby without an upstream, whoever starts it.
     *
     * @throws PostgresException if its processes cannot be signaled or killed, or if the standby's files cannot be
     *     written. In the last case the server has stopped, but may start as a primary if it is started externally
     * @throws InterruptedException if interrupted during the preparation, which leaves the server running, or during
     *     the shutdown, which then continues
     */
    public void fence(boolean fast) throws PostgresException, InterruptedException {
        if (fast && local.isRunning()) {
            prepareShutdown(local.timeouts().stop(), Duration.ZERO);
        }
        stopAndDemote(fast ? ShutdownMode.FAST : ShutdownMode.IMMEDIATE);
    }

    /**
     * Stops the server for a restart. If it is started externally in the meantime, it starts as a standby.
     *
     * @throws PostgresException if {@code standby.signal} cannot be written, in which case the server is not stopped,
     *     or if its processes cannot be signaled or killed
     * @throws InterruptedException if interrupted during the preparation, which leaves the server running, or during
     *     the shutdown, which then continues
     */
    public void stopForRestart() throws PostgresException, InterruptedException {
        if (local.isRunning()) {
            prepareShutdown(local.timeouts().stop(), Duration.ZERO);
        }
        local.awaitArchiver();
        local.markAsStandby();
        local.stop(ShutdownMode.FAST);
    }

    /** Waits for the archiver first, so that canceling the wait leaves no standby files under a running primary. */
    private void stopAndDemote(ShutdownMode mode) throws PostgresException, InterruptedException {
        if (mode != ShutdownMode.IMMEDIATE) {
            local.awaitArchiver();
        }
        try {
            local.markAsStandby();
            if (local.dataDirectory().mayExist()) {
                // The server is not reloaded before it stops. If it is reloaded externally, no standby can acknowledge
                // its commits.
                local.configuration().configure(local.configuration().standbySettings(Optional.empty()), false);
            }
        } finally {
            local.stop(mode); // A full or read-only disk must not keep a primary running.
        }
    }

    /**
     * Switches a primary to a new WAL segment before it is replaced. A standby that follows a timeline switch requests
     * the last segment from its start, so it resumes sooner if that segment is nearly empty. Commits wait until the
     * standbys have the rest of the old segment; so does this method, but only briefly. Skipped if archiving is on: the
     * server then switches at shutdown, for which {@link WalPadding} prepares it.
     */
    private void switchWalSegment() throws InterruptedException {
        try {
            String switchWal = "SELECT pg_switch_wal() WHERE current_setting('archive_mode') = 'off'";
            if (!local.observe().inRecovery() && local.queryValue(switchWal).isPresent()) {
                Lsn marker = local.writeWalMarker();
                boolean flushed = local.poller()
                        .pollUntil(WAL_SWITCH_TIMEOUT, () -> local.observe().isFlushedBySomeStandby(marker));
                log.debug("The new WAL segment has {}reached a standby", flushed ? "" : "not ");
            }
        } catch (PostgresException e) {
            log.info("Cannot switch the WAL segment; continuing the shutdown: {}", e.getMessage());
        }
    }

    /**
     * Checkpoints and pauses the archiver in advance, to shorten the downtime. This is only an optimization, so
     * failures are ignored.
     *
     * @param timeout for the checkpoint
     * @param paddingTimeout zero for no padding
     */
    private void prepareShutdown(Duration timeout, Duration paddingTimeout) throws InterruptedException {
        WalPadding padding = new WalPadding(local, paddingTimeout);
        try {
            padding.fillTo(WalPadding.BEFORE_CHECKPOINT);
            local.sqlClient().execute(timeout, "CHECKPOINT");
            // Not earlier: WAL that is left unarchived must be saved before this node can acknowledge commits.
            local.pauseArchiver();
            padding.fillTo(WalPadding.BEFORE_SHUTDOWN);
            terminateStuckSenders();
        } catch (PostgresException e) {
            log.info("Cannot prepare the shutdown; continuing: {}", e.getMessage());
        }
        if (Thread.interrupted()) {
            throw new InterruptedException("Canceled before the server was stopped");
        }
    }

    /**
     * A server writes its shutdown checkpoint only after every WAL sender has noticed the shutdown. A sender whose
     * standby is frozen or unreachable does not notice it until {@code wal_sender_timeout} expires, after one minute.
     */
    private void terminateStuckSenders() throws PostgresException, InterruptedException {
        Set<LaggingStandby> stuck = laggingStandbys();
        boolean progressed = local.poller().pollUntil(STUCK_AFTER, () -> {
            stuck.retainAll(laggingStandbys());
            return stuck.isEmpty();
        });
        if (!progressed) {
            log.info("Terminating the WAL senders of standbys that make no progress: {}", stuck);
            for (LaggingStandby standby : stuck) {
                terminateSender(standby);
            }
        }
    }

    /** The sender may need a second signal, because it tries to send a final message to its standby. */
    private void terminateSender(LaggingStandby standby) throws PostgresException, InterruptedException {
        String query = "SELECT pg_terminate_backend(pid) FROM pg_stat_replication"
                + " WHERE application_name = ? AND sent_lsn = ?::pg_lsn";
        Poller.Condition terminated =
                () -> local.queryValue(query, standby.name(), standby.sent().toString())
                        .isEmpty();
        if (!local.poller().pollUntil(local.timeouts().call(), terminated)) {
            throw new PostgresException("Cannot terminate the WAL sender of " + standby.name());
        }
    }

    private Set<LaggingStandby> laggingStandbys() throws PostgresException {
        ServerObservation observed = local.observe();
        Lsn end = observed.flushed().orElse(Lsn.ZERO);
        return observed.standbys().stream()
                .flatMap(standby -> standby.sent().stream().map(sent -> new LaggingStandby(standby.name(), sent)))
                .filter(standby -> standby.sent().isBefore(end))
                .collect(Collectors.toCollection(HashSet::new));
    }
}
