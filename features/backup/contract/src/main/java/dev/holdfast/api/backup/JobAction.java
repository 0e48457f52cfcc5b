package dev.holdfast.api.backup;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.backup.ClockSkewPeriod;
import dev.holdfast.model.id.DnsLabel;
import dev.holdfast.model.policy.ConsistencyCheck;
import dev.holdfast.model.recovery.ClusterHistory;
import dev.holdfast.model.recovery.RecoveryTarget;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** What a job does. No job changes the node's data directory or role. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "job")
@JsonSubTypes({
    @JsonSubTypes.Type(value = JobAction.TakeBackup.class, name = "TAKE_BACKUP"),
    @JsonSubTypes.Type(value = JobAction.ApplyRetention.class, name = "APPLY_RETENTION"),
    @JsonSubTypes.Type(value = JobAction.DeleteBackups.class, name = "DELETE_BACKUPS"),
    @JsonSubTypes.Type(value = JobAction.ReleaseSnapshot.class, name = "RELEASE_SNAPSHOT"),
    @JsonSubTypes.Type(value = JobAction.ArchiveWal.class, name = "ARCHIVE_WAL"),
    @JsonSubTypes.Type(value = JobAction.VerifyBackup.class, name = "VERIFY_BACKUP"),
    @JsonSubTypes.Type(value = JobAction.StageRestore.class, name = "STAGE_RESTORE"),
    @JsonSubTypes.Type(value = JobAction.OpenPreview.class, name = "OPEN_PREVIEW"),
    @JsonSubTypes.Type(value = JobAction.ClosePreview.class, name = "CLOSE_PREVIEW")
})
public sealed interface JobAction {

    /**
     * Backs up the primary, and waits until the backup's WAL is archived.
     *
     * @param snapshot exempts the backup from retention under this name
     */
    record TakeBackup(@NotNull BackupType type, Optional<@Pattern(regexp = DnsLabel.PATTERN) String> snapshot)
            implements JobAction {}

    /**
     * Deletes the backups and WAL that the retention settings no longer need.
     *
     * @param now the store's time, so that a wrong clock on the primary cannot shorten the window
     */
    record ApplyRetention(@NotNull Instant now) implements JobAction {}

    /** Deletes backups, unless one is a snapshot, is needed by a remaining backup, or has no replacement. */
    record DeleteBackups(@NotEmpty List<@NotNull String> labels) implements JobAction {}

    /** Turns a snapshot into an ordinary full backup, which is subject to retention. */
    record ReleaseSnapshot(@NotNull String name) implements JobAction {}

    /** Commits a transaction on the primary and waits until it is archived, so that any earlier time is recoverable. */
    record ArchiveWal() implements JobAction {}

    /**
     * Serves a staged restore as a read-only hot standby. The job runs until the preview is closed, the restore is
     * discarded or the job times out.
     *
     * @param restore the ID of the job that staged the data
     * @param parameters the cluster's declared server parameters
     */
    record OpenPreview(@NotNull UUID restore, @NotNull Map<String, String> parameters) implements JobAction {}

    /**
     * Ends the preview of a staged restore for good. Succeeds only if the data is unchanged and can be installed.
     *
     * @param replacedTimeline the source's timeline, which may have changed during the preview; empty if it is unknown
     */
    record ClosePreview(
            @NotNull UUID restore, @NotNull Map<String, String> parameters, Optional<Integer> replacedTimeline)
            implements JobAction {}

    /**
     * Restores into a scratch instance, checks it, deletes it, and marks the backup as verified.
     *
     * @param history of the cluster whose backups are read; empty if it is unknown
     */
    record VerifyBackup(
            @NotNull @Valid RecoveryTarget target,
            @NotNull List<@NotNull @Valid ConsistencyCheck> checks,
            @NotNull Map<String, String> parameters,
            Optional<@Valid ClusterHistory> history)
            implements JobAction {}

    /**
     * Restores next to the data directory, for a later {@code RESTORE} command.
     *
     * @param reservedTimeline the highest timeline ID that the cluster may have used
     * @param archive where the restored cluster will archive; it must be the job's location or have no backup
     * @param parameters the cluster's declared server parameters
     * @param history of the cluster whose backups are read; empty if it is unknown
     * @param clockSkews the periods that affect the target time; empty if there is none, as an older agent requires
     */
    record StageRestore(
            @NotNull @Valid RecoveryTarget target,
            int reservedTimeline,
            Optional<@Valid BackupLocation> archive,
            @NotNull Map<String, String> parameters,
            Optional<@Valid ClusterHistory> history,
            Optional<List<ClockSkewPeriod>> clockSkews)
            implements JobAction {

        /** Creates the action for a target that no clock skew is known to affect. */
        public StageRestore(
                RecoveryTarget target,
                int reservedTimeline,
                Optional<BackupLocation> archive,
                Map<String, String> parameters,
                Optional<ClusterHistory> history) {
            this(target, reservedTimeline, archive, parameters, history, Optional.empty());
        }
    }
}
