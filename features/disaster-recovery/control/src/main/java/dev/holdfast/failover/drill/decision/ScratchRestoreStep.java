package dev.holdfast.failover.drill.decision;

import dev.holdfast.failover.drplan.decision.DeclaredStep;
import dev.holdfast.failover.drplan.decision.Restores;
import dev.holdfast.failover.drplan.decision.RunSnapshot;
import dev.holdfast.failover.drplan.model.DrStep;
import dev.holdfast.model.backup.RepositoryName;
import dev.holdfast.model.recovery.VerificationReport;
import dev.holdfast.platform.operation.OperationDefinition;
import dev.holdfast.platform.operation.StepResult;
import dev.holdfast.platform.store.operation.OperationState;
import dev.holdfast.platform.store.operation.OperationStep;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Runs a restore step in an isolated scratch instance, and stores what the verification has measured. */
final class ScratchRestoreStep extends DeclaredStep {

    static final String RESTORE_DURATION = "restoreDuration";
    static final String DATA_LOSS = "dataLoss";

    private final Restores restores;
    private final DrStep.Restore restore;

    ScratchRestoreStep(RunSnapshot snapshot, OperationStep step, Restores restores) {
        super(snapshot, step);
        this.restores = restores;
        this.restore = declared.restore().orElseThrow();
    }

    @Override
    public String runningDetail() {
        return "Restoring the backups of " + restore.origin() + " into a scratch instance.";
    }

    @Override
    public Optional<Supplier<OperationDefinition>> child() {
        return Optional.of(() -> restores.verify(snapshot.view(), restore.origin(), restore.target()));
    }

    @Override
    public Optional<StepResult> evaluate() {
        return Optional.empty();
    }

    /** After an outage of this controller, the last verification can be a later one, which is no evidence. */
    @Override
    public Map<String, String> checkpoint() {
        return snapshot.view()
                .operation(snapshot.graph().childId(step))
                .filter(child -> child.state() == OperationState.SUCCEEDED)
                .flatMap(child -> restores.lastVerification(
                                snapshot.view(),
                                restore.origin(),
                                restore.target().repository().orElse(RepositoryName.FIRST))
                        .filter(report -> report.problems().isEmpty()
                                && !report.startedAt().isAfter(child.endedAt().orElseThrow())))
                .map(this::measure)
                .orElse(Map.of());
    }

    private Map<String, String> measure(VerificationReport report) {
        Map<String, String> measured = new HashMap<>();
        report.restoreDuration().ifPresent(duration -> measured.put(RESTORE_DURATION, duration.toString()));
        Optional<Instant> recoveredUntil = restore.target().replaysAllWal()
                ? report.archivedUntil()
                : restore.target().time();
        recoveredUntil
                .map(until -> Duration.between(until, report.startedAt()))
                .ifPresent(loss -> measured.put(DATA_LOSS, (loss.isNegative() ? Duration.ZERO : loss).toString()));
        return measured;
    }
}
