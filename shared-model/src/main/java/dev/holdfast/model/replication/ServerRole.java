package dev.holdfast.model.replication;

/** The replication role of a database server. */
public enum ServerRole {
    PRIMARY,
    STANDBY
}
