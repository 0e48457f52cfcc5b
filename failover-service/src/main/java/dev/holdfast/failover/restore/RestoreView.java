package dev.holdfast.failover.restore;

import dev.holdfast.api.backup.BackupLocation;
import dev.holdfast.failover.job.JobClient;
import dev.holdfast.failover.maintenance.api.OperationView;
import dev.holdfast.model.backup.Backup;
import dev.holdfast.model.backup.RecoveryPlan;
import java.util.Optional;

/**
 * A restore.
 *
 * @param plan the backup and WAL that it needs; only in the response that starts it, including a dry run
 * @param progress of the running step, if its agent reports any
 */
record RestoreView(OperationView operation, Optional<RestorePlan> plan, Optional<JobClient.JobProgress> progress) {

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
