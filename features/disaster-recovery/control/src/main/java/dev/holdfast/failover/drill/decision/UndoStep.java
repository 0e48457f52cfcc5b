package dev.holdfast.failover.drill.decision;

import dev.holdfast.api.RoutingControlView;
import dev.holdfast.failover.drplan.decision.CallResult;
import dev.holdfast.failover.drplan.decision.PlanAction;
import dev.holdfast.failover.drplan.decision.PlanCall;
import dev.holdfast.failover.drplan.decision.RoutingControlState;
import dev.holdfast.failover.drplan.decision.RoutingStep;
import dev.holdfast.failover.drplan.decision.RunSnapshot;
import dev.holdfast.failover.drplan.decision.RunStep;
import dev.holdfast.failover.drplan.decision.ScaleStep;
import dev.holdfast.failover.drplan.model.DrStep;
import dev.holdfast.platform.operation.StepResult;
import dev.holdfast.platform.store.operation.OperationStep;
import dev.holdfast.platform.store.operation.StepState;
import java.time.Duration;
import java.util.Optional;

/** Undoes a routing control, evacuation or scale step of a live drill, unless someone has changed the result since. */
final class UndoStep extends RunStep {

    private final OperationStep undone;
    private final DrStep declared;

    UndoStep(RunSnapshot snapshot, OperationStep step) {
        super(snapshot, step);
        String id = step.id().substring(DrillPlanner.UNDO_PREFIX.length());
        this.undone = snapshot.graph().step(id).orElseThrow();
        this.declared = snapshot.run().step(id);
    }

    /** A failback takes as many stages as its evacuation. The retry then skips them. */
    @Override
    public Duration timeout() {
        return declared.evacuation().isPresent() ? declared.effectiveTimeout() : Duration.ofMinutes(2);
    }

    @Override
    public int maxAttempts() {
        return 5;
    }

    @Override
    public Duration retryDelay() {
        return Duration.ofSeconds(5);
    }

    @Override
    public boolean isNeededWhenStopping() {
        return true;
    }

    @Override
    public String runningDetail() {
        return "Undoing step " + declared.id() + ".";
    }

    @Override
    public Optional<String> skipReason() {
        boolean untouched = undone.attempts() == 0
                || (declared.scale().isPresent()
                        && ScaleStep.previousNodes(undone).isEmpty());
        return untouched ? Optional.of("Step " + declared.id() + " changed nothing.") : Optional.empty();
    }

    private RoutingControlView control() {
        return RoutingControlState.read(snapshot.view(), declared.control().orElseThrow());
    }

    @Override
    public Optional<StepResult> evaluate() {
        if (declared.scale().isPresent()) {
            return result(DrillAction.RestoreScale.class).flatMap(CallResult::toStepResult);
        }
        RoutingControlView control = control();
        if (declared.evacuation().isPresent()) {
            return result(DrillAction.EndEvacuation.class)
                    .flatMap(CallResult::toStepResult)
                    .map(ended -> ended.state() == StepState.SUCCEEDED ? describe(control) : ended);
        }
        boolean ours = control.reason().equals(Optional.of(snapshot.reason()))
                && RoutingControlState.of(control)
                        .equals(RoutingControlState.of(declared.routingControl().orElseThrow()));
        return ours && !isRestored(control) ? failure(PlanAction.SetControl.class) : Optional.of(describe(control));
    }

    private boolean isRestored(RoutingControlView control) {
        return RoutingControlState.of(control).equals(RoutingStep.previousSetting(undone));
    }

    private StepResult describe(RoutingControlView control) {
        String state = "Routing control " + control.id() + " is " + RoutingControlState.of(control);
        return isRestored(control)
                ? new StepResult(StepState.SUCCEEDED, state + ", as before step " + declared.id() + ".")
                : new StepResult(
                        StepState.SUCCEEDED,
                        state + "; it was last changed by "
                                + control.changedBy().orElse("someone else") + " and is left as it is.");
    }

    @Override
    public Optional<PlanCall> action() {
        if (declared.scale().isPresent()) {
            return call(new DrillAction.RestoreScale(
                    declared.scale().get(), ScaleStep.previousNodes(undone).orElseThrow()));
        }
        RoutingControlView control = control();
        return declared.evacuation().isPresent()
                ? call(new DrillAction.EndEvacuation(control, snapshot.graph().isStopping() || step.attempts() > 1))
                : call(new PlanAction.SetControl(control.id(), RoutingStep.previousSetting(undone), control.version()));
    }
}
