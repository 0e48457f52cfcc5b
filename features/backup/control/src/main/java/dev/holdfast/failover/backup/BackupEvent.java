package dev.holdfast.failover.backup;

import dev.holdfast.model.journal.JournalEventType;

/** The journal events of backups, in addition to those of their operations. */
public enum BackupEvent implements JournalEventType {
    BACKUPS_ENABLED,
    /** Each declared repository receives WAL and has a backup. */
    BACKUPS_RUNNING,
    BACKUPS_DISABLED,
    BACKUPS_DEGRADED,
    BACKUPS_RECOVERED,
    BACKUP_VERIFIED,
    BACKUP_VERIFICATION_FAILED
}
