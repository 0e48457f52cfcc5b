package dev.holdfast.agent.postgres.process;

import dev.holdfast.agent.disk.FileTree;
import dev.holdfast.agent.postgres.EngineSettings;
import dev.holdfast.agent.postgres.InternalRole;
import dev.holdfast.agent.postgres.Poller;
import dev.holdfast.agent.postgres.PostgresBinaries;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.config.AsyncStandbySlots;
import dev.holdfast.agent.postgres.config.DataDirectory;
import dev.holdfast.agent.postgres.config.DeclaredParameters;
import dev.holdfast.agent.postgres.config.DriftLog;
import dev.holdfast.agent.postgres.config.ProblemRegistry;
import dev.holdfast.agent.postgres.wal.WalDirectory;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.replication.FencingToken;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The node's own PostgreSQL server: its process, its settings and its state. */
public final class LocalServer {

    private static final Logger log = LoggerFactory.getLogger(LocalServer.class);

    private static final int LOG_LINES = 5;

    private static final Duration SENDER_QUERY_TIMEOUT = Duration.ofSeconds(1);

    /** A healthy archive stores one file in less time. The server keeps serving during the wait. */
    private static final Duration ARCHIVER_TIMEOUT = Duration.ofSeconds(3);

    private static final String DUPLICATE_OBJECT = "42710";

    private final EngineSettings settings;
    private final EngineSettings.Credentials credentials;
    private final ServerConfiguration configuration;
    private final PostgresBinaries binaries;
    private final Poller poller;
    private final DriftLog drift;
    private final ProblemRegistry problems;
    private final DataDirectory data;
    private final WalDirectory wal;
    private final Postmaster postmaster;
    private final PostgresClient client;
    private final PostmasterProbe postmasterProbe;
    private final DeclaredParameters parameters;
    private final UnusableDataMarker unusableData;
    private final AsyncStandbySlots asyncStandbySlots;
    private final ActivityTracker activity = new ActivityTracker();
    private volatile String endKnownForStart = "";
    private volatile Optional<Lsn> stalledAt = Optional.empty();
    private volatile StartupTask startGate = () -> {};

    /** Calls {@code onExit} on an arbitrary thread when the server exits. */
    public LocalServer(
            EngineSettings settings, PostgresBinaries binaries, Poller poller, DriftLog drift, Runnable onExit) {
        this.settings = settings;
        this.credentials = settings.credentials();
        this.binaries = binaries;
        this.poller = poller;
        this.drift = drift;
        this.problems = new ProblemRegistry(poller::now);
        this.data = new DataDirectory(settings.data(), settings.configurationDirectory());
        this.wal = new WalDirectory(settings.data());
        this.postmaster = new Postmaster(settings, poller, onExit);
        this.parameters = new DeclaredParameters(settings);
        Endpoint address = new Endpoint("127.0.0.1", settings.network().port());
        this.unusableData = new UnusableDataMarker(settings);
        this.asyncStandbySlots = new AsyncStandbySlots(settings.data(), poller::now);
        this.client = PostgresClient.forLoopback(address, credentials).withConnectionPool();
        this.postmasterProbe = new PostmasterProbe(address, poller::now);
        this.configuration = new ServerConfiguration(this, postmaster);
    }

    public EngineSettings settings() {
        return settings;
    }

    public EngineSettings.Timeouts timeouts() {
        return settings.timeouts();
    }

    public ServerConfiguration configuration() {
        return configuration;
    }

    public Poller poller() {
        return poller;
    }

    public DriftLog driftLog() {
        return drift;
    }

    public ProblemRegistry problems() {
        return problems;
    }

    public DataDirectory dataDirectory() {
        return data;
    }

    public UnusableDataMarker unusableDataMarker() {
        return unusableData;
    }

    public AsyncStandbySlots asyncStandbySlots() {
        return asyncStandbySlots;
    }

    public ActivityTracker activity() {
        return activity;
    }

    public WalDirectory walDirectory() {
        return wal;
    }

    public PostgresClient sqlClient() {
        return client;
    }

    /**
     * Runs {@link PostgresClient#queryValue} on this server, with the call timeout.
     *
     * @throws PostgresException if the server cannot be reached, or the query fails or times out
     */
    public Optional<String> queryValue(String sql, Object... parameters) throws PostgresException {
        return client.queryValue(timeouts().call(), sql, parameters);
    }

    /**
     * Runs the callback on a connection to this server, with the call timeout.
     *
     * @throws PostgresException if the server cannot be reached, or the callback throws an {@link SQLException}
     */
    public <T> T withConnection(PostgresClient.ConnectionCallback<T> callback) throws PostgresException {
        return client.withConnection(timeouts().call(), callback);
    }

    /** Returns a client for another node's server. */
    public PostgresClient clientFor(Endpoint address) {
        return new PostgresClient(
                address, credentials.usernameFor(InternalRole.AGENT), credentials.peerPassword(), credentials.tls());
    }

    /** Returns a client for a server of another cluster, which does not accept this node's certificate. */
    public PostgresClient clientFor(Endpoint address, String username, String password) {
        return new PostgresClient(address, username, password, credentials.tls().withoutClientCertificate());
    }

    public boolean isRunning() {
        return postmaster.isRunning();
    }

    /** Sends SIGTERM to a child of the postmaster, if it exists. {@code pg_terminate_backend} ignores auxiliary processes. */
    public void terminateProcess(long pid) {
        Optional<ProcessHandle> server = postmaster.process();
        ProcessHandle.of(pid)
                .filter(process -> server.isPresent() && process.parent().equals(server))
                .ifPresent(ProcessHandle::destroy);
    }

    public boolean isStopping() {
        return postmaster.isStopping();
    }

    public boolean isReady() {
        return postmaster.isReady();
    }

    /** Returns whether any server process is running, including one that has outlived the postmaster. */
    public boolean hasProcesses() {
        return isRunning() || !PostgresProcesses.list(settings.data()).isEmpty();
    }

    /** Returns whether the agent's shutdown has written and sent all WAL, and only waits for processes to exit. */
    public boolean isExiting() {
        return postmaster.isExiting();
    }

    /** Work that precedes a start, or is repeated while a server does not accept queries yet. */
    @FunctionalInterface
    public interface StartupTask {
        /**
         * Performs the work once.
         *
         * @throws PostgresException to fail the start
         * @throws InterruptedException if the work blocks and is interrupted
         */
        void run() throws PostgresException, InterruptedException;
    }

    /** Sets the task that must succeed before each start of the postmaster. */
    public void setStartGate(StartupTask gate) {
        startGate = gate;
    }

    /**
     * Starts the server unless it is running, and waits until it accepts queries.
     *
     * @throws PostgresException if the server must not be started or does not start; see {@link #start(StartupTask)}
     * @throws InterruptedException if interrupted during the wait; a server that was started keeps running
     */
    public void start() throws PostgresException, InterruptedException {
        start(() -> {});
    }

    /**
     * Starts the server, and repeats the task until it accepts queries.
     *
     * @throws PostgresException if the data is marked as unusable or belongs to another major version, the start gate
     *     fails, the server exits even with its last known good parameters, the task fails, or the start timeout
     *     expires. In the last two cases, the server keeps running
     * @throws InterruptedException if interrupted during the wait; a server that was started keeps running
     */
    public void start(StartupTask whileStarting) throws PostgresException, InterruptedException {
        if (unusableData.isSet()) {
            throw new PostgresException(
                    "The data directory is unusable, because a rewind or clone was interrupted. The node must be cloned");
        }
        if (data.majorVersion() != binaries.majorVersion()) {
            throw new PostgresException(
                    "The data directory is for PostgreSQL " + data.majorVersion() + ", but the binaries are version "
                            + binaries.majorVersion() + ". Check holdfast.agent.postgres.bin-dir");
        }
        try {
            launch();
            awaitObservation(whileStarting);
            verifyNewParameters();
        } catch (PostgresException e) {
            startWithLastKnownGood(e, whileStarting);
        }
    }

    private void launch() throws PostgresException, InterruptedException {
        if (!postmaster.isRunning()) {
            startGate.run();
            postmaster.start(binaries);
        }
    }

    /**
     * Marks new parameters as known good if a login succeeds, and stops the server if they lock clients out. A login
     * that times out or finds the server full proves neither, so the next start checks them again.
     */
    private void verifyNewParameters() throws PostgresException, InterruptedException {
        if (parameters.load().matchesLastKnownGood() || !configuration.hasWritten()) {
            return;
        }
        Optional<SQLException> refusal = newSessionError();
        if (refusal.isPresent() && PostgresClient.isCausedBySettings(refusal.get())) {
            stop(Postmaster.ShutdownMode.FAST);
            throw new PostgresException(describeRefusal(refusal.get()), refusal.get());
        }
        Optional<String> lockout = LockoutCheck.find(this);
        if (lockout.isPresent()) {
            stop(Postmaster.ShutdownMode.FAST);
            throw new PostgresException(lockout.get());
        }
        if (refusal.isEmpty()) {
            parameters.markKnownGood();
        } else {
            log.warn("Cannot verify the new parameters, because {}", describeRefusal(refusal.get()));
        }
    }

    /**
     * Opens a new session as a client does, and returns the error if that fails.
     *
     * @throws InterruptedException if interrupted during the login, which then proves nothing about the server
     */
    public Optional<SQLException> newSessionError() throws InterruptedException {
        try (Connection _ = client.connectOrdinary(timeouts().call())) {
            return Optional.empty();
        } catch (SQLException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException("canceled");
            }
            return Optional.of(e);
        }
    }

    /** Returns the message for a result of {@link #newSessionError}. */
    public static String describeRefusal(SQLException error) {
        return "the server refuses new sessions: " + error.getMessage();
    }

    /** Retries with the last known good parameters, if the server exited during startup with different ones. */
    private void startWithLastKnownGood(PostgresException failure, StartupTask whileStarting)
            throws PostgresException, InterruptedException {
        DeclaredParameters.StoredParameters before = parameters.load();
        if (before.matchesLastKnownGood() || postmaster.isRunning() || !configuration.hasWritten()) {
            throw failure;
        }
        parameters.revertToLastKnownGood(String.valueOf(failure.getMessage()));
        configuration.rewriteParameters();
        try {
            launch();
            awaitObservation(whileStarting);
        } catch (PostgresException e) {
            // The parameters were not the cause.
            parameters.save(before);
            configuration.rewriteParameters();
            failure.addSuppressed(e);
            throw failure;
        }
    }

    public DeclaredParameters parameters() {
        return parameters;
    }

    /**
     * Waits for the archiver, and performs a fast shutdown.
     *
     * @throws PostgresException if the postmaster cannot be signaled, or a process remains even after it was killed
     * @throws InterruptedException if interrupted during a wait; a shutdown that has begun continues
     */
    public void stop() throws PostgresException, InterruptedException {
        awaitArchiver();
        stop(Postmaster.ShutdownMode.FAST);
    }

    /**
     * Stops the server without waiting for the archiver.
     *
     * @throws PostgresException if the postmaster cannot be signaled, or a process remains even after it was killed
     * @throws InterruptedException if interrupted while waiting for the processes to exit; the shutdown continues
     */
    public void stop(Postmaster.ShutdownMode shutdownMode) throws PostgresException, InterruptedException {
        boolean canQuery = shutdownMode != Postmaster.ShutdownMode.IMMEDIATE && isRunning() && !isStopping();
        postmaster.stop(shutdownMode, canQuery ? physicalSenders() : Optional.empty());
    }

    private Optional<Postmaster.PhysicalSenders> physicalSenders() {
        try {
            return Optional.of(client.physicalSenders(SENDER_QUERY_TIMEOUT));
        } catch (PostgresException e) {
            log.info("Cannot list the WAL senders; continuing the shutdown: {}", e.getMessage());
            return Optional.empty();
        }
    }

    /**
     * Tells the archiver to start no new file, and waits briefly for it to finish the current one.
     *
     * @throws InterruptedException if interrupted during the wait; the server keeps running, and resumes archiving by
     *     itself
     */
    public void awaitArchiver() throws InterruptedException {
        postmaster.pauseArchiver(ARCHIVER_TIMEOUT);
    }

    /** Tells the archiver to start no new file, so that it is idle when the server is stopped shortly afterward. */
    void pauseArchiver() throws InterruptedException {
        postmaster.pauseArchiver(Duration.ZERO);
    }

    /**
     * Completes a shutdown that a canceled command or an external tool has started.
     *
     * @throws PostgresException if the postmaster cannot be signaled, or a process remains even after it was killed
     * @throws InterruptedException if interrupted while waiting for the processes to exit; the shutdown continues
     */
    public void finishStopping() throws PostgresException, InterruptedException {
        if (postmaster.isStopping()) {
            stop(Postmaster.ShutdownMode.FAST);
        }
    }

    /**
     * Kills the server promptly, as in a crash. Its processes may still be exiting when this returns.
     *
     * @throws PostgresException if {@code SIGQUIT} cannot be sent to the postmaster; no process is killed then
     * @throws InterruptedException if interrupted after {@code SIGQUIT} was sent, but before the remaining processes
     *     were killed
     */
    public void kill() throws PostgresException, InterruptedException {
        postmaster.kill();
    }

    /** Throws if the postmaster does not accept new connections, even if existing sessions work. */
    void ping(Duration timeout) throws PostgresException {
        postmasterProbe.ping(timeout);
    }

    /**
     * Like {@link #ping}, but reuses a recent success.
     *
     * @throws PostgresException if the postmaster refuses or closes a new connection, or does not respond within the
     *     timeout
     */
    public void pingCached(Duration timeout) throws PostgresException {
        postmasterProbe.pingCached(timeout);
    }

    /**
     * Queries the server's role, WAL positions, standbys and slots, with the call timeout.
     *
     * @throws PostgresException if the server cannot be queried in time, or a standby's {@code pg_wal} cannot be listed
     */
    public ServerObservation observe() throws PostgresException {
        return observe(timeouts().call());
    }

    /**
     * Like {@link #observe()}, with this timeout for each query.
     *
     * @throws PostgresException if the server cannot be queried in time, or a standby's {@code pg_wal} cannot be listed
     */
    public ServerObservation observe(Duration timeout) throws PostgresException {
        return withWalEnd(client.observe(timeout));
    }

    /**
     * Adds the timeline on which a standby's WAL ends, which the server reports only while it is streaming. Also
     * remembers until the next restart that the end of WAL is known, because the server shows only intermittently that
     * it waits for more WAL.
     */
    ServerObservation withWalEnd(ServerObservation observed) throws PostgresException {
        if (!observed.inRecovery() || observed.flushed().isEmpty()) {
            return observed;
        }
        if (observed.endKnown()) {
            endKnownForStart = observed.startedAt();
        }
        Lsn end = observed.flushed().get();
        long timeline = wal.timelineAt(end, observed.segmentSize()).orElse(observed.timeline());
        return observed.withTimeline(timeline)
                .withEndKnown(endKnownForStart.equals(observed.startedAt()))
                .withReceiver(
                        stalledAt.equals(observed.flushed())
                                ? observed.receiver().map(ServerObservation.Receiver::asStalled)
                                : observed.receiver());
    }

    /** Sets a flush LSN at which the standby receives nothing, so that it is not observed as streaming while it is there. */
    public void setStalledAt(Optional<Lsn> flushed) {
        stalledAt = flushed;
    }

    /**
     * Writes a non-transactional WAL record, which waits for no standby, and returns its end LSN.
     *
     * @throws PostgresException if the server cannot be queried, or is a standby
     */
    public Lsn writeWalMarker() throws PostgresException {
        return queryValue("SELECT pg_logical_emit_message(false, 'holdfast', '')")
                .map(Lsn::parse)
                .orElseThrow(() -> new PostgresException("pg_logical_emit_message returned no LSN"));
    }

    /**
     * Waits until the server accepts queries, and returns its state.
     *
     * @throws PostgresException as soon as the server has exited or is shutting down, or when the start timeout expires
     * @throws InterruptedException if interrupted during the wait, which does not affect the server
     */
    public ServerObservation awaitObservation() throws PostgresException, InterruptedException {
        return awaitObservation(() -> {});
    }

    /**
     * Like {@link #awaitObservation()}, and runs the task after each query that fails.
     *
     * @throws PostgresException as soon as the server has exited or is shutting down or the task fails, or when the
     *     start timeout expires
     * @throws InterruptedException if interrupted during the wait, which does not affect the server
     */
    public ServerObservation awaitObservation(StartupTask whileStarting)
            throws PostgresException, InterruptedException {
        List<PostgresException> failures = new ArrayList<>();
        return poller.find(timeouts().start(), () -> {
                    if (!postmaster.isRunning()) {
                        throw new PostgresException("PostgreSQL exited during startup. Last lines of "
                                + settings.logFile() + ": " + new ServerLog(settings.logFile()).tail(LOG_LINES));
                    }
                    if (postmaster.isStopping()) {
                        throw new PostgresException("PostgreSQL is shutting down");
                    }
                    try {
                        return Optional.of(observe());
                    } catch (PostgresException e) {
                        failures.clear(); // Only the last failure is reported.
                        failures.add(e);
                        whileStarting.run();
                        return Optional.empty();
                    }
                })
                .orElseThrow(() -> new PostgresException(
                        "Timed out waiting for PostgreSQL to accept queries", failures.getLast()));
    }

    /**
     * Creates a standby's slot unless it exists, or recreates it if its WAL is lost. Tolerates concurrent calls.
     *
     * @throws PostgresException if the target cannot be queried or refuses the slot, as when
     *     {@code max_replication_slots} is reached
     */
    public void createSlot(PostgresClient target, String slot) throws PostgresException {
        target.withConnection(timeouts().call(), connection -> {
            PostgresClient.queryValue(
                    connection,
                    "SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots"
                            + " WHERE slot_name = ? AND NOT active AND wal_status = 'lost'",
                    slot);
            try {
                return PostgresClient.queryValue(
                        connection,
                        "SELECT pg_create_physical_replication_slot(?::name, true)"
                                + " WHERE NOT EXISTS (SELECT FROM pg_replication_slots WHERE slot_name = ?)",
                        slot,
                        slot);
            } catch (SQLException e) {
                if (DUPLICATE_OBJECT.equals(e.getSQLState())) {
                    return Optional.empty(); // The standby created it first.
                }
                throw e;
            }
        });
    }

    /**
     * Ensures that the server starts as a standby, regardless of who starts it.
     *
     * @throws PostgresException if there is a data directory, and its {@code standby.signal} cannot be written
     */
    public void markAsStandby() throws PostgresException {
        if (data.mayExist()) {
            data.createStandbySignal();
        }
    }

    /**
     * Rejects the data of a primary, which must not be started as a standby because it may have diverged.
     *
     * @throws PostgresException if there is no data directory, it holds the data of a primary, or its role cannot be
     *     determined
     */
    public void requireStandby() throws PostgresException {
        if (!data.exists()) {
            throw new PostgresException("The data directory does not exist yet");
        }
        if (hasPrimaryData()) {
            throw new PostgresException("The server is not a standby");
        }
    }

    /**
     * Returns whether the server runs as a primary or, if it is stopping or stopped, is not known to be a standby.
     *
     * @throws PostgresException if the running server cannot be queried, or the control file cannot be read
     */
    public boolean hasPrimaryData() throws PostgresException {
        boolean canQuery = postmaster.isRunning() && !postmaster.isStopping();
        return canQuery
                ? !observe().inRecovery()
                : !data.hasStandbySignal() || !data.readControlFile().state().wasStandby();
    }

    /**
     * Checks that the data directory is absent or empty, so that a new database replaces nothing.
     *
     * @throws PostgresException if it has any content, or cannot be read
     */
    public void requireNoData() throws PostgresException {
        try {
            if (!FileTree.isAbsentOrEmpty(settings.data())) {
                throw new PostgresException(settings.data() + " is not empty and is not a PostgreSQL data directory");
            }
        } catch (IOException e) {
            throw new PostgresException("Cannot read " + settings.data() + ": " + e.getMessage(), e);
        }
    }

    /**
     * Returns the fencing token of the command that cloned the current data, or empty for original data.
     *
     * @throws PostgresException if the file that holds the token is unreadable or malformed
     */
    public Optional<FencingToken> clonedBy() throws PostgresException {
        return data.mayExist() ? data.clonedBy(settings.node()) : Optional.empty();
    }
}
