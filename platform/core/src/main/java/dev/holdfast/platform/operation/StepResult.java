package dev.holdfast.platform.operation;

import dev.holdfast.platform.store.operation.StepState;
import java.util.Map;

/**
 * How an attempt at a step ends.
 *
 * @param state {@code SUCCEEDED}, {@code FAILED} or {@code SKIPPED}
 * @param detail a sentence for the operator, with the actual values
 * @param evidence JSON values for the journal event
 * @param retryable whether another attempt could succeed after a failure
 */
public record StepResult(StepState state, String detail, Map<String, Object> evidence, boolean retryable) {

    public StepResult {
        if (!state.isFinal()) {
            throw new IllegalArgumentException("a step cannot end in the state " + state);
        }
        evidence = Map.copyOf(evidence);
    }

    public StepResult(StepState state, String detail, Map<String, Object> evidence) {
        this(state, detail, evidence, true);
    }

    public StepResult(StepState state, String detail) {
        this(state, detail, Map.of());
    }
}
