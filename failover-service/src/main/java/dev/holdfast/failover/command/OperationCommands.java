package dev.holdfast.failover.command;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.failover.operation.OperationDecider;
import dev.holdfast.failover.operation.OperationDecision;
import dev.holdfast.failover.operation.OperationJournal;
import dev.holdfast.failover.operation.OperationObservations;
import dev.holdfast.failover.operation.OperationPlan;
import dev.holdfast.failover.operation.OperationSnapshot;
import dev.holdfast.failover.operation.OperationSpec;
import dev.holdfast.failover.operation.OperationTimeouts;
import dev.holdfast.failover.operation.Trigger;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.operation.Operation;
import dev.holdfast.model.operation.OperationId;
import dev.holdfast.model.operation.OperationState;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Starts, confirms and cancels operations within a store transaction, so that the checks still hold at commit.
 * Rejections are thrown as {@link ProblemException}.
 */
public final class OperationCommands {

    private final OperationTimeouts operationTimeouts;
    private final Supplier<UUID> ids;

    public OperationCommands(OperationTimeouts operationTimeouts, Supplier<UUID> ids) {
        this.operationTimeouts = operationTimeouts;
        this.ids = ids;
    }

    Node requireNode(StateView view, NodeId id) {
        return view.node(id)
                .orElseThrow(() -> new ProblemException(ProblemCode.NODE_NOT_FOUND, "Node " + id + " does not exist."));
    }

    Cluster requireCluster(StateView view, ClusterId id) {
        return view.cluster(id)
                .orElseThrow(() ->
                        new ProblemException(ProblemCode.CLUSTER_NOT_FOUND, "Cluster " + id + " does not exist."));
    }

    /** Starts the operation. A reconciler picks it up as soon as the transaction commits. */
    public Operation start(StateChange change, ClusterId cluster, OperationSpec spec, String caller) {
        ClusterState.ClusterSnapshot clusterSnapshot = change.clusterSnapshot(cluster)
                .orElseThrow(() ->
                        new ProblemException(ProblemCode.CLUSTER_NOT_FOUND, "Cluster " + cluster + " does not exist."));
        requireNoActiveOperation(change, cluster);
        return switch (OperationPlan.of(spec, clusterSnapshot)) {
            case OperationPlan.Rejected rejected ->
                throw new ProblemException(rejected.code(), rejected.detail(), rejected.errors());
            case OperationPlan.Ready ready -> {
                Operation operation = new Operation(
                        new OperationId(ids.get()),
                        spec.type(),
                        cluster,
                        spec.node(),
                        OperationState.RUNNING,
                        spec.parameters().asMap(),
                        ready.steps(),
                        caller,
                        change.now(),
                        Optional.empty(),
                        Optional.empty(),
                        Revision.NONE);
                change.record(OperationJournal.started(operation));
                yield change.put(operation);
            }
        };
    }

    private static void requireNoActiveOperation(StateView view, ClusterId cluster) {
        Optional<Operation> other = view.activeOperations().stream()
                .filter(operation -> operation.cluster().equals(cluster))
                .findFirst();
        if (other.isPresent()) {
            throw new ProblemException(
                    ProblemCode.OPERATION_IN_PROGRESS,
                    ("%s %s, started by %s, is in progress on %s (state %s). Wait for it at"
                                    + " /api/v1/operations/%s, or cancel it.")
                            .formatted(
                                    other.get().type(),
                                    other.get().id(),
                                    other.get().startedBy(),
                                    cluster,
                                    other.get().state(),
                                    other.get().id()));
        }
    }

    Operation requireOperation(StateView view, OperationId id) {
        return view.operation(id)
                .orElseThrow(() -> new ProblemException(
                        ProblemCode.OPERATION_NOT_FOUND,
                        "Operation " + id + " does not exist; finished operations are retained for a limited time."));
    }

    /** Applies an operator's confirmation or cancellation to an active operation. */
    public Operation applyTrigger(StateChange change, OperationId id, Trigger trigger) {
        Operation operation = requireOperation(change, id);
        Instant now = change.now();
        OperationDecision decision = OperationDecider.decide(new OperationSnapshot(
                now,
                now,
                trigger,
                operation,
                change.clusterSnapshot(operation.cluster()),
                List.of(),
                OperationObservations.NONE,
                operationTimeouts));
        if (!decision.hasChanges()) {
            throw new ProblemException(
                    ProblemCode.OPERATION_NOT_WAITING,
                    "The operation is %s and does not accept the request: %s."
                            .formatted(
                                    operation.state(),
                                    trigger.kind().name().toLowerCase(Locale.ROOT)
                                            + (trigger instanceof Trigger.Confirm confirm
                                                    ? confirm.node()
                                                            .map(node -> " the restart of " + node)
                                                            .orElse(" without naming the restarted node")
                                                    : "")));
        }
        decision.journal().forEach(change::record);
        return change.put(decision.operation());
    }
}
