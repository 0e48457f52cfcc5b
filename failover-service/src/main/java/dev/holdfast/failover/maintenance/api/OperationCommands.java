package dev.holdfast.failover.maintenance.api;

import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.failover.maintenance.decision.OperationPlan;
import dev.holdfast.failover.maintenance.decision.OperationSpec;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.replication.Hold;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.platform.operation.Holds;
import dev.holdfast.platform.operation.OperationDefinition;
import dev.holdfast.platform.operation.Operations;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.store.operation.OperationSubject;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;

/**
 * Plans and starts node operations within a store transaction, so that the checks still hold at commit.
 * Rejections are thrown as {@link ProblemException}.
 */
@Component
public final class OperationCommands {

    private final Supplier<UUID> ids;

    public OperationCommands(Supplier<UUID> ids) {
        this.ids = ids;
    }

    /** Starts an operation of any type with a new ID. */
    public Operation start(StateChange change, OperationDefinition definition, String caller) {
        return Operations.start(change, new OperationId(ids.get()), definition, Optional.empty(), caller);
    }

    /** Starts the operation. A reconciler picks it up as soon as the transaction commits. */
    public Operation start(StateChange change, ClusterId cluster, OperationSpec spec, String caller) {
        ClusterSnapshot snapshot =
                change.clusterSnapshot(cluster).orElseThrow(() -> ProblemException.notFound(cluster));
        List<String> locks = OperationDefinition.nodeLocks(cluster);
        // Checked before planning, because another operation is the likely reason why a plan is rejected.
        Operations.requireUnlocked(change, locks);
        return switch (OperationPlan.of(spec, snapshot)) {
            case OperationPlan.Rejected rejected ->
                throw new ProblemException(rejected.code(), rejected.detail(), rejected.errors());
            case OperationPlan.Ready ready -> {
                OperationDefinition definition = new OperationDefinition(
                        spec.type().name(),
                        OperationSubject.of(cluster, spec.node()),
                        locks,
                        spec.parameters().asMap(),
                        ready.steps());
                Operation operation = start(change, definition, caller);
                if (spec.parameters().external()) {
                    Hold hold = new Hold(
                            Hold.Type.EXTERNAL_RESTART, operation.id().toString(), "a server may stop at any time");
                    Holds.publish(change, cluster, operation.id(), List.of(hold), caller);
                }
                yield operation;
            }
        };
    }
}
