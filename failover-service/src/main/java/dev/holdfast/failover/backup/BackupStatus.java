package dev.holdfast.failover.backup;

import dev.holdfast.failover.job.JobClient;
import dev.holdfast.model.backup.Backup;
import dev.holdfast.model.backup.RecoveryWindow;
import dev.holdfast.model.backup.RepositoryName;
import dev.holdfast.model.backup.VerificationReport;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.platform.store.operation.OperationId;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The backups of a cluster and the periods to which it can be restored. The fields from {@code repository} to {@code
 * lastVerification} describe the first repository.
 *
 * @param repository its path or URL
 * @param archiving whether the primary archives WAL, its last attempt succeeded, and no file has waited for a minute
 * @param pendingSegments the completed WAL files that the primary has not archived yet; empty if it is unreachable
 * @param listedAt when the listing started that shows the backups and windows; empty if they are unknown
 * @param backups oldest first
 * @param archivedUntil a restore can recover every commit up to this time; empty if no backup can be restored
 * @param running the backup, verification or deletion that is in progress
 * @param problems what needs attention in either repository; empty if nothing does
 */
@RecordBuilder
public record BackupStatus(
        ClusterId cluster,
        String repository,
        boolean archiving,
        Optional<Integer> pendingSegments,
        Optional<Instant> listedAt,
        List<Backup> backups,
        List<RecoveryWindow> windows,
        Optional<Instant> archivedUntil,
        Optional<VerificationReport> lastVerification,
        Optional<RepositoryStatus> secondRepository,
        Optional<RunningBackup> running,
        List<String> problems)
        implements BackupStatusBuilder.With {

    /** The state of one repository, with the same fields as in {@link BackupStatus}. */
    public record RepositoryStatus(
            String repository,
            boolean archiving,
            Optional<Integer> pendingSegments,
            Optional<Instant> listedAt,
            List<Backup> backups,
            List<RecoveryWindow> windows,
            Optional<Instant> archivedUntil,
            Optional<VerificationReport> lastVerification,
            List<String> problems) {}

    /** Returns the state of each repository, in order. The problems of the first include those of the second. */
    public Map<RepositoryName, RepositoryStatus> repositories() {
        Map<RepositoryName, RepositoryStatus> repositories = new EnumMap<>(RepositoryName.class);
        repositories.put(
                RepositoryName.FIRST,
                new RepositoryStatus(
                        repository,
                        archiving,
                        pendingSegments,
                        listedAt,
                        backups,
                        windows,
                        archivedUntil,
                        lastVerification,
                        problems));
        secondRepository.ifPresent(second -> repositories.put(RepositoryName.SECOND, second));
        return repositories;
    }

    /** An unfinished operation on the repository. It is canceled like any other operation. */
    public record RunningBackup(OperationId operation, String type, Optional<JobClient.JobProgress> progress) {}
}
