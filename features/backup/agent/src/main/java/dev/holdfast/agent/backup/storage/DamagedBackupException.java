package dev.holdfast.agent.backup.storage;

import dev.holdfast.agent.postgres.PostgresException;
import java.util.List;

/** Thrown when a restore has found files of a backup to be missing or damaged, as opposed to unreachable. */
public final class DamagedBackupException extends PostgresException {

    private static final long serialVersionUID = 1L;

    private final String[] labels;

    DamagedBackupException(String restored, List<String> labels, String finding) {
        super("Backup " + restored + " is damaged: " + finding);
        this.labels = labels.toArray(String[]::new);
    }

    /** Returns the labels of the backups that hold the files, which may be dependencies of the restored one. */
    public List<String> labels() {
        return List.of(labels);
    }
}
