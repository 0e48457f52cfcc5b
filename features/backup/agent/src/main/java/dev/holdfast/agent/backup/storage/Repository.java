package dev.holdfast.agent.backup.storage;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.recovery.Backup;
import dev.holdfast.model.recovery.BackupCatalog;
import dev.holdfast.model.recovery.BackupDefect;
import dev.holdfast.model.recovery.RetentionPlan;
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

    /**
     * Reads the repository without listing its WAL, in a time that does not grow with the archive.
     *
     * @throws IOException if the built-in engine's index is unreadable or damaged, or pgBackRest cannot be started
     * @throws PostgresException if pgBackRest cannot read the repository, or it has content but no index. It is never
     *     reported as empty then
     * @throws InterruptedException if interrupted while pgBackRest runs
     */
    Summary summarize() throws IOException, PostgresException, InterruptedException;

    /**
     * Lists the backups and all WAL, which can take many minutes, and checks that the files of each backup exist.
     *
     * @throws IOException if the built-in engine cannot read its index or directories, or pgBackRest cannot be started
     * @throws PostgresException if pgBackRest cannot read the repository, or it has content but no index. It is never
     *     reported as empty then
     * @throws InterruptedException if interrupted while pgBackRest runs, or while an asynchronous upload is awaited
     */
    BackupCatalog list() throws IOException, PostgresException, InterruptedException;

    /**
     * Prepares the repository for the local primary's database, unless that is already done.
     *
     * @throws IOException if the built-in engine cannot write its index, or pgBackRest cannot be started
     * @throws PostgresException if the primary cannot be queried, the repository cannot be created or has content but
     *     no index, or pgBackRest finds another database in it
     * @throws InterruptedException if interrupted while a program creates the repository; the call can be repeated
     */
    void initialize() throws IOException, PostgresException, InterruptedException;

    /**
     * Records that the initialized repository belongs to its cluster, so that no other can read or change it under that name.
     * The built-in engine needs no record, because its paths contain the cluster's ID.
     *
     * @throws IOException if pgBackRest cannot be started
     * @throws PostgresException if pgBackRest cannot read or change the repository, or another cluster owns the stanza
     * @throws InterruptedException if interrupted while pgBackRest runs; the call can be repeated
     */
    default void claim() throws IOException, PostgresException, InterruptedException {}

    /**
     * Returns shell code that archives the file {@code $1} under the name {@code $2}, and fails otherwise.
     *
     * @throws IOException if the built-in engine cannot read its index, or a key file or certificate for pgBackRest
     *     cannot be written
     */
    String archiveScript() throws IOException;

    /**
     * Returns shell code that copies the archived file {@code $1} to {@code $2}. It exits with 1 if the file is not
     * archived, and with a higher code on any other error.
     *
     * @param data a data directory of the same database
     * @throws IOException if a key file or certificate for pgBackRest cannot be written
     */
    String restoreScript(Path data) throws IOException;

    /**
     * Backs up the local primary. The backup is listed only when its WAL is archived, even if it is corrupt.
     *
     * @throws IOException if the built-in engine cannot write to the repository, or pgBackRest cannot be started
     * @throws PostgresException if copying fails, the backup's WAL is not archived within 10 minutes, or the built-in
     *     engine finds tablespaces. Earlier backups are kept
     * @throws InterruptedException if interrupted before the backup is complete; its partial files may remain until the
     *     next backup
     */
    void backUp(BackupType type, Map<String, String> annotations, ProgressListener progress)
            throws IOException, PostgresException, InterruptedException;

    /**
     * Copies a backup to an empty directory. After a failure, the caller must discard the directory.
     *
     * @throws DamagedBackupException if a file is missing or its checksum is wrong
     * @throws IOException if the built-in engine cannot read the backup or write the copy, or pgBackRest cannot be
     *     started
     * @throws PostgresException if the restore fails without evidence of damage, as when the repository is unreachable
     * @throws InterruptedException if interrupted while pgBackRest runs
     */
    void restore(Backup backup, Path target, ProgressListener progress)
            throws IOException, PostgresException, InterruptedException;

    /**
     * Reads every file of a backup, and compares it with its checksum.
     *
     * @throws DamagedBackupException if a file is missing or its checksum is wrong
     * @throws IOException if the built-in engine cannot read the manifest or a file, or pgBackRest cannot be started
     * @throws PostgresException if pgBackRest fails or does not check the backup, so that the result is unknown
     * @throws InterruptedException if interrupted while pgBackRest runs
     */
    void verifyFiles(Backup backup) throws IOException, PostgresException, InterruptedException;

    /**
     * Sets or removes the mark for which {@link #list} reports a segment as damaged. The segment is not changed.
     *
     * @throws IOException if the built-in engine cannot write or delete the mark, or pgBackRest cannot be started
     * @throws PostgresException if pgBackRest cannot read or change the repository
     * @throws InterruptedException if interrupted while pgBackRest runs; the mark may have been changed
     */
    void markSegment(String name, boolean damaged) throws IOException, PostgresException, InterruptedException;

    /**
     * Creates an empty file in the WAL archive. Its name starts with that of a segment.
     *
     * @throws IOException if the built-in engine cannot write the file, or pgBackRest cannot be started
     * @throws PostgresException if pgBackRest cannot read or change the repository
     * @throws InterruptedException if interrupted while pgBackRest runs; the file may have been created
     */
    void putMark(String name) throws IOException, PostgresException, InterruptedException;

    /**
     * Checks that a segment that {@link #restoreScript} has fetched equals the one that was archived.
     *
     * @throws IOException if the fetched file cannot be read, or pgBackRest cannot be started
     * @throws PostgresException if the checksums differ, or pgBackRest cannot list the archive
     * @throws InterruptedException if interrupted while pgBackRest runs
     */
    void verifySegment(String name, Path fetched) throws IOException, PostgresException, InterruptedException;

    /**
     * Returns the backup with the details of its defect that are too expensive for a listing.
     *
     * @throws IOException if pgBackRest cannot be started
     * @throws PostgresException if pgBackRest cannot read the backup's details
     * @throws InterruptedException if interrupted while pgBackRest runs
     */
    default Backup explain(Backup backup) throws IOException, PostgresException, InterruptedException {
        return backup;
    }

    /**
     * Sets an annotation, or removes it if the value is empty.
     *
     * @throws IOException if the built-in engine cannot read or rewrite the backup's description, or pgBackRest cannot
     *     be started
     * @throws PostgresException if pgBackRest does not find the backup, or cannot change the repository
     * @throws InterruptedException if interrupted while pgBackRest runs; the annotation may have been changed
     */
    void annotate(Backup backup, String name, String value) throws IOException, PostgresException, InterruptedException;

    /**
     * Repairs what the next backup or deletion would otherwise take for a reason to delete a damaged backup.
     *
     * @throws IOException if pgBackRest cannot be started
     * @throws PostgresException if a missing manifest cannot be restored from its copy. No backup or deletion may
     *     follow then
     * @throws InterruptedException if interrupted while pgBackRest runs; the repair may be incomplete
     */
    default void protectDamaged(BackupCatalog catalog) throws IOException, PostgresException, InterruptedException {}

    /**
     * Deletes a backup on which no other depends, but not its WAL.
     *
     * @throws IOException if the built-in engine cannot rename or delete the backup's directory, or pgBackRest cannot
     *     be started. The built-in engine never lists a partly deleted backup
     * @throws PostgresException if pgBackRest fails to expire the backup
     * @throws InterruptedException if interrupted while pgBackRest runs; the backup may have been deleted
     */
    void delete(Backup backup) throws IOException, PostgresException, InterruptedException;

    /**
     * Deletes the segments that the plan does not keep, and no timeline history file. The size is in bytes.
     *
     * @throws IOException if the built-in engine cannot list the archive or delete a segment, or pgBackRest cannot be
     *     started
     * @throws PostgresException if pgBackRest cannot list the archive or delete a segment
     * @throws InterruptedException if interrupted while pgBackRest runs. As after any failure, some expired segments
     *     may remain
     */
    void deleteWal(RetentionPlan plan, long segmentSize) throws IOException, PostgresException, InterruptedException;
}
