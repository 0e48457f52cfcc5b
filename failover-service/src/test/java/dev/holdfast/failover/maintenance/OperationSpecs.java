package dev.holdfast.failover.maintenance;

import dev.holdfast.failover.maintenance.decision.OperationParameters;
import dev.holdfast.failover.maintenance.decision.OperationSpec;
import dev.holdfast.failover.maintenance.decision.OperationType;
import dev.holdfast.model.id.NodeId;
import java.util.List;
import java.util.Optional;

/** Creates operation specs for tests. */
public final class OperationSpecs {

    private OperationSpecs() {}

    public static OperationSpec onNode(OperationType type, NodeId node) {
        return new OperationSpec(type, Optional.of(node), parameters(false, Optional.empty(), List.of()));
    }

    public static OperationSpec forcedOnNode(OperationType type, NodeId node) {
        return new OperationSpec(type, Optional.of(node), parameters(true, Optional.empty(), List.of()));
    }

    public static OperationSpec rollingRestart(int maxUnavailable, NodeId... nodes) {
        return new OperationSpec(
                OperationType.ROLLING_RESTART,
                Optional.empty(),
                parameters(false, Optional.of(maxUnavailable), List.of(nodes)));
    }

    private static OperationParameters parameters(boolean force, Optional<Integer> maxUnavailable, List<NodeId> nodes) {
        return new OperationParameters(
                Optional.of("a test"),
                force,
                maxUnavailable,
                nodes,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false);
    }
}
