package dev.holdfast.failover.restore;

import dev.holdfast.api.backup.BackupLocation;
import dev.holdfast.failover.job.JobClient;
import dev.holdfast.model.backup.Backup;
import dev.holdfast.model.backup.RecoveryPlan;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.operation.api.OperationView;
import java.time.Instant;
import java.util.Optional;

/**
 * A restore.
 *
 * @param plan the backup and WAL that it needs; only in the response that starts it, including a dry run. Empty
 *     if the repository has not been listed in time, in which case the restore makes its own plan
 * @param progress of the running step, if its agent reports any
 * @param awaitingApproval whether it has paused before its cutover
 * @param approvalDeadline when it fails and its copy is deleted; empty unless it awaits approval
 * @param preview empty unless it awaits approval and the agent reports that the server accepts connections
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
     * @param uri a libpq connection URI for the database {@code postgres}, without credentials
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
     * @param walBytes the uncompressed size of the segments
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
