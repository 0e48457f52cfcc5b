package dev.holdfast.failover.operation;

import dev.holdfast.model.operation.OperationState;

/** A transition of the operation state machine. */
record OperationTransition(
        OperationState from, Trigger.Kind trigger, OperationGuard guard, OperationState to, String reason) {}
