package dev.holdfast.agent.postgres.replication;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.clone.WalFetcher;
import dev.holdfast.agent.postgres.config.ManagedSettings;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.process.PostgresClient;
import dev.holdfast.agent.postgres.process.ServerLog;
import dev.holdfast.agent.postgres.process.ServerObservation;
import dev.holdfast.agent.postgres.wal.TimelineHistory;
import dev.holdfast.agent.postgres.wal.WalDirectory;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.SlotName;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One wait for a standby to receive WAL from its upstream. WAL that the upstream has removed is restored from the archive.
 *
 * <p>A WAL receiver shows as streaming from the moment it connects, even if it then fails and is restarted several times
 * per second. The only evidence is the standby's flush LSN: it has reached the upstream's, or it advances. Not thread-safe.
 */
final class CatchUp {

    private static final Logger log = LoggerFactory.getLogger(CatchUp.class);

    /** The task under which a standby that makes no progress is reported. */
    static final String TASK = "receive WAL";

    /** A standby usually receives WAL within this time. After that, the cause is sought at this interval. */
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(1);

    /** Receiving one segment again after a timeline switch takes less time. */
    private static final Duration REPORT_AFTER = Duration.ofSeconds(10);

    private static final int LOG_LINES = 20;

    /** Ends one WAL sender of another client if none is free, preferring an idle one and sparing base backups. */
    private static final String FREE_WAL_SENDER = """
            WITH senders AS (
                SELECT r.*, s.slot_name FROM pg_stat_replication AS r
                LEFT JOIN pg_replication_slots AS s ON s.active_pid = r.pid WHERE r.pid <> pg_backend_pid())
            SELECT pid || ' (' || application_name || ')', pg_terminate_backend(pid) FROM (
                SELECT * FROM senders
                WHERE (SELECT count(*) FROM senders) >= current_setting('max_wal_senders')::int
                    AND NOT EXISTS (SELECT FROM senders WHERE application_name = ?)
                    AND application_name <> ? AND NOT starts_with(coalesce(slot_name::text, ''), ?)
                ORDER BY state = 'backup', state <> 'startup', backend_start DESC LIMIT 1) AS chosen""";

    private final LocalServer local;
    private final WalFetcher fetcher;
    private final Endpoint upstream;
    private final PostgresClient source;

    /** The upstream's flush LSN when it was first queried. */
    private Optional<Lsn> target = Optional.empty();

    /** The standby's flush LSN when its receiver was first seen. Replay of local WAL raises it until then. */
    private Optional<Lsn> baseline = Optional.empty();

    private Lsn position = Lsn.ZERO;
    private long progressedAt;
    private long examinedAt;
    private boolean hasSoughtSender;
    private boolean isRestoring;

    CatchUp(LocalServer local, WalFetcher fetcher, Endpoint upstream, PostgresClient source) {
        this.local = local;
        this.fetcher = fetcher;
        this.upstream = upstream;
        this.source = source;
    }

    /** Returns whether the standby shows within a second that it receives WAL. Changes nothing on either server. */
    boolean isReceiving() throws PostgresException, InterruptedException {
        return local.poller().pollUntil(GRACE_PERIOD, () -> hasEvidence(local.observe()));
    }

    /**
     * Waits until the standby receives WAL, and returns whether it needed the archive. Fails with the cause if the WAL is
     * not available, or the standby makes no progress for the stream timeout.
     */
    boolean await() throws PostgresException, InterruptedException {
        progressedAt = local.poller().now();
        examinedAt = progressedAt;
        try {
            if (!ReplayWait.pollUntil(local, local.timeouts().copy(), this::poll)) {
                throw new PostgresException("Timed out catching up with " + upstream);
            }
        } catch (PostgresException e) {
            try {
                stopRestoring();
            } catch (PostgresException cleanup) {
                e.addSuppressed(cleanup);
            }
            throw e;
        }
        stopRestoring();
        local.problems().clear(TASK);
        return isRestoring;
    }

    private boolean poll() throws PostgresException, InterruptedException {
        ServerObservation own = local.awaitObservation();
        long now = local.poller().now();
        // While the archive supplies WAL, the flush LSN says nothing about the receiver.
        if (hasEvidence(own) && (!isRestoring || findRemovedSegment(own).isEmpty())) {
            return true;
        }
        if (!flushed(own).equals(position)) {
            position = flushed(own);
            progressedAt = now;
            local.problems().clear(TASK);
        }
        Duration stalledFor = Duration.ofNanos(now - progressedAt);
        if (stalledFor.compareTo(local.timeouts().stream()) >= 0) {
            throw failure(findCause(own));
        }
        if (stalledFor.compareTo(GRACE_PERIOD) >= 0 && now - examinedAt >= GRACE_PERIOD.toNanos()) {
            examinedAt = now;
            examineStall(own, stalledFor);
        }
        return false;
    }

    private boolean hasEvidence(ServerObservation own) throws PostgresException {
        if (!own.hasReceiverFor(upstream)) {
            return false;
        }
        if (baseline.isEmpty()) {
            baseline = Optional.of(flushed(own));
        }
        if (baseline.get().isBefore(flushed(own)) || !isBehind(own)) {
            local.setStalledAt(Optional.empty());
            return local.observe().isStreamingFrom(upstream);
        }
        return false;
    }

    private boolean isBehind(ServerObservation own) throws PostgresException {
        if (target.isEmpty()) {
            target = Optional.of(flushed(source.observe(local.timeouts().call())));
        }
        return flushed(own).isBefore(target.get());
    }

    private void examineStall(ServerObservation own, Duration stalledFor)
            throws PostgresException, InterruptedException {
        if (!hasSoughtSender) {
            hasSoughtSender = true;
            freeWalSender();
        }
        if (isBehind(own)) {
            local.setStalledAt(Optional.of(flushed(own)));
        }
        // A standby that is still replaying its own WAL may have the segment.
        Optional<RemovedSegment> removed = own.endKnown() && !isRestoring ? findRemovedSegment(own) : Optional.empty();
        if (removed.isPresent()) {
            startRestoring(own, removed.get());
        } else if (stalledFor.compareTo(REPORT_AFTER) >= 0) {
            local.problems().recordFailure(TASK, findCause(own));
        }
    }

    /** The next segment that the standby needs, in the history of the upstream. */
    private record RemovedSegment(String name, TimelineHistory history) {}

    /** An upstream that is a standby is about to be promoted, and its timeline is not known until then. */
    private Optional<RemovedSegment> findRemovedSegment(ServerObservation own) throws PostgresException {
        Duration timeout = local.timeouts().call();
        ServerObservation primary = source.observe(timeout);
        if (primary.inRecovery() || !flushed(own).isBefore(flushed(primary))) {
            return Optional.empty();
        }
        TimelineHistory history = source.queryTimelineHistory(timeout, primary.timeline());
        long next = flushed(own).value();
        long size = primary.segmentSize();
        String name = WalDirectory.segmentName(history.timelineOfSegment(next, size), next, size);
        return source.queryValue(timeout, "SELECT (pg_stat_file(?, true)).size", "pg_wal/" + name)
                        .isPresent()
                ? Optional.empty()
                : Optional.of(new RemovedSegment(name, history));
    }

    private void startRestoring(ServerObservation own, RemovedSegment removed)
            throws PostgresException, InterruptedException {
        try {
            fetcher.requireArchived(removed.name());
        } catch (PostgresException e) {
            throw failure(isWalVolumeFull(own) ? findCause(own) : describe(removed, String.valueOf(e.getMessage())));
        }
        log.info("Restoring WAL from the archive, because {} has removed segment {}", upstream, removed.name());
        isRestoring = true;
        String command = fetcher.restoreCommand(removed.history(), flushed(own), own.segmentSize());
        local.configuration().apply(settings().withRestoreCommand(command), false);
        progressedAt = local.poller().now();
    }

    private void stopRestoring() throws PostgresException, InterruptedException {
        if (isRestoring) {
            local.configuration().apply(settings(), false);
        }
    }

    private ManagedSettings settings() throws PostgresException {
        return local.configuration().standbySettings(Optional.of(upstream));
    }

    private String findCause(ServerObservation own) throws PostgresException {
        if (isWalVolumeFull(own)) {
            return "the file system of pg_wal is full. Enlarge it";
        }
        if (!own.endKnown()) {
            return "replay of the local WAL is delayed or does not advance. Check the server log";
        }
        Optional<RemovedSegment> removed = findRemovedSegment(own);
        if (removed.isPresent()) {
            return describe(removed.get(), "the archive has not supplied it");
        }
        return new ServerLog(local.settings().logFile())
                .lastFailure(LOG_LINES)
                .map(failure -> "the server log says: " + failure)
                .orElse("no WAL arrives. Check the server log");
    }

    private boolean isWalVolumeFull(ServerObservation own) {
        return local.settings().data().resolve("pg_wal").toFile().getUsableSpace() < own.segmentSize();
    }

    private static String describe(RemovedSegment removed, String archiveState) {
        return "the upstream has removed WAL segment " + removed.name() + ", and " + archiveState
                + ". Reinitialize this standby, unless the segment can be restored";
    }

    private PostgresException failure(String cause) {
        local.problems().recordFailure(TASK, cause);
        return new PostgresException("The standby is not streaming from " + upstream + ": " + cause);
    }

    /** Commits can depend on this standby, whereas another client can reconnect later. */
    private void freeWalSender() {
        try {
            source.queryValue(
                            local.timeouts().call(),
                            FREE_WAL_SENDER,
                            local.settings().node().value(),
                            PostgresClient.APPLICATION_NAME,
                            SlotName.PREFIX)
                    .ifPresent(sender -> log.warn(
                            "Terminated WAL sender {} on {}, which had none free for this standby. Raise max_wal_senders",
                            sender,
                            upstream));
        } catch (PostgresException e) {
            log.info("Cannot list the WAL senders of {}; continuing to wait: {}", upstream, e.getMessage());
        }
    }

    private static Lsn flushed(ServerObservation server) {
        return server.flushed().orElse(Lsn.ZERO);
    }
}
