package dev.holdfast.failover.maintenance;

import dev.holdfast.failover.maintenance.decision.Action;
import dev.holdfast.failover.maintenance.decision.NodeOperationRules;
import dev.holdfast.failover.maintenance.decision.OperationObservations;
import dev.holdfast.failover.maintenance.decision.OperationSnapshot;
import dev.holdfast.failover.maintenance.decision.OperationTimeouts;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.platform.operation.OperationHandler;
import dev.holdfast.platform.operation.OperationRules;
import dev.holdfast.platform.operation.StepGraph;
import dev.holdfast.platform.operation.polling.CallRunner;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationId;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Handles one node operation on this replica, and keeps the results of its actions in memory. Thread-safe. */
final class OperationTracker implements OperationHandler<Action> {

    private final OperationId operation;
    private final String startedBy;
    private final AtomicReference<OperationObservations> observations =
            new AtomicReference<>(OperationObservations.NONE);
    private final CallRunner<String> runner;
    private final ActionExecutor actions;
    private final OperationTimeouts timeouts;

    OperationTracker(Operation operation, ActionExecutor actions, OperationTimeouts timeouts, Executor executor) {
        this.runner = new CallRunner<>(executor);
        this.operation = operation.id();
        this.startedBy = operation.startedBy();
        this.actions = actions;
        this.timeouts = timeouts;
    }

    @Override
    public OperationRules<Action> observe(StateView view, StepGraph graph) {
        Optional<ClusterSnapshot> cluster =
                graph.operation().subject().cluster().flatMap(view::clusterSnapshot);
        return new NodeOperationRules(
                new OperationSnapshot(view.now(), cluster, actions.gatewayAddresses(), observations(), timeouts),
                graph);
    }

    @Override
    public void start(Action action, Instant now) {
        actions.start(action, this, now);
    }

    OperationId operation() {
        return operation;
    }

    String startedBy() {
        return startedBy;
    }

    OperationObservations observations() {
        return observations.get();
    }

    /**
     * Starts a call, unless it is in flight or its interval has not elapsed. If it throws, its step retries until it times
     * out.
     *
     * @param call returns its result as an update of the observations
     */
    void submit(Instant now, String key, Duration interval, Supplier<UnaryOperator<OperationObservations>> call) {
        runner.start(key, now, interval, () -> false, () -> observations.updateAndGet(call.get()));
    }
}
