package dev.holdfast.agent.postgres.engine;

import dev.holdfast.agent.postgres.ActionResult;
import dev.holdfast.agent.postgres.EngineSettings;
import dev.holdfast.agent.postgres.Poller;
import dev.holdfast.agent.postgres.PostgresBinaries;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.clone.DataDirectoryCopier;
import dev.holdfast.agent.postgres.clone.DataDirectorySwap;
import dev.holdfast.agent.postgres.clone.InPlaceRewind;
import dev.holdfast.agent.postgres.clone.LeftoverWalArchiver;
import dev.holdfast.agent.postgres.clone.StagedRestore;
import dev.holdfast.agent.postgres.clone.WalFetcher;
import dev.holdfast.agent.postgres.config.DataDirectory;
import dev.holdfast.agent.postgres.config.DriftLog;
import dev.holdfast.agent.postgres.config.ProblemRegistry;
import dev.holdfast.agent.postgres.process.GracefulShutdown;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.process.RestartDeduplicator;
import dev.holdfast.agent.postgres.process.ServerObservation;
import dev.holdfast.agent.postgres.replication.DivergedWalTracker;
import dev.holdfast.agent.postgres.replication.Promoter;
import dev.holdfast.agent.postgres.replication.RejoinGate;
import dev.holdfast.agent.postgres.replication.StandbySetup;
import dev.holdfast.agent.postgres.replication.StandbyStarter;
import dev.holdfast.agent.postgres.replication.SyncQuorumApplier;
import dev.holdfast.agent.postgres.replication.WriteVerifier;
import dev.holdfast.agent.process.UnprivilegedUser;
import dev.holdfast.api.agent.AgentReport;
import dev.holdfast.api.agent.ReloadResponse;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.objects.InitdbOptions;
import dev.holdfast.model.postgres.DivergedWal;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.NodeParameters;
import dev.holdfast.model.postgres.WalPosition;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.SyncQuorum;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Performs the operations that commands request on the node's server. Every action is idempotent: after a crash at any
 * step, it continues from the state that it finds. Actions must be called one at a time, and an interrupt cancels them.
 * Queries are safe at any time.
 */
public final class PostgresEngine {

    private final EngineSettings settings;
    private final PostgresBinaries binaries;
    private final InstantSource clock;
    private final LocalServer local;
    private final DataDirectorySwap swap;
    private final DivergedWalTracker divergedWal;

    private final StandbySetup standbySetup;
    private final StandbyStarter standbyStarter;
    private final SyncQuorumApplier quorumApplier;
    private final Promoter promoter;
    private final GracefulShutdown shutdown;
    private final RestartDeduplicator restarts;
    private final ParameterApplier parameterApplier;

    private final StagedRestore stagedRestore;
    private final ServerQueries queries;
    private final ServerAudit audit;
    private final DataMaintenance maintenance;
    private volatile Optional<InitdbError> initdbError = Optional.empty();

    private record InitdbError(InitdbOptions options, String message) {}

    private PostgresEngine(
            EngineSettings settings, PostgresBinaries binaries, Poller poller, InstantSource clock, Runnable onChange) {
        this.settings = settings;
        this.binaries = binaries;
        this.clock = clock;
        this.local = new LocalServer(settings, binaries, poller, new DriftLog(clock, poller::now), onChange);

        this.swap = new DataDirectorySwap(settings.data());
        this.divergedWal = new DivergedWalTracker(settings.logFile().resolveSibling("diverged-tail.json"), local);
        LeftoverWalArchiver walArchiver = new LeftoverWalArchiver(local, binaries, swap, clock);
        DataDirectoryCopier copier = new DataDirectoryCopier(settings, binaries, swap);
        this.stagedRestore = new StagedRestore(local, swap, copier);
        RejoinGate gate = new RejoinGate(local, walArchiver);
        local.setStartGate(gate);
        this.standbySetup = new StandbySetup(
                local,
                swap,
                copier,
                new InPlaceRewind(local, binaries, swap, copier),
                divergedWal,
                gate,
                new WalFetcher(settings, binaries),
                clock);
        this.standbyStarter = new StandbyStarter(local);
        this.quorumApplier = new SyncQuorumApplier(
                local, work -> Thread.ofVirtual().name("sync-quorum").start(work));
        this.promoter = new Promoter(local, quorumApplier, onChange);
        this.shutdown = new GracefulShutdown(local);
        this.restarts = new RestartDeduplicator(settings);
        this.parameterApplier = new ParameterApplier(local, binaries);

        this.queries = new ServerQueries(local, swap);
        this.audit = new ServerAudit(local, gate);
        this.maintenance = new DataMaintenance(local, swap, walArchiver, clock);
    }

    /**
     * Creates the engine. Calls {@code onChange} on any thread when the server exits or becomes a primary.
     *
     * @throws PostgresException if no directory with binaries is configured, and none is found in the standard
     *     locations
     */
    public static PostgresEngine of(EngineSettings settings, Poller poller, InstantSource clock, Runnable onChange)
            throws PostgresException {
        Path directory = settings.binDir()
                .or(PostgresEngine::findInstalledBinDir)
                .orElseThrow(() -> new PostgresException(
                        "PostgreSQL was not found in the standard locations; set holdfast.agent.postgres.bin-dir"));
        PostgresBinaries binaries =
                new PostgresBinaries(directory, new UnprivilegedUser(settings.data(), settings.runAs()));
        return new PostgresEngine(settings, binaries, poller, clock, onChange);
    }

    /**
     * Initializes a new database cluster, and runs it as a primary without synchronous standbys.
     *
     * @throws PostgresException if the node may already have a database that it cannot read, the version is
     *     unsupported, {@code initdb} fails, or the server does not start. The data directory is created only after
     *     {@code initdb} has succeeded
     * @throws InterruptedException if interrupted while {@code initdb} runs or the server starts
     */
    public ActionResult create(Map<String, String> parameters, Optional<InitdbOptions> initdb)
            throws PostgresException, InterruptedException {
        if (!queries.hasData()) {
            Optional<String> doubt = swap.doubtAboutAbsence();
            if (doubt.isPresent()) {
                throw new PostgresException("No database is created, because this node " + doubt.get());
            }
            binaries.majorVersion();
            swap.discardStaging();
            try {
                new Initdb(settings, binaries).run(swap.stagingDirectory(), initdb);
                initdbError = Optional.empty();
            } catch (PostgresException e) {
                initdbError = initdb.map(options -> new InitdbError(options, String.valueOf(e.getMessage())));
                throw e;
            }
            new DataDirectory(swap.stagingDirectory(), swap.stagingDirectory()).markNew(true);
            swap.swapIn(clock.instant());
        }
        // The rollout reports invalid parameters, but it cannot start until the cluster has a primary.
        Optional<String> error = parameters.isEmpty() ? Optional.empty() : parameterApplier.findParseError(parameters);
        startNewPrimary(error.isPresent() ? Map.of() : parameters, SyncQuorum.NONE);
        return ActionResult.of("initialized a new database cluster"
                + error.map(reason -> " without the declared parameters: " + reason)
                        .orElse(""));
    }

    /** Returns why {@code initdb} last failed, if it failed with these options and the node still has no data. */
    public Optional<String> initdbError(InitdbOptions options) {
        return initdbError
                .filter(error -> error.options().equals(options) && !queries.hasData())
                .map(InitdbError::message);
    }

    /**
     * Replaces the data with a staged restore, and runs it as a primary with this quorum. The old data is retained.
     *
     * @param restoredAt by the store's clock. A later restore to an earlier time follows the replaced timeline
     * @throws PostgresException if {@link StagedRestore#install} fails, or the restored server does not start. The old
     *     data is retained in either case
     * @throws InterruptedException if interrupted while WAL is moved or the server starts
     */
    public ActionResult installRestore(UUID job, Instant restoredAt, Map<String, String> parameters, SyncQuorum quorum)
            throws PostgresException, InterruptedException {
        Optional<Path> retained = stagedRestore.install(job, restoredAt, clock.instant());
        startNewPrimary(parameters, quorum);
        return new ActionResult(
                "running the restored database"
                        + retained.map(path -> "; the old data is in " + path).orElse(""),
                retained);
    }

    /** The parameters apply from the first start, so that {@code archive_mode}, for example, needs no restart. */
    private void startNewPrimary(Map<String, String> parameters, SyncQuorum quorum)
            throws PostgresException, InterruptedException {
        if (!local.isRunning()) {
            local.parameters().beginChange(parameters);
            local.parameters().completeChange();
            standbyStarter.forgetComparison();
            promoter.startNewPrimary(quorum);
        }
    }

    public LocalServer localServer() {
        return local;
    }

    public ServerQueries queries() {
        return queries;
    }

    public ServerAudit audit() {
        return audit;
    }

    public DataMaintenance maintenance() {
        return maintenance;
    }

    public PostgresBinaries binaries() {
        return binaries;
    }

    public StagedRestore stagedRestore() {
        return stagedRestore;
    }

    /**
     * Stops streaming persistently, and returns when the end of the server's WAL is known.
     *
     * @param quorum the quorum that commits wait for if the server is promoted
     * @throws PostgresException if the node is not a standby, or the end of its WAL cannot be established; see
     *     {@link StandbySetup#detach}
     * @throws InterruptedException if interrupted during a wait; the WAL receiver may still be running
     */
    public ActionResult detachStandby(SyncQuorum quorum) throws PostgresException, InterruptedException {
        standbySetup.detach(quorum);
        return ActionResult.of("detached from its upstream");
    }

    /**
     * Returns whether the server is a standby without an upstream, and remains one after a restart.
     *
     * @throws PostgresException if the running server cannot be queried, or its managed settings cannot be read
     */
    public boolean isDetached() throws PostgresException {
        return local.isRunning() && standbySetup.isDetached(local.observe());
    }

    /**
     * Like {@link #isDetached()}, for an existing observation.
     *
     * @throws PostgresException if the managed settings cannot be computed, or their file cannot be read
     */
    public boolean isDetached(ServerObservation observed) throws PostgresException {
        return standbySetup.isDetached(observed);
    }

    /**
     * Prepares a standby, which keeps streaming, for promotion with this quorum.
     *
     * @throws PostgresException if the server cannot be queried or is a primary, or the settings do not take effect
     * @throws InterruptedException if interrupted while waiting for the reload, which has been requested by then
     */
    public ActionResult preparePromotion(SyncQuorum quorum, Endpoint upstream)
            throws PostgresException, InterruptedException {
        return promoter.prepare(quorum, upstream);
    }

    /**
     * Returns whether the server runs as a standby that has loaded this quorum.
     *
     * @throws PostgresException if the server is running but cannot be queried
     */
    public boolean isPrepared(SyncQuorum quorum) throws PostgresException {
        return local.isRunning() && Promoter.isPrepared(quorum, local.observe());
    }

    /**
     * Promotes a detached or prepared standby. The quorum applies from its first commit.
     *
     * @throws PostgresException if the promotion is refused, fails or times out; see {@link Promoter#promote}. A
     *     requested promotion may still complete
     * @throws InterruptedException if interrupted during a wait; a requested promotion may still complete
     */
    public ActionResult promote(SyncQuorum quorum) throws PostgresException, InterruptedException {
        standbyStarter.forgetComparison();
        return promoter.promote(quorum);
    }

    /**
     * Cancels a requested promotion that may still complete.
     *
     * @throws PostgresException if the running server does not accept queries in time, or cannot be stopped. The
     *     promotion may still complete then
     * @throws InterruptedException if interrupted before the server has stopped; the promotion may still complete
     */
    public void cancelPromotion() throws PostgresException, InterruptedException {
        promoter.cancelPromotion();
    }

    /**
     * Makes the server a streaming standby of the upstream, with the least invasive method.
     *
     * @throws PostgresException if the upstream is unsuitable, this node is ahead of it, or no method makes the standby
     *     stream; see {@link StandbySetup#follow}
     * @throws InterruptedException if interrupted during a wait or a copy. If that was a rewind in place, the next call
     *     clones the node
     */
    public ActionResult follow(Endpoint upstream, FencingToken token) throws PostgresException, InterruptedException {
        return standbySetup.follow(upstream, token);
    }

    /**
     * Returns whether the server receives WAL from the upstream, and continues to after a restart.
     *
     * @throws PostgresException if the running server or its upstream cannot be queried, or its settings cannot be read
     * @throws InterruptedException if interrupted while waiting, for up to a second, for the flush LSN to advance
     */
    public boolean isFollowing(Endpoint upstream) throws PostgresException, InterruptedException {
        return local.isRunning() && standbySetup.isFollowing(upstream, local.observe());
    }

    /**
     * Clones the upstream and streams from it. The old data is retained next to the data directory.
     *
     * @throws PostgresException if the upstream cannot be cloned, or the copy does not stream; see
     *     {@link StandbySetup#reinitialize}
     * @throws InterruptedException if interrupted during a wait or the copy; a standby may be left without an upstream
     */
    public ActionResult reinitialize(Endpoint upstream, FencingToken token)
            throws PostgresException, InterruptedException {
        return standbySetup.reinitialize(upstream, token);
    }

    /**
     * Returns the most recent measurements of diverged WAL that was replaced on this node, oldest first.
     *
     * @throws PostgresException if their file exists but cannot be read or parsed
     */
    public List<DivergedWal> divergedWal() throws PostgresException {
        return divergedWal.recentDivergences();
    }

    /**
     * Stops a primary for a switchover, like {@link #fence}. It keeps serving for as long as its checkpoint takes.
     *
     * @param lease the remaining lease; empty if the server needs none
     * @throws PostgresException if its processes cannot be signaled or killed, or if the standby's files cannot be
     *     written. In the last case the server has stopped, but may start as a primary if it is started externally
     * @throws InterruptedException if interrupted during the preparation, which leaves the server running, or during
     *     the shutdown, which then continues
     */
    public ActionResult stepDown(Optional<Duration> lease) throws PostgresException, InterruptedException {
        shutdown.stepDown(lease);
        return ActionResult.of("stopped");
    }

    /**
     * Stops the server and its sessions. It next starts as a standby without an upstream, whoever starts it.
     *
     * @throws PostgresException if its processes cannot be signaled or killed, or if the standby's files cannot be
     *     written. In the last case the server has stopped, but may start as a primary if it is started externally
     * @throws InterruptedException if interrupted during the preparation, which leaves the server running, or during
     *     the shutdown, which then continues
     */
    public ActionResult fence(boolean fast) throws PostgresException, InterruptedException {
        shutdown.fence(fast);
        return ActionResult.of("stopped");
    }

    /**
     * Shuts the server down cleanly for a restart, unless it was already restarted for this ID. If it is started
     * externally in the meantime, it starts as a standby.
     *
     * @throws PostgresException if the restart cannot be recorded or {@code standby.signal} cannot be written, in which
     *     case the server is not stopped, or if its processes cannot be signaled or killed
     * @throws InterruptedException if interrupted during the preparation, which leaves the server running, or during
     *     the shutdown, which then continues
     */
    public void stopForRestart(String id) throws PostgresException, InterruptedException {
        if (lastRestartId().filter(id::equals).isPresent()) {
            return;
        }
        restarts.begin(id);
        shutdown.stopForRestart();
    }

    /**
     * Returns the ID of the last restart, if the running server was started after that restart began.
     *
     * @throws PostgresException if the record of the last restart or {@code postmaster.pid} exists but cannot be read
     */
    public Optional<String> lastRestartId() throws PostgresException {
        return restarts.lastCompletedId(local.isRunning());
    }

    /**
     * Applies the parameters, given a standby's upstream.
     *
     * @throws PostgresException if PostgreSQL rejects them or they lock clients out, in which case the previous ones
     *     are restored. Also if the server or a file is inaccessible, which can leave the change incomplete until it is
     *     repeated
     * @throws InterruptedException if interrupted during the validation or a reload; the change may be incomplete until
     *     it is repeated
     */
    public ActionResult applyParameters(Map<String, String> parameters, Optional<Endpoint> upstream)
            throws PostgresException, InterruptedException {
        return parameterApplier.configure(parameters, upstream);
    }

    /**
     * Returns whether these are the desired parameters, and their change is complete. A restart may be pending.
     *
     * @throws PostgresException if {@code parameters.json} exists but cannot be read or parsed
     */
    public boolean isConfigured(Map<String, String> parameters) throws PostgresException {
        return parameterApplier.isConfigured(parameters);
    }

    /**
     * Returns the status of the declared parameters. The observation is empty if the server does not respond.
     *
     * @throws PostgresException if {@code parameters.json} cannot be read, or the observed server cannot be queried
     */
    public NodeParameters parameterStatus(Optional<ServerObservation> observed) throws PostgresException {
        return parameterApplier.parameterStatus(observed);
    }

    /**
     * Drops the replication slots of former standbys, and disconnects any client that uses them.
     *
     * @throws PostgresException if the server is a standby or cannot be queried, or a slot is still in use after the
     *     call timeout. Other slots may have been dropped
     * @throws InterruptedException if interrupted while waiting for a slot to be released; other slots may have been
     *     dropped
     */
    public ActionResult dropSlots(Set<String> names) throws PostgresException, InterruptedException {
        promoter.dropSlots(names);
        return ActionResult.of("dropped: " + String.join(", ", new TreeSet<>(names)));
    }

    /**
     * Starts the server as a standby. It connects to the upstream, if any, once their WAL has been compared.
     *
     * @throws PostgresException if the node is not a standby, the settings cannot be applied, or the server does not
     *     start. An upstream that is unreachable or lacks WAL is not an error
     * @throws InterruptedException if interrupted during a wait; a server that was started keeps running
     */
    public ActionResult resumeStandby(Optional<Endpoint> upstream) throws PostgresException, InterruptedException {
        local.finishStopping();
        local.requireStandby();
        standbyStarter.start(upstream);
        return ActionResult.of("running as a standby");
    }

    /**
     * Connects a running standby to the upstream, if that is a reachable primary with all of the standby's WAL.
     *
     * @throws PostgresException if the settings cannot be written or the server cannot be signaled. An upstream that is
     *     unreachable or lacks WAL is not an error
     */
    public void connectStandby(Endpoint upstream) throws PostgresException {
        standbyStarter.connect(upstream);
    }

    /**
     * Starts a primary again, and accepts clients when its synchronous standbys have all of its WAL.
     *
     * @throws PostgresException if the server is stopped and its WAL ends before {@code minimumPosition}, or it cannot
     *     be opened to clients as a primary; see {@link Promoter#resume}
     * @throws InterruptedException if interrupted during a wait; the server may be running with clients blocked
     */
    public ActionResult resumePrimary(Optional<SyncQuorum> quorum, Optional<WalPosition> minimumPosition)
            throws PostgresException, InterruptedException {
        return promoter.resume(quorum, minimumPosition);
    }

    public ProblemRegistry problems() {
        return local.problems();
    }

    /**
     * Returns whether the files on disk configure a primary with this quorum, as after a restart or reload.
     *
     * @throws PostgresException if the managed settings cannot be computed, or their file cannot be read
     */
    public boolean isConfiguredAsPrimary(Optional<SyncQuorum> quorum) throws PostgresException {
        return promoter.isConfiguredAsPrimary(quorum);
    }

    /**
     * Applies the quorum, and returns when no commit can be acknowledged by fewer standbys.
     *
     * @throws PostgresException if the server is a standby, or the quorum is not observed to take effect; see
     *     {@link Promoter#applyQuorum}. An intermediate setting may block commits until a call succeeds
     * @throws InterruptedException if interrupted during the change, which can also leave an intermediate setting
     */
    public ActionResult applyQuorum(SyncQuorum quorum) throws PostgresException, InterruptedException {
        return promoter.applyQuorum(quorum);
    }

    /**
     * Returns whether all commits are known to wait for this quorum.
     *
     * @throws PostgresException if the server is running but cannot be queried
     */
    public boolean isQuorumInEffect(SyncQuorum quorum) throws PostgresException {
        return local.isRunning()
                && quorumApplier
                        .effectiveQuorum(local.observe())
                        .filter(effective -> effective.quorum().equals(quorum))
                        .isPresent();
    }

    /** Returns a primary's effective quorum with these flush LSNs of its standbys, or empty if it is unknown. */
    public Optional<AgentReport.Sender> senderReport(ServerObservation observed, Map<NodeId, Lsn> flushed) {
        return quorumApplier
                .effectiveQuorum(observed)
                .map(effective -> new AgentReport.Sender(effective.quorum(), effective.since(), flushed));
    }

    /**
     * Writes a row with this fencing token, waits for the synchronous standbys, and reads the row back.
     *
     * @throws PostgresException if the write fails, is not acknowledged within 5 seconds, or cannot be read back. The
     *     row may have been committed locally
     */
    public ActionResult verifyWrite(FencingToken token) throws PostgresException {
        WriteVerifier.verify(local.sqlClient(), settings.timeouts().call(), token);
        return ActionResult.of("the test write was acknowledged and read back");
    }

    /**
     * Returns whether the row that {@link #verifyWrite} writes for this fencing token exists.
     *
     * @throws PostgresException if the server cannot be queried, or no test write has created the table yet
     */
    public boolean hasLedgerRow(FencingToken token) throws PostgresException {
        return local.withConnection(connection -> WriteVerifier.rowExists(connection, token));
    }

    /**
     * Reloads the configuration files. Changes no file, and may run concurrently with any action.
     *
     * @throws InterruptedException if interrupted while waiting for the reload, which has been requested by then. Any
     *     failure of the reload is returned instead
     */
    public ReloadResponse reload() throws InterruptedException {
        try {
            return parameterApplier.reload();
        } catch (PostgresException e) {
            return ReloadResponse.failed(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Rejects new clients and terminates sessions. Commits that wait for a standby are never acknowledged.
     *
     * @throws PostgresException if the settings cannot be applied or the server cannot be queried. Sessions may remain
     *     then
     * @throws InterruptedException if interrupted while waiting for the reload, before any session is terminated
     */
    public void blockClients(Optional<SyncQuorum> quorum) throws PostgresException, InterruptedException {
        promoter.blockClients(quorum);
    }

    /**
     * Accepts new clients again after {@link #blockClients}.
     *
     * @throws PostgresException if the settings cannot be written, or do not take effect
     * @throws InterruptedException if interrupted while waiting for the reload, which has been requested by then
     */
    public void unblockClients(Optional<SyncQuorum> quorum) throws PostgresException, InterruptedException {
        promoter.unblockClients(quorum);
    }

    /**
     * Starts a stopped standby: directly, or like {@link #follow} if it may have diverged.
     *
     * @throws PostgresException if the role of the data cannot be determined, or {@link #resumeStandby} or
     *     {@link #follow} fails. Without an upstream, the data of a primary is never started
     * @throws InterruptedException if interrupted during a wait or a copy; a server that was started keeps running
     */
    public ActionResult restoreStandby(Optional<Endpoint> upstream, FencingToken token)
            throws PostgresException, InterruptedException {
        boolean canStartDirectly = !local.unusableDataMarker().isSet() && queries.hasData() && !local.hasPrimaryData();
        return canStartDirectly || upstream.isEmpty() ? resumeStandby(upstream) : follow(upstream.get(), token);
    }

    private static Optional<Path> findInstalledBinDir() {
        try {
            return PostgresBinaries.findNewestBinDir();
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
