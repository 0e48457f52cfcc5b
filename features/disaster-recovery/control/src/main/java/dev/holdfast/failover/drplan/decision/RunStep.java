package dev.holdfast.failover.drplan.decision;

import dev.holdfast.platform.operation.StepHandler;
import dev.holdfast.platform.operation.StepResult;
import dev.holdfast.platform.store.operation.OperationStep;
import dev.holdfast.platform.store.operation.StepState;
import java.util.Optional;

/** The rules that all steps of executions and drills share. */
public abstract class RunStep implements StepHandler<PlanCall> {

    protected final RunSnapshot snapshot;
    protected final OperationStep step;

    protected RunStep(RunSnapshot snapshot, OperationStep step) {
        this.snapshot = snapshot;
        this.step = step;
    }

    /** Returns a value that {@link #checkpoint} has stored in the step. */
    public static Optional<String> stored(OperationStep step, String key) {
        return Optional.ofNullable(step.parameters().get(key)).map(String::valueOf);
    }

    protected final Optional<String> stored(String key) {
        return stored(step, key);
    }

    /** Returns the latest result of this attempt's action of the type. */
    protected final Optional<CallResult> result(Class<? extends StepAction> type) {
        return Optional.ofNullable(snapshot.results().get(new PlanCall.Key(step.id(), step.attempts(), type)));
    }

    protected final Optional<StepResult> failure(Class<? extends StepAction> type) {
        return result(type)
                .filter(result -> result.status() == CallResult.Status.FAILED)
                .flatMap(CallResult::toStepResult);
    }

    /** Returns the status of the step, with the reason why its action of the type is pending, if it is. */
    protected final Optional<String> progressOf(Class<? extends StepAction> type) {
        return result(type)
                .map(result -> result.status() == CallResult.Status.PENDING
                        ? runningDetail() + " " + result.detail()
                        : runningDetail());
    }

    protected final Optional<PlanCall> call(StepAction action) {
        return Optional.of(new PlanCall(step.id(), step.attempts(), action));
    }

    protected static Optional<StepResult> succeeded(String detail) {
        return Optional.of(new StepResult(StepState.SUCCEEDED, detail));
    }

    protected static Optional<StepResult> failed(String detail) {
        return Optional.of(new StepResult(StepState.FAILED, detail));
    }

    /** Ends the step if the operation is stopping. */
    protected final Optional<StepResult> skipIfStopping(String detail) {
        return snapshot.graph().isStopping()
                ? Optional.of(new StepResult(StepState.SKIPPED, detail))
                : Optional.empty();
    }

    @Override
    public StepResult onTimeout() {
        String last = action().map(call -> snapshot.results().get(call.key()))
                .map(CallResult::detail)
                .orElseGet(this::runningDetail);
        return new StepResult(StepState.FAILED, "Timed out after " + Durations.format(timeout()) + ". " + last);
    }
}
