package dev.holdfast.failover.upgrade;

import dev.holdfast.platform.operation.OperationHandler;
import dev.holdfast.platform.operation.OperationRules;
import dev.holdfast.platform.operation.StepGraph;
import dev.holdfast.platform.operation.polling.StepCall;
import dev.holdfast.platform.operation.polling.StepCalls;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationId;
import java.time.Instant;
import java.util.concurrent.Executor;

/** Connects one upgrade to the operation engine. */
final class UpgradeHandler implements OperationHandler<StepCall> {

    private final StepCalls calls;

    UpgradeHandler(UpgradeClients clients, Executor executor, OperationId id) {
        UpgradeCalls steps = new UpgradeCalls(clients, id);
        this.calls =
                new StepCalls(executor, (view, graph, stepCalls) -> new UpgradeRules(steps, view, graph, stepCalls));
    }

    @Override
    public OperationRules<StepCall> observe(StateView view, StepGraph graph) {
        return calls.observe(view, graph);
    }

    @Override
    public void start(StepCall action, Instant now) {
        calls.start(action, now);
    }

    @Override
    public void onEnd(StateChange change, Operation ended) {
        UpgradeStore.end(change, ended);
    }
}
