package dev.holdfast.model.backup;

/** What a backup copies. */
public enum BackupType {
    /** All files. */
    FULL,
    /** The files that changed since the last full backup. */
    DIFFERENTIAL,
    /** The files that changed since the last backup of any type. */
    INCREMENTAL
}
