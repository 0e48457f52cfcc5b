package dev.holdfast.agent.backup.storage;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.model.backup.Backup;
import dev.holdfast.model.backup.BackupCatalog;
import dev.holdfast.model.backup.BackupDefect;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.backup.RetentionPlan;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The backups and archived WAL of one cluster. An interrupt cancels any method, and leaves the repository usable. */
public interface Repository {

    /** The annotation with the name of a snapshot. Annotations are in the repository, so they outlive the store. */
    String SNAPSHOT = "holdfast-snapshot";

    /** The annotation with the time of the last successful verification. */
    String VERIFIED = "holdfast-verified";

    /** The annotation with the ID of the job that took the backup. */
    String JOB = "holdfast-job";

    /** The annotation of a backup that was taken with data checksums enabled, so that its pages were checked. */
    String PAGES_CHECKED = "holdfast-pages-checked";

    /** The annotation with the defect that a job found when it read the backup: its kind, a space and its detail. */
    String DEFECT = "holdfast-defect";

    /** Returns the value of a {@link #DEFECT} annotation. */
    static String formatDefect(BackupDefect defect) {
        return defect.kind() + " " + defect.detail();
    }

    /** Parses the value of a {@link #DEFECT} annotation. An unknown kind counts as a failed verification. */
    static BackupDefect parseDefect(String value) {
        return new BackupDefect(
                Arrays.stream(BackupDefect.Kind.values())
                        .filter(kind -> value.startsWith(kind + " "))
                        .findFirst()
                        .orElse(BackupDefect.Kind.FAILED_VERIFICATION),
                value.substring(value.indexOf(' ') + 1));
    }

    /**
     * What a repository holds besides WAL.
     *
     * @param systemIdentifier of the database; empty if the repository has not been initialized for the cluster
     * @param labels of the backups
     */
    record Summary(Optional<String> systemIdentifier, Set<String> labels) {}

    /** Reads the repository without listing its WAL, in a time that does not grow with the archive. */
    Summary summarize() throws IOException, PostgresException, InterruptedException;

    /**
     * Lists the backups and all WAL, which can take many minutes, and checks that the files of each backup exist.
     *
     * @throws PostgresException if it cannot be read, or has content but no index. It is never reported as empty then
     */
    BackupCatalog list() throws IOException, PostgresException, InterruptedException;

    /** Prepares the repository for the local primary's database, unless that is already done. */
    void initialize() throws IOException, PostgresException, InterruptedException;

    /** Returns shell code that archives the file {@code $1} under the name {@code $2}, and fails otherwise. */
    String archiveScript() throws IOException, PostgresException;

    /**
     * Returns shell code that copies the archived file {@code $1} to {@code $2}. It exits with 1 if the file is not
     * archived, and with a higher code on any other error.
     *
     * @param data a data directory of the same database
     */
    String restoreScript(Path data) throws IOException, PostgresException;

    /** Backs up the local primary. The backup is listed only when its WAL is archived, even if it is corrupt. */
    void backUp(BackupType type, Map<String, String> annotations, ProgressListener progress)
            throws IOException, PostgresException, InterruptedException;

    /**
     * Copies a backup to an empty directory.
     *
     * @throws DamagedBackupException if a file is missing or its checksum is wrong
     */
    void restore(Backup backup, Path target, ProgressListener progress)
            throws IOException, PostgresException, InterruptedException;

    /**
     * Reads every file of a backup, and compares it with its checksum.
     *
     * @throws DamagedBackupException if a file is missing or its checksum is wrong
     * @throws PostgresException if the result is unknown
     */
    void verifyFiles(Backup backup) throws IOException, PostgresException, InterruptedException;

    /** Sets or removes the mark for which {@link #list} reports a segment as damaged. The segment is not changed. */
    void markSegment(String name, boolean damaged) throws IOException, PostgresException, InterruptedException;

    /** Fails if a segment that {@link #restoreScript} has fetched differs from the one that was archived. */
    void verifySegment(String name, Path fetched) throws IOException, PostgresException, InterruptedException;

    /** Returns the backup with the details of its defect that are too expensive for a listing. */
    default Backup explain(Backup backup) throws IOException, PostgresException, InterruptedException {
        return backup;
    }

    /** Sets an annotation, or removes it if the value is empty. */
    void annotate(Backup backup, String name, String value) throws IOException, PostgresException, InterruptedException;

    /** Repairs what the next backup or deletion would otherwise take for a reason to delete a damaged backup. */
    default void protectDamaged(BackupCatalog catalog) throws IOException, PostgresException, InterruptedException {}

    /** Deletes a backup on which no other depends, but not its WAL. */
    void delete(Backup backup) throws IOException, PostgresException, InterruptedException;

    /** Deletes the segments that the plan does not keep, and no timeline history file. The size is in bytes. */
    void deleteWal(RetentionPlan plan, long segmentSize) throws IOException, PostgresException, InterruptedException;
}
