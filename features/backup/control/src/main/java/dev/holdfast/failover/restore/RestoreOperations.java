package dev.holdfast.failover.restore;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.failover.backup.BackupOperations;
import dev.holdfast.failover.primary.api.FailoverCommands;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.PostgresClusterSpec;
import dev.holdfast.platform.operation.OperationDefinition;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.operation.OperationStep;
import dev.holdfast.platform.store.operation.OperationSubject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Defines restores. The data is recovered next to the node's data directory while the cluster keeps serving, and
 * replaces it only after recovery has reached the target. See ADR 45.
 */
public final class RestoreOperations {

    static final String ARCHIVE_WAL = "archive-wal";
    static final String RECOVER = "recover";
    static final String ARCHIVE_LAST_WAL = "archive-last-wal";
    static final String CHECK_NODES = "check-nodes";
    static final String SUSPEND = "suspend-failover";
    static final String FENCE = "fence";
    static final String INSTALL = "install";
    static final String ADOPT = "adopt-primary";
    static final String AWAIT_STANDBYS = "await-standbys";

    private RestoreOperations() {}

    /**
     * Defines the restore. It does not read the repository; the operation fails if the target is not recoverable.
     *
     * @throws ProblemException with {@code confirmation-required} if it would replace data without confirmation, with
     *     {@code validation-failed} if the target or the node is invalid, with {@code backups-not-configured} if the
     *     repository is not declared, with {@code no-primary} if the cluster has none and is not declared for a
     *     restore, or as for {@link FailoverCommands#requirePostgresCluster}
     */
    public static OperationDefinition define(StateView view, RestoreRequest request) {
        ClusterId id = request.cluster();
        ClusterSnapshot cluster = FailoverCommands.requirePostgresCluster(view, id);
        BackupOperations.requireConsistent(request.target());
        sourceLocation(view, cluster, request);
        Optional<PrimaryRecord> record = cluster.primary().map(ClusterPrimary::record);
        boolean confirmed = checkConfirmation(id, request.confirm(), record.isPresent() && !request.pauses());
        if (record.isEmpty()
                && cluster.cluster()
                                .spec()
                                .as(PostgresClusterSpec.class)
                                .orElseThrow()
                                .bootstrap()
                        != PostgresClusterSpec.Bootstrap.RESTORE) {
            throw new ProblemException(
                    ProblemCode.NO_PRIMARY,
                    "Cluster " + id + " has no primary yet. To restore it as a new cluster, declare it with"
                            + " bootstrap: RESTORE.");
        }
        NodeId node = selectNode(cluster, request.node()).id();
        RestoreParameters parameters = new RestoreParameters(
                request.sourceCluster(),
                request.target(),
                node,
                record.isPresent(),
                confirmed,
                record.map(known -> known.primaryState().highestTimeline()
                                + (request.pauses() ? RestoreApproval.SPARE_TIMELINES : 0))
                        .orElse(0),
                record.filter(RestoreCutover::isSuspended).isEmpty());
        List<String> kinds = record.isPresent()
                ? List.of(ARCHIVE_WAL, RECOVER, ARCHIVE_LAST_WAL, SUSPEND, FENCE, INSTALL, ADOPT, AWAIT_STANDBYS)
                : List.of(ARCHIVE_WAL, RECOVER, CHECK_NODES, INSTALL, AWAIT_STANDBYS);
        List<OperationStep> steps = new ArrayList<>();
        for (String kind : kinds) {
            steps.add(
                    steps.isEmpty()
                            ? BackupOperations.step(kind, Optional.empty())
                            : BackupOperations.step(
                                    kind, Optional.empty(), steps.getLast().id()));
            if (kind.equals(RECOVER) && request.pauses()) {
                steps.addAll(PreviewSteps.after(RECOVER));
            }
        }
        return new OperationDefinition(
                BackupOperations.RESTORE,
                OperationSubject.of(id, Optional.empty()),
                locks(id, !request.pauses()),
                BackupOperations.toParameters(parameters),
                steps);
    }

    /** Returns whether {@code confirm} names the cluster, or throws if it is wrong, or missing although required. */
    static boolean checkConfirmation(ClusterId id, Optional<ClusterId> confirm, boolean required) {
        boolean confirmed = confirm.equals(Optional.of(id));
        if (!confirmed && (required || confirm.isPresent())) {
            throw ProblemException.ofField(
                    ProblemCode.CONFIRMATION_REQUIRED,
                    "confirm",
                    "must be \"" + id + "\", because the restore replaces all data of this cluster and discards every"
                            + " change after the target");
        }
        return confirmed;
    }

    /** A restore that may not cut over yet excludes only other restores, so switchovers and maintenance continue. */
    public static List<String> locks(ClusterId cluster, boolean mayCutOver) {
        List<String> locks = new ArrayList<>(mayCutOver ? OperationDefinition.nodeLocks(cluster) : List.of());
        locks.add("restores/" + cluster);
        return locks;
    }

    /** Returns where the source's backups are, or throws {@code backups-not-configured}. */
    static BackupLocation sourceLocation(StateView view, ClusterSnapshot cluster, RestoreRequest request) {
        ClusterId source = request.sourceCluster();
        BackupLocation location = view.cluster(source)
                .flatMap(BackupOperations::location)
                .orElseGet(() ->
                        BackupOperations.requireLocation(cluster.cluster()).ofCluster(source));
        return BackupOperations.select(location, request.target().repository());
    }

    /** A standby is preferred, because recovery then takes no disk bandwidth or space from the primary. */
    static Node selectNode(ClusterSnapshot cluster, Optional<NodeId> requested) {
        Optional<RegionId> region = BackupOperations.primaryNode(cluster).map(Node::region);
        return BackupOperations.standbysFirst(cluster).stream()
                .filter(node -> !node.failover().nofailover() && node.adminState() == AdminState.ENABLED)
                .filter(node -> requested.map(node.id()::equals).orElse(true))
                .min(Comparator.comparing((Node node) -> !BackupOperations.isHealthy(cluster, node))
                        .thenComparing(node -> !region.equals(Optional.of(node.region()))))
                .orElseThrow(() -> ProblemException.ofField(
                        ProblemCode.VALIDATION_FAILED,
                        "node",
                        "must be an enabled node of cluster "
                                + cluster.cluster().id() + " without the nofailover tag"));
    }
}
