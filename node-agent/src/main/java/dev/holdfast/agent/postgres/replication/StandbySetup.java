package dev.holdfast.agent.postgres.replication;

import dev.holdfast.agent.postgres.ActionResult;
import dev.holdfast.agent.postgres.ControlFile;
import dev.holdfast.agent.postgres.EngineSettings;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.clone.DataDirectoryCopier;
import dev.holdfast.agent.postgres.clone.DataDirectorySwap;
import dev.holdfast.agent.postgres.clone.InPlaceRewind;
import dev.holdfast.agent.postgres.clone.WalFetcher;
import dev.holdfast.agent.postgres.config.DataDirectory;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.process.PostgresClient;
import dev.holdfast.agent.postgres.process.Postmaster;
import dev.holdfast.agent.postgres.process.ServerObservation;
import dev.holdfast.agent.postgres.wal.WalDivergence;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.postgres.DivergedWal;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.SlotName;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.SyncQuorum;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Attaches the server to an upstream with the least invasive method (repoint, rewind or clone), or detaches it. */
public final class StandbySetup {

    private static final Logger log = LoggerFactory.getLogger(StandbySetup.class);

    /** The number of consecutive checks that must find no WAL receiver. */
    private static final int CHECKS_WITHOUT_RECEIVER = 2;

    private final LocalServer local;
    private final DataDirectorySwap swap;
    private final DataDirectoryCopier copier;
    private final InPlaceRewind inPlace;
    private final DivergedWalTracker divergedWal;
    private final RejoinGate gate;
    private final WalFetcher fetcher;
    private final InstantSource clock;
    private final StandbyStarter starter;
    private final WalComparison comparison;

    public StandbySetup(
            LocalServer local,
            DataDirectorySwap swap,
            DataDirectoryCopier copier,
            InPlaceRewind inPlace,
            DivergedWalTracker divergedWal,
            RejoinGate gate,
            WalFetcher fetcher,
            InstantSource clock) {
        this.local = local;
        this.swap = swap;
        this.copier = copier;
        this.inPlace = inPlace;
        this.divergedWal = divergedWal;
        this.gate = gate;
        this.fetcher = fetcher;
        this.clock = clock;
        this.starter = new StandbyStarter(local);
        this.comparison = new WalComparison(local);
    }

    /**
     * Makes the server a streaming standby of the upstream. A server that may be a primary is stopped first.
     *
     * @throws PostgresException if the upstream is unreachable, cannot serve this node or holds another database; if
     *     this node is ahead of the primary, in which case it keeps its data; if a rewind or clone fails; or if the
     *     standby does not start or stream in time. The call can be repeated
     * @throws InterruptedException if interrupted during a wait or a copy. If that was a rewind in place, the next call
     *     clones the node
     */
    public ActionResult follow(Endpoint upstream, FencingToken token) throws PostgresException, InterruptedException {
        swap.recover();
        DataDirectory data = local.dataDirectory();
        if (local.unusableDataMarker().isSet()) {
            return reinitialize(upstream, token);
        }
        if (!data.exists()) {
            local.requireNoData();
            return reinitialize(upstream, token);
        }
        boolean isStandby =
                data.hasStandbySignal() && data.readControlFile().state().wasStandby();
        if (isStandby && !local.isReady() && !local.isStopping()) {
            // Do not wait for the upstream: a stopped primary is not started until the standbys report their positions.
            starter.start(Optional.of(upstream));
        }
        stopPrimary();
        boolean canResumeAsStandby =
                local.isRunning() || data.readControlFile().state().wasStandby() || data.hasBackupLabel();
        data.createStandbySignal();
        try (PostgresClient source = local.clientFor(upstream).withConnectionPool()) {
            return follow(upstream, source, canResumeAsStandby, token);
        }
    }

    private ActionResult follow(
            Endpoint upstream, PostgresClient source, boolean canResumeAsStandby, FencingToken token)
            throws PostgresException, InterruptedException {
        DataDirectory data = local.dataDirectory();
        // Query this server before the upstream: while both are streaming, the one that is queried later appears to be
        // ahead.
        Optional<ServerObservation> own = local.isRunning() ? Optional.of(local.awaitObservation()) : Optional.empty();
        ServerObservation primary = awaitUpstream(
                source,
                observed -> !observed.inRecovery()
                        || own.filter(before -> canCascadeFrom(before, observed))
                                .isPresent());
        String systemIdentifier = data.readControlFile().systemIdentifier();
        if (!primary.systemIdentifier().equals(systemIdentifier)) {
            throw new PostgresException("Upstream " + upstream + " has system identifier " + primary.systemIdentifier()
                    + ", but this node has " + systemIdentifier + ". Reinitialize this node to replace its data");
        }
        local.createSlot(source, SlotName.of(local.settings().node()));
        if (primary.inRecovery()) {
            requireSameWal(own.orElseThrow(), upstream, source);
            local.configuration().apply(local.configuration().standbySettings(Optional.of(upstream)), false);
            new CatchUp(local, fetcher, upstream, source).await();
            return ActionResult.of("streaming from " + upstream + ", a standby that has all WAL of this node");
        }
        gate.setUpstreamTimeline(primary.timeline());
        if (comparison.aimsAtAbandonedTimeline(source, primary)) {
            log.warn(
                    "Restarting the standby without the history file of a timeline that {} does not continue",
                    upstream);
            local.stop();
            local.walDirectory().deleteUnreachedHistories();
        }
        if (!local.isRunning() && canResumeAsStandby) {
            starter.start(Optional.of(upstream));
        }
        WalComparison.Result result =
                local.isRunning() ? compareStandby(source, primary) : compareFormerPrimary(source, primary);
        if (result == WalComparison.Result.PREFIX && !local.isRunning()) {
            local.configuration().configure(local.configuration().standbySettings(Optional.of(upstream)), false);
            local.start();
            result = compareStandby(source, primary);
        }
        if (result == WalComparison.Result.CONFLICTING) {
            local.stop();
            divergedWal.record(Optional.empty(), token);
            return cloneInstead(
                    upstream, source, token, "its WAL differs from the upstream's before their timelines fork");
        }
        if (result == WalComparison.Result.UNSTREAMABLE) {
            log.warn("Cloning {}, because its timeline history records a switch point that it never reached", upstream);
            return reinitialize(upstream, token);
        }
        if (result == WalComparison.Result.PREFIX) {
            local.configuration().apply(local.configuration().standbySettings(Optional.of(upstream)), false);
            boolean restored = new CatchUp(local, fetcher, upstream, source).await();
            return ActionResult.of(
                    "streaming from " + upstream + (restored ? " after restoring WAL from the archive" : ""));
        }
        return replaceDiverged(upstream, source, primary, token);
    }

    /**
     * Returns whether the upstream is a standby that has all WAL of this one. This standby can then stream from it,
     * either to follow it to the new timeline at promotion, which shortens the write outage, or to fetch missing WAL
     * before its own promotion.
     *
     * <p>A standby that is not streaming reports the timeline of its last restartpoint, which is older than that of its
     * WAL soon after a promotion. PostgreSQL refuses to stream from an upstream that really is on an older timeline.
     */
    private static boolean canCascadeFrom(ServerObservation own, ServerObservation upstream) {
        return own.inRecovery()
                && own.endKnown()
                && upstream.systemIdentifier().equals(own.systemIdentifier())
                && upstream.timeline() <= own.timeline()
                && !upstream.flushed().orElse(Lsn.ZERO).isBefore(own.flushed().orElse(Lsn.ZERO));
    }

    /**
     * Clones the upstream and streams from it. The old data is retained next to the data directory.
     *
     * @throws PostgresException if the upstream is unreachable, is not a primary or cannot be cloned, which leaves the
     *     old data in place; or if the copy cannot be swapped in, or does not start or stream in time
     * @throws InterruptedException if interrupted during a wait or the copy; a standby may be left without an upstream
     */
    public ActionResult reinitialize(Endpoint upstream, FencingToken token)
            throws PostgresException, InterruptedException {
        if (local.unusableDataMarker().isSet()) {
            inPlace.killOrphan();
        }
        stopPrimary();
        try (PostgresClient source = local.clientFor(upstream).withConnectionPool()) {
            ServerObservation primary = awaitUpstream(source, observed -> !observed.inRecovery());
            gate.setUpstreamTimeline(primary.timeline());
            local.createSlot(source, SlotName.of(local.settings().node()));
            divergedWal.measure(source, primary, token);
            copier.prepareClone(source);
            releaseSlot();
            try {
                copier.clone(upstream, source);
            } catch (PostgresException e) {
                resumeStreaming(upstream, e);
                throw e;
            }
            local.parameters()
                    .setStandbyMinimums(source.hotStandbyLimits(local.timeouts().call()));
        }
        return swapInCopy(upstream, "cloned from " + upstream, Optional.of(token));
    }

    /** Stops streaming, because the clone needs this standby's slot. The standby keeps serving reads if possible. */
    private void releaseSlot() throws PostgresException, InterruptedException {
        if (!local.isRunning()) {
            return;
        }
        boolean released;
        try {
            local.configuration().apply(local.configuration().standbySettings(Optional.empty()), false);
            released = awaitNoReceiver();
        } catch (PostgresException e) {
            log.info(
                    "Stopping the standby before the clone, because its WAL receiver cannot be stopped: {}",
                    e.getMessage());
            released = false;
        }
        if (!released) {
            local.stop();
        }
    }

    /** Resumes streaming after a failed clone. If the standby was stopped, the supervisor restarts it. */
    private void resumeStreaming(Endpoint upstream, PostgresException cause) throws InterruptedException {
        try {
            if (local.isRunning() && !local.dataDirectory().isMarkedAhead()) {
                local.configuration().apply(local.configuration().standbySettings(Optional.of(upstream)), false);
            }
        } catch (PostgresException e) {
            cause.addSuppressed(e);
        }
    }

    /**
     * Stops streaming, and returns when the end of the server's WAL is known. A stopped server is started without an
     * upstream. The empty {@code primary_conninfo} is persisted first, so that a restart cannot resume streaming.
     *
     * @param quorum the quorum that commits wait for after a promotion
     * @throws PostgresException if the node is not a standby, the settings do not take effect, the server does not
     *     start, or stopping the WAL receiver or replaying the local WAL times out. The end of its WAL is not known
     *     then
     * @throws InterruptedException if interrupted during a wait; the WAL receiver may still be running
     */
    public void detach(SyncQuorum quorum) throws PostgresException, InterruptedException {
        local.finishStopping();
        local.requireStandby();
        local.configuration()
                .apply(local.configuration().standbySettings(Optional.empty()).withQuorum(quorum), false);
        if (!local.isRunning()) {
            local.start();
        }
        // The startup process has now been signaled, and loads the new setting before it next chooses a WAL source. A
        // receiver that it requested earlier already exists, or appears before the second check.
        if (!awaitNoReceiver()) {
            throw new PostgresException("Timed out waiting for the WAL receiver to stop");
        }
        // After a restart the receive LSN is unknown, so the end of WAL is known only after replay.
        if (!ReplayWait.pollUntil(
                local, local.timeouts().start(), () -> local.observe().endKnown())) {
            throw new PostgresException("Timed out replaying the local WAL");
        }
    }

    /**
     * Returns whether the observed server is a standby without an upstream, also on disk, and knows the end of its WAL.
     *
     * @throws PostgresException if the managed settings cannot be computed, or their file cannot be read
     */
    public boolean isDetached(ServerObservation observed) throws PostgresException {
        return observed.inRecovery()
                && observed.receiver().isEmpty()
                && observed.endKnown()
                && local.dataDirectory().hasStandbySignal()
                && local.configuration()
                        .isApplied(
                                local.configuration()
                                        .standbySettings(Optional.empty())
                                        .withStandbyNames(observed.synchronousStandbyNames()),
                                observed);
    }

    /**
     * Returns whether the observed server receives WAL from the upstream, and is configured to do so after a restart.
     *
     * @throws PostgresException if the managed settings cannot be computed or read, or either server cannot be queried
     * @throws InterruptedException if interrupted while waiting, for up to a second, for the flush LSN to advance
     */
    public boolean isFollowing(Endpoint upstream, ServerObservation observed)
            throws PostgresException, InterruptedException {
        return observed.isStreamingFrom(upstream)
                && local.dataDirectory().hasStandbySignal()
                && local.configuration()
                        .isApplied(local.configuration().standbySettings(Optional.of(upstream)), observed)
                && new CatchUp(local, fetcher, upstream, local.clientFor(upstream)).isReceiving();
    }

    /** Stops the server if it may be a primary, including one that is frozen or already stopping. */
    private void stopPrimary() throws PostgresException, InterruptedException {
        DataDirectory data = local.dataDirectory();
        boolean mayBePrimary = local.isStopping()
                || (local.isRunning()
                        && (!data.hasStandbySignal()
                                || !local.awaitObservation().inRecovery()));
        if (mayBePrimary) {
            local.awaitArchiver();
            try {
                data.createStandbySignal();
            } finally {
                local.stop(Postmaster.ShutdownMode.FAST); // A full or read-only disk must not keep a primary running.
            }
        }
    }

    private boolean awaitNoReceiver() throws PostgresException, InterruptedException {
        AtomicInteger idleChecks = new AtomicInteger();
        return ReplayWait.pollUntil(local, local.timeouts().stream(), () -> {
            idleChecks.set(hasReceiver() ? 0 : idleChecks.get() + 1);
            return idleChecks.get() >= CHECKS_WITHOUT_RECEIVER;
        });
    }

    /** While it connects, a WAL receiver shows only as a process. */
    private boolean hasReceiver() throws PostgresException {
        return local.queryValue("""
                        SELECT pid FROM pg_stat_activity WHERE backend_type = 'walreceiver'
                        UNION ALL SELECT pid FROM pg_stat_wal_receiver""").isPresent();
    }

    private ActionResult replaceDiverged(
            Endpoint upstream, PostgresClient source, ServerObservation primary, FencingToken token)
            throws PostgresException, InterruptedException {
        local.stop();
        Optional<DivergedWal.Extent> diverged = divergedWal.measure(source, primary, token);
        Optional<FencingToken> clonedBy = local.clonedBy();
        Optional<String> failure;
        if (divergedWal.mayMisleadRewind(source, primary)) {
            failure = Optional.of("the timeline history does not show pg_rewind where its WAL diverged");
        } else if (diverged.isPresent() && inPlace.isSafe(source, diverged.get().from())) {
            Path saved = inPlace.saveDivergedWal(diverged.get(), primary.segmentSize(), clock.instant());
            failure = inPlace.rewind(upstream, source, saved);
            if (failure.isEmpty()) {
                return startRewound(upstream, saved, clonedBy);
            }
        } else {
            failure = copier.rewindCopy(upstream, source);
            if (failure.isEmpty()) {
                return swapInCopy(upstream, "rewound to " + upstream, clonedBy);
            }
        }
        return cloneInstead(upstream, source, token, failure.get());
    }

    private ActionResult cloneInstead(Endpoint upstream, PostgresClient source, FencingToken token, String reason)
            throws PostgresException, InterruptedException {
        log.warn("Cloning {}, because {}", upstream, reason);
        copier.prepareClone(source);
        copier.clone(upstream, source);
        local.parameters()
                .setStandbyMinimums(source.hotStandbyLimits(local.timeouts().call()));
        return swapInCopy(upstream, "cloned from " + upstream + ", because " + reason, Optional.of(token));
    }

    /** {@code pg_rewind} has replaced the configuration files with the primary's. */
    private ActionResult startRewound(Endpoint upstream, Path saved, Optional<FencingToken> clonedBy)
            throws PostgresException, InterruptedException {
        DataDirectory data = local.dataDirectory();
        data.createStandbySignal();
        data.copyUserConfigurationFrom(saved);
        data.markCloned(local.settings().node(), clonedBy);
        local.configuration().configure(local.configuration().standbySettings(Optional.of(upstream)), false);
        String method = "rewound in place to " + upstream;
        divergedWal.recordRetained(Optional.of(saved), method);
        local.unusableDataMarker().clear();
        startCopy(upstream);
        return new ActionResult(method + "; the diverged WAL is in " + saved, Optional.of(saved));
    }

    /**
     * Replaces the data directory with the staging copy and starts the standby.
     *
     * @param clonedBy swapped in together with the data, because a copy contains the marker of its source
     */
    private ActionResult swapInCopy(Endpoint upstream, String method, Optional<FencingToken> clonedBy)
            throws PostgresException, InterruptedException {
        EngineSettings settings = local.settings();
        DataDirectory staging = new DataDirectory(
                swap.stagingDirectory(), settings.configuration().orElse(swap.stagingDirectory()));
        // An unfinished rewind may have replaced the node's own files with the primary's.
        Optional<Path> saved = local.unusableDataMarker().savedDirectory();
        if (local.dataDirectory().mayExist()) {
            staging.copyUserConfigurationFrom(saved.orElse(settings.data()));
        }
        staging.createStandbySignal();
        staging.markCloned(settings.node(), clonedBy);
        local.configuration().configure(staging, local.configuration().standbySettings(Optional.of(upstream)), false);
        local.stop();
        starter.forgetComparison();
        copier.preserveWalLink(local.unusableDataMarker());
        Optional<Path> retained = swap.swapIn(clock.instant());
        local.unusableDataMarker().clear();
        divergedWal.recordRetained(saved.or(() -> retained), method);
        startCopy(upstream);
        return new ActionResult(
                method + retained.map(path -> "; the old data is in " + path).orElse(""), retained);
    }

    /** Waits until the upstream responds and satisfies the predicate. */
    private ServerObservation awaitUpstream(PostgresClient source, Predicate<ServerObservation> suitable)
            throws PostgresException, InterruptedException {
        List<PostgresException> failures = new ArrayList<>();
        List<ServerObservation> observed = new ArrayList<>();
        boolean found = local.poller().pollUntil(local.timeouts().stream(), () -> {
            try {
                observed.add(source.observe(local.timeouts().call()));
                return suitable.test(observed.getLast());
            } catch (PostgresException e) {
                failures.clear(); // Only the last failure is reported.
                failures.add(e);
                return false;
            }
        });
        if (!found) {
            throw observed.isEmpty() ? failures.getLast() : new PostgresException("The upstream is not a primary");
        }
        return observed.getLast();
    }

    /** Starts rewound or cloned data, and waits until it receives WAL. */
    private void startCopy(Endpoint upstream) throws PostgresException, InterruptedException {
        local.start();
        if (gate.auditTwoPhaseState()) {
            // A copy without WAL has its checkpoint only now.
            local.stop();
            local.start();
        }
        try (PostgresClient source = local.clientFor(upstream).withConnectionPool()) {
            new CatchUp(local, fetcher, upstream, source).await();
        }
    }

    private void requireSameWal(ServerObservation own, Endpoint upstream, PostgresClient source)
            throws PostgresException {
        Lsn end = own.flushed().orElse(Lsn.ZERO);
        if (comparison.differsBefore(end, own.timeline(), source, own.timeline(), own.segmentSize())) {
            throw new PostgresException("Standby " + upstream + " has different WAL before LSN " + end);
        }
        starter.forgetComparison();
    }

    /** Fails if the standby is ahead of the primary, because a rewind or clone could destroy acknowledged writes. */
    private WalComparison.Result compareStandby(PostgresClient source, ServerObservation primary)
            throws PostgresException, InterruptedException {
        StandbyStarter.Comparison found = starter.compare(source, primary);
        if (found.ahead().isPresent()) {
            local.configuration().apply(local.configuration().standbySettings(Optional.empty()), false);
            throw new PostgresException(found.ahead().get());
        }
        return found.result();
    }

    /**
     * Compares a stopped server that last ran as a primary. It wrote its WAL itself, so being ahead on the primary's
     * timeline is no evidence against the primary. It still keeps its data until an operator decides.
     */
    private WalComparison.Result compareFormerPrimary(PostgresClient source, ServerObservation primary)
            throws PostgresException {
        WalDivergence.Local own;
        try {
            own = comparison.localEnd(primary.segmentSize());
        } catch (PostgresException e) {
            log.warn("Cannot determine whether this server's WAL has diverged from the upstream: {}", e.getMessage());
            return WalComparison.Result.DIVERGED;
        }
        WalComparison.Result result = comparison.compare(own, source, primary);
        if (result == WalComparison.Result.CONFLICTING && own.timeline() == primary.timeline()) {
            String drift = "This node last ran as a primary, and " + StandbyStarter.describeAhead(own)
                    + ". Reinitialize this node to discard its data";
            local.driftLog().record(drift, false);
            throw new PostgresException(drift);
        }
        boolean crashed = local.dataDirectory().readControlFile().state() != ControlFile.State.SHUT_DOWN;
        return result == WalComparison.Result.PREFIX && crashed && divergedWal.mayHaveDiverged(source, primary)
                ? WalComparison.Result.DIVERGED
                : result;
    }
}
