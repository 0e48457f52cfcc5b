package dev.holdfast.agent.supervision;

import dev.holdfast.agent.command.AgentRecord;
import dev.holdfast.agent.command.CommandExecutor;
import dev.holdfast.agent.command.RoleAssignment;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.config.ManagedSettings;
import dev.holdfast.agent.postgres.engine.PostgresEngine;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.process.ServerObservation;
import dev.holdfast.agent.postgres.replication.SlotAudit;
import dev.holdfast.agent.postgres.replication.StandbySlots;
import dev.holdfast.model.replication.SyncQuorum;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Audits the server's replication slots, and keeps their consumers behind asynchronous standbys. Not thread-safe. */
@Component
public final class SlotMonitor {

    private final LocalServer local;
    private final CommandExecutor executor;
    private final PostgresSupervisor supervisor;
    private final SlotAudit audit;
    private final StandbySlots standbySlots;

    public SlotMonitor(PostgresEngine engine, CommandExecutor executor, PostgresSupervisor supervisor) {
        this.local = engine.localServer();
        this.executor = executor;
        this.supervisor = supervisor;
        this.audit = new SlotAudit(local);
        this.standbySlots = new StandbySlots(local);
    }

    /** Runs one check on the supervisor's last observation. While the server does not respond, the findings stand. */
    public void check() {
        AgentRecord record = executor.record();
        if (record.assignment().isEmpty() || !local.isRunning()) {
            audit.reset();
            return;
        }
        Optional<ServerObservation> observed = supervisor.status().observation();
        if (observed.isPresent() && record.fenced().isEmpty()) {
            local.problems().run("check the replication slots", () -> {
                audit.run(observed.get(), record.upstreamAddress());
                if (hasOutdatedStandbySlots(record)) {
                    executor.runIfIdle("update " + ManagedSettings.STANDBY_SLOTS, this::updateStandbySlots);
                }
            });
            local.problems().run("release the xmin of unused slots", () -> standbySlots.releaseXmin(observed.get()));
            record.assignment()
                    .flatMap(RoleAssignment::upstream)
                    .ifPresent(upstream -> standbySlots.copyIfDue(observed.get(), upstream.node(), upstream.address()));
        }
    }

    /** With synchronous standbys, the parameter changes together with the quorum. */
    private boolean hasOutdatedStandbySlots(AgentRecord record) throws PostgresException {
        boolean isAsyncPrimary = record.servesAsPrimary()
                && record.fenced().isEmpty()
                && record.syncQuorum().filter(SyncQuorum::guaranteesNothing).isPresent()
                && !local.dataDirectory().hasStandbySignal();
        if (!isAsyncPrimary) {
            return false;
        }
        ManagedSettings settings = asyncSettings();
        return ManagedSettings.synchronizesSlots(settings.parameters())
                && !local.dataDirectory().hasSettings(settings);
    }

    private void updateStandbySlots(AgentRecord record) throws PostgresException, InterruptedException {
        // A quorum whose change was interrupted is not recorded yet, and must not be removed.
        if (hasOutdatedStandbySlots(record)
                && local.observe().synchronousStandbyNames().isEmpty()) {
            local.configuration().apply(asyncSettings(), local.dataDirectory().areClientsBlocked());
        }
    }

    private ManagedSettings asyncSettings() throws PostgresException {
        return local.configuration().primarySettings(Optional.of(ManagedSettings.formatAny(SyncQuorum.NONE)));
    }
}
