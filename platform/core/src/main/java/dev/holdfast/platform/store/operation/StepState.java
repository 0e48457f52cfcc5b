package dev.holdfast.platform.store.operation;

/** The state of an operation step. */
public enum StepState {
    PENDING,
    RUNNING,
    SUCCEEDED,
    FAILED,
    SKIPPED;

    public boolean isFinal() {
        return this != PENDING && this != RUNNING;
    }
}
