package dev.holdfast.failover.restore;

import dev.holdfast.failover.job.JobClient;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.recovery.Backup;
import dev.holdfast.model.recovery.RecoveryPlan;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.operation.api.OperationView;
import java.time.Instant;
import java.util.Optional;

/**
 * A restore.
 *
 * @param operation operation that carries out the restore
 * @param plan backup and WAL that it needs. Only in the response that starts it, including a dry run. Absent if the
 *     repository has not been listed in time; the restore then makes its own plan.
 * @param progress progress of the running job. Absent if its agent reports none.
 * @param awaitingApproval whether the restore has paused before its cutover
 * @param approvalDeadline time at which the restore fails and its copy is deleted. Absent unless it awaits approval.
 * @param preview read-only server on the recovered copy. Absent unless the restore awaits approval, and while the
 *     server is restarting or its agent is unreachable.
 */
record RestoreView(
        OperationView operation,
        Optional<RestorePlan> plan,
        Optional<JobClient.JobProgress> progress,
        boolean awaitingApproval,
        Optional<Instant> approvalDeadline,
        Optional<Preview> preview) {

    /** A restore that does not await approval. */
    RestoreView(OperationView operation, Optional<RestorePlan> plan, Optional<JobClient.JobProgress> progress) {
        this(operation, plan, progress, false, Optional.empty(), Optional.empty());
    }

    /**
     * The read-only server on the recovered copy. The port can change when the server restarts.
     *
     * @param node node that has the copy
     * @param host host of the node's address
     * @param port port of the server. It can change when the server restarts.
     * @param uri connection URI for the database {@code postgres}. The node's {@code pg_hba.conf} and TLS settings
     *     apply. Roles and passwords are those of the restored data, except for the agent's superuser.
     */
    record Preview(NodeId node, String host, int port, String uri) {

        static Preview of(Node node, int port) {
            String host = node.address().host();
            return new Preview(node.id(), host, port, "postgresql://" + new Endpoint(host, port) + "/postgres");
        }
    }

    /**
     * What a restore reads from the repository. Replay stops earlier if it reaches the target, and a running source
     * archives one more segment first.
     *
     * @param repository path or URL of the repository
     * @param backup backup from which recovery starts
     * @param timeline timeline of the last WAL segment
     * @param firstWalSegment first WAL segment to replay
     * @param lastWalSegment last archived WAL segment. Replay stops earlier if it reaches the target.
     * @param walBytes uncompressed size of these segments, in bytes
     */
    record RestorePlan(
            String repository,
            Backup backup,
            int timeline,
            String firstWalSegment,
            String lastWalSegment,
            long walBytes) {

        static RestorePlan of(BackupLocation location, RecoveryPlan plan) {
            return new RestorePlan(
                    location.repository().location(),
                    plan.backup(),
                    plan.timeline().id(),
                    plan.segmentName(plan.firstSegment()),
                    plan.segmentName(plan.lastSegment()),
                    (plan.lastSegment() - plan.firstSegment() + 1) * plan.segmentSize());
        }
    }
}
