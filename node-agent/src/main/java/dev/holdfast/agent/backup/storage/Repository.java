package dev.holdfast.agent.backup.storage;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.model.backup.Backup;
import dev.holdfast.model.backup.BackupCatalog;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.backup.RetentionPlan;
import java.io.IOException;
import java.nio.file.Path;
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

    /**
     * What a repository holds besides WAL.
     *
     * @param systemIdentifier of the database; empty if the repository has not been initialized for the cluster
     * @param labels of the backups
     */
    record Summary(Optional<String> systemIdentifier, Set<String> labels) {}

    /** Reads the repository without listing its WAL, in a time that does not grow with the archive. */
    Summary summarize() throws IOException, PostgresException, InterruptedException;

    /** Lists the backups and all WAL, which can take many minutes. */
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

    /** Backs up the local primary. The backup is listed only when its WAL is archived. */
    void backUp(BackupType type, Map<String, String> annotations, Progress progress)
            throws IOException, PostgresException, InterruptedException;

    /** Copies a backup to an empty directory, and fails with the name of any file whose checksum is wrong. */
    void restore(Backup backup, Path target, Progress progress)
            throws IOException, PostgresException, InterruptedException;

    /** Fails if a segment that {@link #restoreScript} has fetched differs from the one that was archived. */
    void verifySegment(String name, Path fetched) throws IOException, PostgresException, InterruptedException;

    /** Sets an annotation, or removes it if the value is empty. */
    void annotate(Backup backup, String name, String value) throws IOException, PostgresException, InterruptedException;

    /** Deletes the expired backups, and the WAL that the remaining ones do not need. */
    void expire(BackupCatalog catalog, RetentionPlan plan) throws IOException, PostgresException, InterruptedException;
}
