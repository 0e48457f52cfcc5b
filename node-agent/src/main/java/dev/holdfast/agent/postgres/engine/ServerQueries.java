package dev.holdfast.agent.postgres.engine;

import dev.holdfast.agent.postgres.ControlFile;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.clone.DataDirectorySwap;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.process.ServerMonitor;
import dev.holdfast.agent.postgres.process.ServerObservation;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.WalPosition;
import java.time.Duration;
import java.util.Optional;

/** Answers questions about the server and its data. Changes nothing, and is safe at any time. */
public final class ServerQueries {

    /** The timeout for state queries, which the caller repeats soon. */
    private static final Duration QUICK_TIMEOUT = Duration.ofSeconds(1);

    private final LocalServer local;
    private final DataDirectorySwap swap;

    ServerQueries(LocalServer local, DataDirectorySwap swap) {
        this.local = local;
        this.swap = swap;
    }

    /**
     * Returns whether no server process is running, and the next start is as a standby without an upstream.
     *
     * @throws PostgresException if the managed settings cannot be computed, or their file cannot be read
     */
    public boolean isFenced() throws PostgresException {
        return !local.hasProcesses()
                && (!local.dataDirectory().mayExist()
                        || (local.dataDirectory().hasStandbySignal()
                                && local.dataDirectory()
                                        .hasSettings(local.configuration().standbySettings(Optional.empty()))));
    }

    /**
     * Returns whether the server is a standby without an upstream. The observation is empty if it does not respond.
     *
     * @throws PostgresException if there is no observation, and the managed settings cannot be computed or read
     */
    public boolean lacksUpstream(Optional<ServerObservation> observed) throws PostgresException {
        return observed.isPresent()
                ? observed.get().inRecovery()
                        && observed.get().primaryConninfo().isEmpty()
                : isMarkedAsStandby()
                        && local.dataDirectory()
                                .hasSettings(local.configuration().standbySettings(Optional.empty()));
    }

    /**
     * Returns whether {@code pg_hba.conf} rejects all connections except those of the agents.
     *
     * @throws PostgresException if there is a data directory, and the file is missing or unreadable
     */
    public boolean areClientsBlocked() throws PostgresException {
        return hasData() && local.dataDirectory().areClientsBlocked();
    }

    /** Returns whether the postmaster runs and has not yet completed a shutdown, so that it is worth querying. */
    public boolean isUp() {
        return !local.isExiting() && local.isRunning();
    }

    public boolean hasData() {
        return local.dataDirectory().exists();
    }

    /** If {@link #hasData} is false, returns why the node may have a database nevertheless. */
    public Optional<String> doubtAboutAbsence() {
        return swap.doubtAboutAbsence();
    }

    /** Returns whether the data directory contains {@code standby.signal}. */
    public boolean isMarkedAsStandby() {
        return local.dataDirectory().hasStandbySignal();
    }

    /**
     * Returns whether the server is running as a primary, or was one when it last ran.
     *
     * @throws PostgresException if the running server cannot be queried, or the control file cannot be read
     */
    public boolean hasPrimaryData() throws PostgresException {
        return hasData() && local.hasPrimaryData();
    }

    /**
     * Returns the system identifier, even if the server is stopped. Empty if there is no data directory.
     *
     * @throws PostgresException if there is a data directory, and its control file is missing, unreadable or invalid
     */
    public Optional<String> systemIdentifier() throws PostgresException {
        return hasData() ? Optional.of(local.dataDirectory().readControlFile().systemIdentifier()) : Optional.empty();
    }

    /**
     * Like {@link LocalServer#observe()}, with a timeout of one second.
     *
     * @throws PostgresException if the server does not accept new connections, even if existing sessions work, or
     *     cannot be observed in time
     */
    public ServerObservation observeQuickly() throws PostgresException {
        ping();
        return local.observe(QUICK_TIMEOUT);
    }

    /**
     * Checks that the server accepts new connections, unless it did within the last second.
     *
     * @throws PostgresException if it does not
     */
    public void ping() throws PostgresException {
        local.pingCached(QUICK_TIMEOUT);
    }

    /**
     * Returns whether the server can no longer serve, write or send WAL, and cannot be started externally as a primary.
     * Its processes may still be exiting.
     */
    public boolean hasStoppedAsStandby() {
        return (local.isExiting() || !local.hasProcesses())
                && (isMarkedAsStandby() || !local.dataDirectory().mayExist());
    }

    /**
     * Returns the end of the shutdown checkpoint of a cleanly stopped primary, or empty for any other server.
     *
     * @throws PostgresException if the control file or the segment with the checkpoint cannot be read
     */
    public Optional<WalPosition> cleanShutdownPosition() throws PostgresException {
        if (isUp() || !hasData()) {
            return Optional.empty();
        }
        ControlFile control = local.dataDirectory().readControlFile();
        if (control.state() != ControlFile.State.SHUT_DOWN) {
            return Optional.empty();
        }
        return local.walDirectory()
                .endOfRecord(control.timeline(), control.checkpoint())
                .map(end -> new WalPosition(Math.toIntExact(control.timeline()), end));
    }

    /**
     * Returns where the timeline started: zero for the first timeline, and empty if it is unknown.
     *
     * @throws PostgresException if the history file is unreadable or malformed
     */
    public Optional<Lsn> forkLsn(long timeline) throws PostgresException {
        return local.walDirectory().forkLsn(timeline);
    }

    /**
     * Returns this node's {@code sync_state} on the upstream, such as {@code sync}, {@code quorum} or {@code async}.
     * Empty if it is not connected.
     *
     * @throws PostgresException if the upstream cannot be queried within the call timeout
     */
    public Optional<String> synchronousStateAt(Endpoint upstream) throws PostgresException {
        return local.clientFor(upstream)
                .queryValue(
                        local.settings().timeouts().call(),
                        "SELECT sync_state FROM pg_stat_replication WHERE application_name = ?",
                        local.settings().node().value());
    }

    /** Returns a monitor for frequent observations. The caller must close it. */
    public ServerMonitor newMonitor() {
        return new ServerMonitor(local, local.settings().timeouts().call());
    }
}
