package dev.holdfast.agent.supervision;

import dev.holdfast.agent.command.AgentRecord;
import dev.holdfast.agent.command.CommandExecutor;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.engine.PostgresEngine;
import dev.holdfast.model.replication.SyncQuorum;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the assumptions of the failover protocol on a running server, with or without a control plane. Not thread-safe. */
public final class DriftMonitor {

    private static final Logger log = LoggerFactory.getLogger(DriftMonitor.class);

    private final PostgresEngine engine;
    private final CommandExecutor executor;
    private final PostgresSupervisor supervisor;

    public DriftMonitor(PostgresEngine engine, CommandExecutor executor, PostgresSupervisor supervisor) {
        this.engine = engine;
        this.executor = executor;
        this.supervisor = supervisor;
    }

    /** Runs one check. A check that fails is repeated by the next call. */
    public void check() {
        AgentRecord record = executor.record();
        if (record.assignment().isEmpty()
                || record.fenced().isPresent()
                || supervisor.status().observation().isEmpty()) {
            return;
        }
        try {
            if (engine.hasSettingOverrides()) {
                executor.runIfIdle("remove overrides of managed settings", _ -> engine.removeSettingOverrides());
            }

            engine.auditServer();
            if (record.servesAsPrimary()) {
                engine.auditDurability(record.syncQuorum().orElse(SyncQuorum.NONE));
            }

        } catch (PostgresException e) {
            log.warn("Drift check failed: {}", e.getMessage());
        }
    }
}
