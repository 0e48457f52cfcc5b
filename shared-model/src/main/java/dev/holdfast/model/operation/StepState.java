package dev.holdfast.model.operation;

/** The state of an operation step. */
public enum StepState {
    PENDING,
    RUNNING,
    SUCCEEDED,
    FAILED,
    SKIPPED
}
