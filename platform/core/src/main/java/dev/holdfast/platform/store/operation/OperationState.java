package dev.holdfast.platform.store.operation;

/** The state of an operation. */
public enum OperationState {
    RUNNING,
    /** Continues after an operator confirms. The running step states what must be confirmed. */
    WAITING_FOR_OPERATOR,
    /** Cancellation was requested, and the running step is being stopped safely. */
    CANCELLING,
    SUCCEEDED,
    FAILED,
    CANCELLED;

    public boolean isFinal() {
        return this == SUCCEEDED || this == FAILED || this == CANCELLED;
    }
}
