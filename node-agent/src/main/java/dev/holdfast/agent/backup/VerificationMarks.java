package dev.holdfast.agent.backup;

import dev.holdfast.agent.backup.storage.DamagedBackupException;
import dev.holdfast.agent.backup.storage.Repository;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.api.VisibleText;
import dev.holdfast.model.backup.Backup;
import dev.holdfast.model.backup.BackupDefect;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Records in the repository what reading a backup has shown, so that retention and later restores find it. */
final class VerificationMarks {

    private static final int MAX_DETAIL_LENGTH = 500;

    /**
     * Why a verification failed.
     *
     * @param damaged the labels of the backups that it has shown to be damaged; empty if the cause may lie elsewhere
     */
    record Finding(List<String> damaged, String detail) {}

    private VerificationMarks() {}

    /** Marks the backup as verified if there is no finding, and returns further reasons for the verification to fail. */
    static List<String> record(Repository repository, Backup backup, Instant startedAt, Optional<Finding> finding)
            throws InterruptedException {
        try {
            if (finding.isPresent()) {
                recordFailure(repository, backup, finding.get());
                return List.of();
            }
            if (backup.defect().isPresent()) {
                repository.annotate(backup, Repository.DEFECT, "");
                // amcheck does not read every page, so it cannot disprove the defects that remain.
                Optional<Backup> corrupt =
                        repository.list().backup(backup.label()).filter(Backup::corrupt);
                if (corrupt.isPresent()) {
                    return List.of(corrupt.get().describeCorruption());
                }
            }
            repository.annotate(backup, Repository.VERIFIED, startedAt.toString());
            return List.of();
        } catch (IOException | PostgresException e) {
            return List.of("Cannot record the result in the repository: " + JobRunner.describe(e));
        }
    }

    private static void recordFailure(Repository repository, Backup backup, Finding finding)
            throws IOException, PostgresException, InterruptedException {
        String detail = "A verification failed: " + VisibleText.sanitize(finding.detail(), MAX_DETAIL_LENGTH);
        if (!finding.damaged().isEmpty()) {
            markDamaged(repository, finding.damaged(), detail);
        } else if (!backup.corrupt()) {
            mark(repository, backup, BackupDefect.Kind.FAILED_VERIFICATION, detail);
        }
    }

    /** Marks the backups that hold the damaged files as corrupt, and returns a sentence that says whether it could. */
    static String recordDamage(Repository repository, DamagedBackupException damage) throws InterruptedException {
        try {
            markDamaged(
                    repository, damage.labels(), VisibleText.sanitize(JobRunner.describe(damage), MAX_DETAIL_LENGTH));
            return "It is now marked as corrupt, and the next attempt will not use it.";
        } catch (IOException | PostgresException e) {
            return "It cannot be marked as corrupt: " + JobRunner.describe(e);
        }
    }

    private static void markDamaged(Repository repository, List<String> labels, String detail)
            throws IOException, PostgresException, InterruptedException {
        for (Backup backup : repository.list().backups()) {
            if (labels.contains(backup.label())) {
                mark(repository, backup, BackupDefect.Kind.DAMAGED_FILES, detail);
            }
        }
    }

    private static void mark(Repository repository, Backup backup, BackupDefect.Kind kind, String detail)
            throws IOException, PostgresException, InterruptedException {
        repository.annotate(backup, Repository.DEFECT, Repository.formatDefect(new BackupDefect(kind, detail)));
    }
}
