package dev.holdfast.failover.drplan.decision;

import dev.holdfast.platform.operation.StepResult;
import dev.holdfast.platform.store.operation.StepState;
import java.util.Optional;

/**
 * The latest result of a {@link PlanCall}.
 *
 * @param detail a sentence for the operator
 * @param value what the action has read, if anything
 */
public record CallResult(Status status, String detail, Optional<String> value) {

    /** Whether the call has a final result. */
    public enum Status {
        SUCCEEDED,
        FAILED,
        /** The work is in progress or its outcome is unknown, so the call is repeated. */
        PENDING
    }

    public static CallResult succeeded(String detail) {
        return new CallResult(Status.SUCCEEDED, detail, Optional.empty());
    }

    public static CallResult failed(String detail) {
        return new CallResult(Status.FAILED, detail, Optional.empty());
    }

    public static CallResult pending(String detail) {
        return new CallResult(Status.PENDING, detail, Optional.empty());
    }

    public CallResult withValue(String read) {
        return new CallResult(status, detail, Optional.of(read));
    }

    /** Returns the result of a step that consists of this call; empty while it is pending. */
    public Optional<StepResult> toStepResult() {
        return switch (status) {
            case SUCCEEDED -> Optional.of(new StepResult(StepState.SUCCEEDED, detail));
            case FAILED -> Optional.of(new StepResult(StepState.FAILED, detail));
            case PENDING -> Optional.empty();
        };
    }
}
