package dev.holdfast.agent.postgres.replication;

import dev.holdfast.agent.postgres.ActionResult;
import dev.holdfast.agent.postgres.InternalRole;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.config.ManagedSettings;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.process.PostgresClient;
import dev.holdfast.agent.postgres.process.ServerObservation;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.WalPosition;
import dev.holdfast.model.replication.SyncQuorum;
import java.util.Optional;
import java.util.Set;

/** Promotes the server, runs it as a primary, and blocks or unblocks its clients. */
public final class Promoter {

    private final LocalServer local;
    private final SyncQuorumApplier quorumApplier;
    private final Runnable onPromotion;

    /** Calls {@code onPromotion} as soon as the server has become a primary. */
    public Promoter(LocalServer local, SyncQuorumApplier quorumApplier, Runnable onPromotion) {
        this.local = local;
        this.quorumApplier = quorumApplier;
        this.onPromotion = onPromotion;
    }

    /**
     * Starts a newly initialized or restored server. The quorum applies from its first commit.
     *
     * @throws PostgresException if the primary's settings cannot be written, or the server does not start
     * @throws InterruptedException if interrupted during the start; a server that was started keeps running
     */
    public void startNewPrimary(SyncQuorum quorum) throws PostgresException, InterruptedException {
        local.dataDirectory().removeStandbySignal();
        local.configuration()
                .configure(
                        local.configuration().primarySettings(Optional.of(ManagedSettings.formatAny(quorum))), false);
        local.start();
        quorumApplier.recordInitialQuorum(quorum, local.observe());
        quorumApplier.createSlotsLater(quorum);
    }

    /**
     * Prepares a standby for promotion. It keeps streaming, so the slow steps precede the write outage.
     *
     * @throws PostgresException if the server cannot be queried or is a primary, or the settings do not take effect
     * @throws InterruptedException if interrupted while waiting for the reload, which has been requested by then
     */
    public ActionResult prepare(SyncQuorum quorum, Endpoint upstream) throws PostgresException, InterruptedException {
        if (!local.observe().inRecovery()) {
            throw new PostgresException("The server is already a primary");
        }
        local.configuration()
                .apply(
                        local.configuration()
                                .standbySettings(Optional.of(upstream))
                                .withQuorum(quorum),
                        false);
        return ActionResult.of("ready for promotion");
    }

    public static boolean isPrepared(SyncQuorum quorum, ServerObservation observed) {
        return observed.inRecovery() && observed.synchronousStandbyNames().equals(ManagedSettings.formatAny(quorum));
    }

    /**
     * Promotes a detached or prepared standby. The quorum applies from its first commit.
     *
     * @throws PostgresException if the standby is neither detached nor prepared, a query or a change of settings fails,
     *     or the promote timeout expires. A requested promotion may still complete; see {@link #cancelPromotion}
     * @throws InterruptedException if interrupted during a wait; a requested promotion may still complete
     */
    public ActionResult promote(SyncQuorum quorum) throws PostgresException, InterruptedException {
        ServerObservation before = local.observe();
        if (before.inRecovery()) {
            ManagedSettings settings =
                    local.configuration().primarySettings(Optional.of(ManagedSettings.formatAny(quorum)));
            if (!isPrepared(quorum, before)) {
                if (!before.primaryConninfo().isEmpty() || before.receiver().isPresent()) {
                    throw new PostgresException("Cannot promote a standby that is neither detached nor prepared");
                }
                local.configuration().apply(settings, false);
            }
            quorumApplier.invalidate();
            local.queryValue("SELECT pg_promote(false)");
            // No reload is needed: the quorum is already in effect, and the other settings matter only for a standby.
            local.configuration().configure(settings, false);
            ServerObservation started = ReplayWait.find(
                            local,
                            local.timeouts().promote(),
                            () -> Optional.of(local.observe()).filter(observed -> !observed.inRecovery()))
                    .orElseThrow(() -> new PostgresException(
                            "The promotion did not complete within holdfast.agent.postgres.promote-timeout"));
            onPromotion.run();
            quorumApplier.recordInitialQuorum(quorum, started);
            quorumApplier.createSlotsLater(quorum);
        } else if (quorumApplier.effectiveQuorum(before).isEmpty()) {
            // An earlier promotion completed unobserved.
            quorumApplier.apply(quorum);
            quorumApplier.createSlots(quorum);
        }
        return ActionResult.of("promoted");
    }

    /**
     * Cancels a pending promotion by stopping the server, because the request does not survive a restart.
     *
     * @throws PostgresException if the running server does not accept queries in time, or cannot be stopped. The
     *     promotion may still complete then
     * @throws InterruptedException if interrupted before the server has stopped; the promotion may still complete
     */
    public void cancelPromotion() throws PostgresException, InterruptedException {
        local.finishStopping();
        if (local.isRunning() && local.awaitObservation().inRecovery()) {
            local.stop();
        }
    }

    /**
     * Starts a primary again. Clients are accepted only when the quorum has flushed all of its WAL, because after a
     * crash it can show commits that no standby has.
     *
     * @param quorum empty keeps the user's setting, and accepts clients immediately
     * @param minimumPosition that the WAL of a stopped server must reach
     * @throws PostgresException if the WAL of the stopped server ends before {@code minimumPosition}, the server does
     *     not start or is a standby, its settings cannot be applied, or the quorum does not flush its WAL within the
     *     stream timeout. In the last case, it keeps running and clients remain blocked
     * @throws InterruptedException if interrupted during a wait; the server may be running with clients blocked
     */
    public ActionResult resume(Optional<SyncQuorum> quorum, Optional<WalPosition> minimumPosition)
            throws PostgresException, InterruptedException {
        boolean hasQuorum =
                quorum.filter(settings -> !settings.guaranteesNothing()).isPresent();
        Optional<String> names = quorum.map(ManagedSettings::formatAny);
        local.finishStopping();
        if (local.isRunning() && isDetachedStandby(local.awaitObservation())) {
            // The server was marked as a standby while it was down, and was started externally. It has received no WAL
            // since.
            local.stop();
        }
        if (!local.isRunning()) {
            if (minimumPosition.isPresent()) {
                requireWalUpTo(minimumPosition.get());
            }
            local.configuration().configure(local.configuration().primarySettings(names), hasQuorum);
            local.dataDirectory().removeStandbySignal();
            local.start();
            ServerObservation started = local.awaitObservation();
            if (!started.inRecovery()) {
                quorum.ifPresent(settings -> quorumApplier.recordInitialQuorum(settings, started));
            }
        }
        ServerObservation current = local.awaitObservation();
        if (current.inRecovery()) {
            throw new PostgresException("The server is a standby");
        }
        if (!isConfiguredAsPrimary(quorum)) {
            // Do this before any wait: with a standby's settings on disk, the next reload would block all commits.
            local.dataDirectory().removeStandbySignal();
            local.configuration()
                    .configure(
                            local.configuration().primarySettings(names),
                            local.dataDirectory().areClientsBlocked());
        }
        if (hasQuorum) {
            Lsn walEnd = current.written().orElseThrow();
            SyncQuorum standbys = quorum.orElseThrow();
            if (!local.poller()
                    .pollUntil(local.timeouts().stream(), () -> local.observe().isFlushedByQuorum(standbys, walEnd))) {
                throw new PostgresException("Clients remain blocked: fewer than " + standbys.required()
                        + " synchronous standbys have flushed WAL up to " + walEnd);
            }
        }
        local.configuration().apply(local.configuration().primarySettings(names), false);
        return ActionResult.of("running as the primary");
    }

    private void requireWalUpTo(WalPosition position) throws PostgresException {
        if (!local.walDirectory()
                .reaches(local.dataDirectory().readControlFile().checkpoint(), position)) {
            String problem = "The data directory was rolled back: its WAL ends before LSN " + position
                    + ", which a standby has flushed. The server is not started as the primary";
            // The quorum counts on the former primary to hold every acknowledged write.
            local.driftLog().record(problem, true);
            throw new PostgresException(problem);
        }
    }

    private static boolean isDetachedStandby(ServerObservation observed) {
        return observed.inRecovery()
                && observed.receiver().isEmpty()
                && observed.primaryConninfo().isEmpty();
    }

    /**
     * Returns whether the files on disk are a primary's. A canceled shutdown may have left those of a standby.
     *
     * @throws PostgresException if the managed settings cannot be computed, or their file cannot be read
     */
    public boolean isConfiguredAsPrimary(Optional<SyncQuorum> quorum) throws PostgresException {
        return !local.dataDirectory().hasStandbySignal()
                && local.dataDirectory()
                        .hasSettings(local.configuration().primarySettings(quorum.map(ManagedSettings::formatAny)));
    }

    /**
     * Applies the quorum, and returns when no commit can be acknowledged by fewer standbys.
     *
     * @throws PostgresException if the server is a standby or cannot be queried, a slot cannot be created, or the new
     *     setting is not observed to take effect. An intermediate setting may remain, and block commits, until a call
     *     succeeds
     * @throws InterruptedException if interrupted during the change, which can also leave an intermediate setting
     */
    public ActionResult applyQuorum(SyncQuorum quorum) throws PostgresException, InterruptedException {
        if (local.observe().inRecovery()) {
            throw new PostgresException("The server is a standby");
        }
        quorumApplier.createSlots(quorum);
        quorumApplier.apply(quorum);
        return ActionResult.of("synchronous_standby_names is '" + ManagedSettings.formatAny(quorum) + "'");
    }

    /**
     * Rejects new clients and terminates sessions. Commits that wait for a standby are never acknowledged.
     *
     * @throws PostgresException if the settings cannot be applied or the server cannot be queried. Sessions may remain
     *     then
     * @throws InterruptedException if interrupted while waiting for the reload, before any session is terminated
     */
    public void blockClients(Optional<SyncQuorum> quorum) throws PostgresException, InterruptedException {
        local.configuration()
                .apply(local.configuration().primarySettings(quorum.map(ManagedSettings::formatAny)), true);
        local.queryValue(
                """
                SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity
                WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()
                    AND NOT (usename IN (?, ?) AND application_name = ?)""",
                local.settings().credentials().username(),
                InternalRole.AGENT.roleName(),
                PostgresClient.APPLICATION_NAME);
    }

    /**
     * Accepts new clients again after {@link #blockClients}.
     *
     * @throws PostgresException if the settings cannot be written, or do not take effect
     * @throws InterruptedException if interrupted while waiting for the reload, which has been requested by then
     */
    public void unblockClients(Optional<SyncQuorum> quorum) throws PostgresException, InterruptedException {
        local.configuration()
                .apply(local.configuration().primarySettings(quorum.map(ManagedSettings::formatAny)), false);
    }

    /**
     * Drops the slots. A standby that is disconnected by this reconnects, and finds that its slot is gone.
     *
     * @throws PostgresException if the server is a standby or cannot be queried, or a slot is still in use after the
     *     call timeout. Other slots may have been dropped
     * @throws InterruptedException if interrupted while waiting for a slot to be released; other slots may have been
     *     dropped
     */
    public void dropSlots(Set<String> names) throws PostgresException, InterruptedException {
        if (local.observe().inRecovery()) {
            throw new PostgresException("The server is a standby");
        }
        for (String name : names) {
            boolean dropped = local.poller().pollUntil(local.timeouts().call(), () -> dropSlot(name));
            if (!dropped) {
                throw new PostgresException("Cannot drop replication slot " + name + ", because it is still in use");
            }
        }
    }

    private boolean dropSlot(String name) throws PostgresException {
        return local.withConnection(connection -> {
            PostgresClient.queryValue(
                    connection,
                    "SELECT pg_terminate_backend(active_pid) FROM pg_replication_slots"
                            + " WHERE slot_name = ? AND slot_type = 'physical' AND active",
                    name);
            PostgresClient.queryValue(
                    connection,
                    "SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots"
                            + " WHERE slot_name = ? AND slot_type = 'physical' AND NOT active",
                    name);
            return PostgresClient.queryValue(connection, "SELECT 1 FROM pg_replication_slots WHERE slot_name = ?", name)
                    .isEmpty();
        });
    }
}
