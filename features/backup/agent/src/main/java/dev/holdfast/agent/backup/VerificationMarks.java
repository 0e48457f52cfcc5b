package dev.holdfast.agent.backup;

import dev.holdfast.agent.backup.storage.DamagedBackupException;
import dev.holdfast.agent.backup.storage.Repository;
import dev.holdfast.agent.postgres.Job;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.api.VisibleText;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.recovery.Backup;
import dev.holdfast.model.recovery.BackupDefect;
import dev.holdfast.model.recovery.RecoveryTarget;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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

    /** Returns the position of the backup's recorded failure if a verification stopped before it, and so cannot clear it. */
    static Optional<Lsn> findUnreachedFailure(Backup backup, RecoveryTarget target, Optional<Lsn> reached) {
        if (target.replaysAllWal() && target.timeline().isEmpty()) {
            return Optional.empty();
        }
        return backup.defect().flatMap(BackupDefect::position).filter(reached.orElse(Lsn.ZERO)::isBefore);
    }

    /** Marks the backup as verified, and returns further reasons for the verification to fail. */
    static List<String> recordSuccess(Repository repository, Backup backup, Instant startedAt)
            throws InterruptedException {
        try {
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
            return cannotRecord(e);
        }
    }

    /**
     * Marks the backup or the damaged ones, and returns further reasons for the verification to fail.
     *
     * @param position how far a verification must replay to disprove the finding; empty if any target does
     */
    static List<String> recordFailure(Repository repository, Backup backup, Finding finding, Optional<Lsn> position)
            throws InterruptedException {
        Optional<Lsn> furthest = Stream.concat(
                        position.stream(), backup.defect().flatMap(BackupDefect::position).stream())
                .max(Lsn::compareTo);
        String detail =
                BackupDefect.describeVerification(furthest, VisibleText.sanitize(finding.detail(), MAX_DETAIL_LENGTH));
        try {
            if (!finding.damaged().isEmpty()) {
                markDamaged(repository, finding.damaged(), detail);
            } else if (!backup.corrupt()) {
                mark(repository, backup, BackupDefect.Kind.FAILED_VERIFICATION, detail);
            }
            return List.of();
        } catch (IOException | PostgresException e) {
            return cannotRecord(e);
        }
    }

    private static List<String> cannotRecord(Exception cause) {
        return List.of("Cannot record the result in the repository: " + Job.describe(cause));
    }

    /** Marks the backups that hold the damaged files as corrupt, and returns a sentence that says whether it could. */
    static String recordDamage(Repository repository, DamagedBackupException damage) throws InterruptedException {
        try {
            markDamaged(repository, damage.labels(), VisibleText.sanitize(Job.describe(damage), MAX_DETAIL_LENGTH));
            return "It is now marked as corrupt, and the next attempt will not use it.";
        } catch (IOException | PostgresException e) {
            return "It cannot be marked as corrupt: " + Job.describe(e);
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
