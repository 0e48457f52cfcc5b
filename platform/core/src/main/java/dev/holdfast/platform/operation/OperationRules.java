package dev.holdfast.platform.operation;

import dev.holdfast.platform.store.operation.OperationStep;

/**
 * The pure rules of an operation type, bound to the state that one decision observes.
 *
 * @param <A> the action type
 */
public interface OperationRules<A> {

    /**
     * Returns the handler for the step's kind.
     *
     * @throws IllegalArgumentException if this version does not support the kind
     */
    StepHandler<A> handler(OperationStep step);

    /** Describes what a successful operation achieved. */
    default String describeSuccess() {
        return "All steps completed.";
    }

    /** Describes the state in which an operation that stops early leaves its subject, with remedies. */
    default String describeSubject() {
        return "";
    }
}
