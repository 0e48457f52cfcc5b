package dev.holdfast.failover.drplan.decision;

/** An idempotent effect or a query of a step. Plans have {@link PlanAction}s, and drills add their own. */
public interface StepAction {}
