package dev.holdfast.failover.restore;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.failover.backup.BackupOperations;
import dev.holdfast.failover.primary.api.FailoverCommands;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.platform.operation.OperationDefinition;
import dev.holdfast.platform.operation.Operations;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationState;
import dev.holdfast.platform.store.operation.OperationStep;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Approves a restore that has paused before its cutover. A cutover that fails deletes the copy, so an approval that is
 * known to fail is rejected, and the restore keeps waiting.
 */
final class RestoreApproval {

    /** Bounds the time for which the copy takes disk space and retention is skipped. */
    static final Duration TIMEOUT = Duration.ofHours(24);

    /**
     * The timeline IDs that are left to failovers and switchovers during the pause. The copy gets its own ID before it
     * is inspected, and that must be higher than any that the cluster has used at the cutover.
     */
    static final int SPARE_TIMELINES = 32;

    private RestoreApproval() {}

    /** Returns when the restore fails unless it is approved; empty unless it awaits approval. */
    static Optional<Instant> deadline(Operation restore) {
        return restore.steps().stream()
                .filter(step -> step.awaitingApproval() && restore.state() == OperationState.WAITING_FOR_OPERATOR)
                .findFirst()
                .flatMap(OperationStep::startedAt)
                .map(since -> since.plus(TIMEOUT));
    }

    /**
     * Returns the restore's cluster if the restore can be approved.
     *
     * @throws ProblemException with {@code operation-not-waiting}, {@code confirmation-required},
     *     {@code operation-in-progress} or {@code cluster-not-ready}
     */
    static ClusterSnapshot check(StateView view, Operation restore, Optional<ClusterId> confirm) {
        if (deadline(restore).isEmpty()) {
            throw new ProblemException(
                    ProblemCode.OPERATION_NOT_WAITING,
                    "Restore " + restore.id() + " is " + restore.state() + " and does not await approval.");
        }
        ClusterId id = restore.subject().cluster().orElseThrow();
        ClusterSnapshot cluster = FailoverCommands.requirePostgresCluster(view, id);
        RestoreParameters parameters = BackupOperations.parameters(restore, RestoreParameters.class);
        RestoreOperations.checkConfirmation(id, confirm, parameters.inPlace());
        Operations.requireUnlocked(view, OperationDefinition.nodeLocks(id));
        if (cluster.nodes().stream()
                .noneMatch(node -> node.id().equals(parameters.node())
                        && node.adminState() == AdminState.ENABLED
                        && !node.failover().nofailover())) {
            throw new ProblemException(
                    ProblemCode.CLUSTER_NOT_READY,
                    "Node " + parameters.node() + " has the copy and would become the primary. Enable it and remove any"
                            + " nofailover tag, and approve again.");
        }
        if (cluster.primary()
                .map(primary -> primary.record().phase())
                .filter(phase -> phase == FailoverPhase.FENCING || phase == FailoverPhase.PROMOTING)
                .isPresent()) {
            throw new ProblemException(
                    ProblemCode.CLUSTER_NOT_READY,
                    "The primary of cluster " + id + " is being replaced. Approve again when that has ended.");
        }
        int timeline = highestTimeline(cluster);
        if (timeline > parameters.reservedTimeline()) {
            throw new ProblemException(
                    ProblemCode.CLUSTER_NOT_READY,
                    "Cluster " + id + " has reached timeline " + timeline + " and may have used the timeline ID of the"
                            + " copy. The copy stays readable; to install its data, discard it and restore again.");
        }
        return cluster;
    }

    /** Takes the lock on the cluster's nodes and lets the restore continue. Throws like {@link #check}. */
    static Operation approve(StateChange change, Operation restore, Optional<ClusterId> confirm, String operator) {
        ClusterSnapshot cluster = check(change, restore, confirm);
        ClusterId id = cluster.cluster().id();
        Map<String, Object> parameters = new HashMap<>(restore.parameters());
        parameters.put("confirmed", confirm.isPresent());
        // The copy is about to record which timeline it replaces, so no further promotion may precede the cutover.
        parameters.put("reservedTimeline", highestTimeline(cluster));
        return Operations.approve(
                change,
                restore.redefined(RestoreOperations.locks(id, true), parameters),
                Optional.of(PreviewSteps.AWAIT_APPROVAL),
                operator);
    }

    private static int highestTimeline(ClusterSnapshot cluster) {
        return cluster.primary()
                .map(primary -> primary.record().primaryState().highestTimeline())
                .orElse(0);
    }
}
