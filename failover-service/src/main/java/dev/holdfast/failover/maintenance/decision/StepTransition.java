package dev.holdfast.failover.maintenance.decision;

import dev.holdfast.platform.store.operation.StepState;

/** A way in which a running step of one kind ends. */
record StepTransition(StepKind kind, StepGuard guard, StepState to, String reason) {}
