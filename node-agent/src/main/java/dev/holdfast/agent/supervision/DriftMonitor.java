package dev.holdfast.agent.supervision;

import dev.holdfast.agent.command.AgentRecord;
import dev.holdfast.agent.command.CommandExecutor;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.config.ProblemRegistry;
import dev.holdfast.agent.postgres.engine.PostgresEngine;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.model.postgres.Drift;
import dev.holdfast.model.postgres.NodeProblem;
import dev.holdfast.model.replication.SyncQuorum;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.springframework.stereotype.Component;

/** Checks the assumptions of the failover protocol on a running server, with or without a control plane. Not thread-safe. */
@Component
public final class DriftMonitor {

    private static final String SOURCE = "audit";

    private final PostgresEngine engine;
    private final CommandExecutor executor;
    private final PostgresSupervisor supervisor;
    private Optional<Inputs> audited = Optional.empty();

    /** What the results of the checks depend on. */
    private record Inputs(AgentRecord record, OptionalLong quietPeriod) {}

    public DriftMonitor(PostgresEngine engine, CommandExecutor executor, PostgresSupervisor supervisor) {
        this.engine = engine;
        this.executor = executor;
        this.supervisor = supervisor;
        if (engine.localServer().isRunning() && executor.record().assignment().isPresent()) {
            // What the previous agent process had found is lost.
            engine.problems().update(SOURCE, List.of(auditFailed("has not been checked since its agent started")));
        }
    }

    /**
     * Runs each check once, unless the server is quiet and the checks have found nothing. A check that fails is reported
     * as a problem, and repeated by the next call.
     */
    public void check() {
        AgentRecord record = executor.record();
        if (record.assignment().isEmpty()
                || record.fenced().isPresent()
                || !engine.localServer().isReady()) {
            engine.audit().resetAudit();
            engine.problems().clear(SOURCE);
            return;
        }
        List<NodeProblem> failures = new ArrayList<>();
        LocalServer local = engine.localServer();
        audit("the server's activity", () -> local.activity().sample(local), failures);
        Inputs inputs = new Inputs(record, local.activity().quietPeriod());
        if (inputs.quietPeriod().isPresent() && audited.equals(Optional.of(inputs)) && !hasFindings()) {
            return;
        }
        audited = Optional.of(inputs);
        audit("postgresql.auto.conf", this::removeOverrides, failures);
        audit("the prerequisites of failover", engine.audit()::auditServer, failures);
        audit("the prepared transactions", () -> reloadPreparedTransactions(record), failures);
        if (record.servesAsPrimary()) {
            audit(
                    "durability",
                    () -> engine.audit().auditDurability(record.syncQuorum().orElse(SyncQuorum.NONE)),
                    failures);
        }
        engine.problems().update(SOURCE, failures);
    }

    /** A finding is reported only for as long as the checks repeat it. */
    private boolean hasFindings() {
        return !engine.problems().current().isEmpty()
                || engine.audit().recentDrifts().stream().anyMatch(Drift::ongoing);
    }

    private void removeOverrides() throws PostgresException {
        if (engine.audit().hasSettingOverrides()
                && supervisor.status().observation().isPresent()) {
            executor.runIfIdle(
                    "remove overrides of managed settings", _ -> engine.audit().removeSettingOverrides());
        }
    }

    /** A standby that a failover has detached or prepared is not restarted. */
    private void reloadPreparedTransactions(AgentRecord record) throws PostgresException {
        if (engine.audit().auditTwoPhaseState() && record.upstreamAddress().isPresent() && !record.countsAsPrepared()) {
            audited = Optional.empty();
            executor.runIfIdle("restart the standby to load its prepared transactions", current -> {
                if (current.equals(record) && engine.audit().auditTwoPhaseState()) {
                    engine.localServer().stop();
                    engine.resumeStandby(current.upstreamAddress());
                }
            });
        }
    }

    /** A check that fails does not prevent the others. */
    private static void audit(String subject, ProblemRegistry.Task check, List<NodeProblem> failures) {
        try {
            check.run();
        } catch (PostgresException e) {
            failures.add(auditFailed("cannot check " + subject + ": " + e.getMessage()));
        }
    }

    private static NodeProblem auditFailed(String description) {
        return new NodeProblem(NodeProblem.Type.AUDIT_FAILED, description);
    }
}
