package dev.holdfast.api.agent;

/** The replication role of a PostgreSQL server. */
public enum PostgresRole {
    PRIMARY,
    STANDBY
}
