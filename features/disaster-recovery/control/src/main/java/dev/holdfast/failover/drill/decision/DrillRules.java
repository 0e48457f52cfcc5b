package dev.holdfast.failover.drill.decision;

import dev.holdfast.failover.drplan.decision.CallResult;
import dev.holdfast.failover.drplan.decision.PlanCall;
import dev.holdfast.failover.drplan.decision.PlanRules;
import dev.holdfast.failover.drplan.decision.Restores;
import dev.holdfast.failover.drplan.decision.RunSnapshot;
import dev.holdfast.failover.drplan.decision.RunStep;
import dev.holdfast.failover.drplan.model.DrillMode;
import dev.holdfast.platform.operation.OperationRules;
import dev.holdfast.platform.operation.StepHandler;
import dev.holdfast.platform.operation.StepResult;
import dev.holdfast.platform.store.operation.OperationStep;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The rules of the steps of a drill.
 *
 * @param observedSince since when this replica has run the guard of a live drill
 */
public record DrillRules(RunSnapshot snapshot, Restores restores, ErrorWindow errors, Instant observedSince)
        implements OperationRules<PlanCall> {

    private static final Duration CHECK_TIMEOUT = Duration.ofMinutes(5);

    @Override
    public StepHandler<PlanCall> handler(OperationStep step) {
        if (step.id().equals(DrillPlanner.PREFLIGHT)) {
            return new PreflightStep(snapshot, step);
        }
        if (step.id().equals(DrillPlanner.GUARD)) {
            return new GuardStep(snapshot, step, errors, observedSince);
        }
        if (step.id().startsWith(DrillPlanner.UNDO_PREFIX)) {
            return new UndoStep(snapshot, step);
        }
        if (DrillPlanner.restoresIntoScratch(snapshot.run(), step.id())) {
            return new ScratchRestoreStep(snapshot, step, restores);
        }
        return snapshot.run().drill().orElseThrow() == DrillMode.LIVE
                ? new PlanRules(snapshot, restores).handler(step)
                : new CheckStep(snapshot, step);
    }

    private static final class CheckStep extends RunStep {

        CheckStep(RunSnapshot snapshot, OperationStep step) {
            super(snapshot, step);
        }

        @Override
        public Duration timeout() {
            return CHECK_TIMEOUT;
        }

        @Override
        public Optional<StepResult> evaluate() {
            return result(DrillAction.Check.class).flatMap(CallResult::toStepResult);
        }

        @Override
        public Optional<PlanCall> action() {
            return call(new DrillAction.Check(snapshot.run().step(step.id())));
        }
    }

    private static final class PreflightStep extends RunStep {

        PreflightStep(RunSnapshot snapshot, OperationStep step) {
            super(snapshot, step);
        }

        @Override
        public Duration timeout() {
            return CHECK_TIMEOUT;
        }

        /** Looks for incidents again in the transaction that starts the first steps. */
        @Override
        public Optional<StepResult> evaluate() {
            List<String> incidents =
                    DrillPlanner.incidents(snapshot.view(), snapshot.run().declaration());
            return incidents.isEmpty()
                    ? result(DrillAction.Preflight.class)
                            .flatMap(CallResult::toStepResult)
                            .or(() -> skipIfStopping("Stopped before the drill changed anything."))
                    : failed(DrillPlanner.describe(incidents));
        }

        @Override
        public Optional<PlanCall> action() {
            return call(new DrillAction.Preflight());
        }
    }
}
