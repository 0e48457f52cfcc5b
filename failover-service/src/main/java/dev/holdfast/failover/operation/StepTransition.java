package dev.holdfast.failover.operation;

import dev.holdfast.model.operation.StepState;

/** A transition of the state machine of one step kind. */
record StepTransition(
        StepKind kind, StepState from, Trigger.Kind trigger, StepGuard guard, StepState to, String reason) {}
