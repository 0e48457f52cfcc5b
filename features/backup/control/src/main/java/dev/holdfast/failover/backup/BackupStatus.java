package dev.holdfast.failover.backup;

import dev.holdfast.failover.job.JobClient;
import dev.holdfast.model.backup.ClockSkewPeriod;
import dev.holdfast.model.backup.RepositoryName;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.recovery.Backup;
import dev.holdfast.model.recovery.RecoveryWindow;
import dev.holdfast.model.recovery.VerificationReport;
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
 * @param cluster cluster ID
 * @param repository path or URL of the first repository, which the fields up to {@code lastVerification} describe
 * @param archiving whether the primary archives WAL, its last attempt succeeded, and no file has waited for a minute
 * @param pendingSegments completed WAL files that the primary has not archived yet. Absent if that is unknown.
 * @param listedAt start of the listing that {@code backups} and {@code windows} show, which can be minutes ago for a
 *     large archive. Absent if the repository cannot be read or is still being listed; they are then unknown, although
 *     empty.
 * @param backups backups in the repository, oldest first
 * @param windows periods to which the cluster can be restored
 * @param archivedUntil time up to which a restore can recover every commit. It is current while the primary confirms
 *     that it has no commit outside the archive. Absent if no backup can be restored, or if the timeline is ambiguous.
 * @param lastVerification report of the last restore verification, if any
 * @param secondRepository state of the second repository, if one is declared
 * @param running backup, verification or deletion in progress, if any
 * @param problems conditions that need attention in either repository. Empty if there are none.
 * @param clockSkews periods in which the primary's clock was wrong, oldest first. A restore to a time in one of them can
 *     be refused, even inside a window.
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
        List<String> problems,
        List<ClockSkewPeriod> clockSkews)
        implements BackupStatusBuilder.With {

    /**
     * The state of one repository, with the same fields as in {@link BackupStatus}.
     *
     * @param repository path or URL of the repository
     * @param archiving whether the primary archives WAL to it, its last attempt succeeded, and no file has waited for a
     *     minute
     * @param pendingSegments completed WAL files that it has not received yet. Absent if that is unknown.
     * @param listedAt start of the listing that {@code backups} and {@code windows} show. Absent if they are unknown.
     * @param backups backups in the repository, oldest first
     * @param windows periods to which the cluster can be restored from it
     * @param archivedUntil time up to which a restore from it can recover every commit. Absent if no backup can be
     *     restored.
     * @param lastVerification report of the last restore verification in it, if any
     * @param problems conditions that need attention in it. Empty if there are none.
     */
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

    /**
     * An unfinished operation on the repository. It is canceled like any other operation.
     *
     * @param operation operation ID, with which it can be canceled
     * @param type operation type
     * @param progress progress of the running job. Absent if its agent reports none.
     */
    public record RunningBackup(OperationId operation, String type, Optional<JobClient.JobProgress> progress) {}
}
