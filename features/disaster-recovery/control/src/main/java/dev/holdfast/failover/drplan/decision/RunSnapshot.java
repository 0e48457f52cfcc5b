package dev.holdfast.failover.drplan.decision;

import dev.holdfast.platform.operation.StepGraph;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.operation.OperationId;
import java.util.Map;

/**
 * The inputs of one decision on an execution or a drill.
 *
 * @param results the results of the calls that this replica has made
 */
public record RunSnapshot(StateView view, StepGraph graph, PlanRun run, Map<PlanCall.Key, CallResult> results) {

    /** Returns the reason that requests give, by which the changes of an operation can be recognized later. */
    public static String reason(PlanRun run, OperationId operation) {
        return "%s %s (operation %s)"
                .formatted(run.drill().isPresent() ? "drill of DR plan" : "DR plan", run.plan(), operation);
    }

    public String reason() {
        return reason(run, graph.operation().id());
    }
}
