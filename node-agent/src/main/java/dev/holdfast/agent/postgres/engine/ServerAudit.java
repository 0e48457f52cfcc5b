package dev.holdfast.agent.postgres.engine;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.config.SettingOverrides;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.replication.DurabilityAudit;
import dev.holdfast.agent.postgres.replication.FailoverPrerequisites;
import dev.holdfast.agent.postgres.replication.RejoinGate;
import dev.holdfast.model.postgres.Drift;
import dev.holdfast.model.replication.SyncQuorum;
import java.util.List;

/** Finds settings and states of the running server that endanger durability or a failover. */
public final class ServerAudit {

    private final LocalServer local;
    private final RejoinGate gate;
    private final DurabilityAudit audit;
    private final FailoverPrerequisites prerequisites;

    ServerAudit(LocalServer local, RejoinGate gate) {
        this.local = local;
        this.gate = gate;
        this.audit = new DurabilityAudit(local);
        this.prerequisites = new FailoverPrerequisites(local);
    }

    /** Returns the most recent drift, oldest first. */
    public List<Drift> recentDrifts() {
        return local.driftLog().recentDrifts();
    }

    /**
     * Returns whether {@code postgresql.auto.conf} overrides a setting that failover depends on.
     *
     * @throws PostgresException if {@code postgresql.auto.conf} or the file with the managed settings exists but cannot
     *     be read
     */
    public boolean hasSettingOverrides() throws PostgresException {
        return !new SettingOverrides(local.dataDirectory()).find().isEmpty();
    }

    /**
     * Removes those overrides and reloads the running server.
     *
     * @throws PostgresException if {@code postgresql.auto.conf} cannot be read or replaced, or the server cannot be
     *     told to reload. In the last case, it keeps the overriding values until its next reload
     */
    public void removeSettingOverrides() throws PostgresException {
        local.configuration().removeOverrides(local.dataDirectory());
        local.queryValue("SELECT pg_reload_conf()");
    }

    /** Discards what {@link #auditServer} found, because the server has stopped. For the same thread. */
    public void resetAudit() {
        prerequisites.reset();
        local.activity().reset();
    }

    /**
     * Runs the checks that apply in both roles. For the same thread as {@link #auditDurability}.
     *
     * @throws PostgresException if the server cannot be queried. Findings are reported as drift or problems instead
     */
    public void auditServer() throws PostgresException {
        prerequisites.check();
        audit.checkFsync();
        audit.checkSubscriptions();
    }

    /**
     * Returns whether the running server is a standby that needs a restart; see {@link RejoinGate#auditTwoPhaseState}.
     *
     * @throws PostgresException if the server or its two-phase state files cannot be examined
     */
    public boolean auditTwoPhaseState() throws PostgresException {
        return gate.auditTwoPhaseState();
    }

    /** Returns the names of the enabled subscriptions, as of the last {@link #auditServer}. */
    public List<String> subscriptions() {
        return audit.subscriptions();
    }

    /**
     * Checks a primary for weakened commit settings and foreign WAL receivers. Call it from one thread; it may run
     * concurrently with any action.
     *
     * @throws PostgresException if the server cannot be queried. Findings are reported as drift instead
     */
    public void auditDurability(SyncQuorum quorum) throws PostgresException {
        audit.run(quorum);
    }
}
