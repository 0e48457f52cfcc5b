package dev.holdfast.failover.drplan;

import dev.holdfast.failover.drplan.decision.PlanAction;
import dev.holdfast.failover.drplan.decision.PlanCall;
import dev.holdfast.failover.drplan.decision.PlanRules;
import dev.holdfast.failover.drplan.decision.PlanRun;
import dev.holdfast.failover.drplan.decision.Restores;
import dev.holdfast.failover.drplan.decision.RunSnapshot;
import dev.holdfast.platform.operation.OperationHandler;
import dev.holdfast.platform.operation.OperationRules;
import dev.holdfast.platform.operation.StepGraph;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.operation.Operation;
import java.time.Instant;

/** Connects one real execution of a plan to the operation engine. */
public final class ExecutionHandler implements OperationHandler<PlanCall> {

    private final Operation operation;
    private final PlanRun run;
    private final PlanActions actions;
    private final Restores restores;
    private final PlanCalls calls;

    public ExecutionHandler(Operation operation, PlanActions actions, Restores restores, PlanCalls calls) {
        this.operation = operation;
        this.run = PlanRun.of(operation);
        this.actions = actions;
        this.restores = restores;
        this.calls = calls;
    }

    @Override
    public OperationRules<PlanCall> observe(StateView view, StepGraph graph) {
        return new PlanRules(new RunSnapshot(view, graph, run, calls.results()), restores);
    }

    @Override
    public void start(PlanCall call, Instant now) {
        calls.start(call, now, () -> actions.perform(operation, run, call.step(), (PlanAction) call.action()));
    }
}
