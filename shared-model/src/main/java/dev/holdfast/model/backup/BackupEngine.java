package dev.holdfast.model.backup;

/** The program that writes and reads a repository. Neither can read a repository of the other. */
public enum BackupEngine {

    /** pgBackRest, which must be installed on every node. */
    PGBACKREST,

    /** The agent itself, which takes only full, uncompressed backups to an unencrypted directory. */
    BUILT_IN
}
