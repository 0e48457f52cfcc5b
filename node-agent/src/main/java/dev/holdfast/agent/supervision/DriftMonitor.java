package dev.holdfast.agent.supervision;

import dev.holdfast.agent.order.AgentRecord;
import dev.holdfast.agent.order.Assignment;
import dev.holdfast.agent.order.OrderDesk;
import dev.holdfast.agent.postgres.PostgresEngine;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.model.replication.Synchronous;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the assumptions of the failover protocol on a running server, with or without a control plane. Not thread-safe. */
public final class DriftMonitor {

    private static final Logger log = LoggerFactory.getLogger(DriftMonitor.class);

    private final PostgresEngine engine;
    private final OrderDesk desk;
    private final Guard guard;

    public DriftMonitor(PostgresEngine engine, OrderDesk desk, Guard guard) {
        this.engine = engine;
        this.desk = desk;
        this.guard = guard;
    }

    /** Runs one check. A check that fails is repeated by the next call. */
    public void check() {
        AgentRecord record = desk.record();
        if (record.assignment().isEmpty()
                || record.fenced().isPresent()
                || guard.status().seen().isEmpty()) {
            return;
        }
        try {
            if (engine.hasSettingOverrides()) {
                desk.whenIdle("remove overrides of managed settings", _ -> engine.removeSettingOverrides());
            }

            engine.auditServer();
            if (record.servesAsPrimary()) {
                engine.auditDurability(
                        record.assignment().flatMap(Assignment::synchronous).orElse(Synchronous.NONE));
            }

        } catch (PostgresException e) {
            log.warn("Drift check failed: {}", e.getMessage());
        }
    }
}
