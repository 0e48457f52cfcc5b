package dev.holdfast.failover.drplan.decision;

import dev.holdfast.failover.drplan.model.DrStep;
import dev.holdfast.platform.store.operation.OperationStep;
import java.time.Duration;

/** A step that the plan declares, with its timeout and retries. */
public abstract class DeclaredStep extends RunStep {

    protected final DrStep declared;

    protected DeclaredStep(RunSnapshot snapshot, OperationStep step) {
        super(snapshot, step);
        this.declared = snapshot.run().step(step.id());
    }

    @Override
    public Duration timeout() {
        return declared.effectiveTimeout();
    }

    @Override
    public int maxAttempts() {
        return declared.retries() + 1;
    }

    @Override
    public String runningDetail() {
        return Runbook.describe(declared);
    }
}
