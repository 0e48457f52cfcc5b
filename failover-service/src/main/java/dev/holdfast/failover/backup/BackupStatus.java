package dev.holdfast.failover.backup;

import dev.holdfast.failover.job.JobClient;
import dev.holdfast.model.backup.Backup;
import dev.holdfast.model.backup.RecoveryWindow;
import dev.holdfast.model.backup.VerificationReport;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.platform.store.operation.OperationId;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The backups of a cluster and the periods to which it can be restored.
 *
 * @param repository its path or URL
 * @param archiving whether the primary archives WAL, its last attempt succeeded, and no file has waited for a minute
 * @param pendingSegments the completed WAL files that the primary has not archived yet; empty if it is unreachable
 * @param backups oldest first
 * @param archivedUntil a restore can recover every commit up to this time; empty if no backup can be restored
 * @param running the backup, verification or deletion that is in progress
 * @param problems what needs attention; empty if nothing does
 */
@RecordBuilder
public record BackupStatus(
        ClusterId cluster,
        String repository,
        boolean archiving,
        Optional<Integer> pendingSegments,
        List<Backup> backups,
        List<RecoveryWindow> windows,
        Optional<Instant> archivedUntil,
        Optional<VerificationReport> lastVerification,
        Optional<RunningBackup> running,
        List<String> problems)
        implements BackupStatusBuilder.With {

    /** An unfinished operation on the repository. It is canceled like any other operation. */
    public record RunningBackup(OperationId operation, String type, Optional<JobClient.JobProgress> progress) {}
}
