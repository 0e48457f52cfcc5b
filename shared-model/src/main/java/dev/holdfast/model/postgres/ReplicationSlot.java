package dev.holdfast.model.postgres;

import java.util.Optional;

/**
 * A persistent replication slot of a server (PostgreSQL manual, {@code pg_replication_slots}).
 *
 * @param failover whether the slot is meant to be synchronized to standbys; always false before PostgreSQL 17
 * @param synced whether it was synchronized from a primary; stays true after a promotion
 * @param active whether a client uses it
 * @param invalidated whether it is unusable, because WAL or rows that it needs were removed
 * @param retainedBytes the WAL that it retains; zero if none
 * @param xminAge the age in transactions of the oldest row version that it protects from vacuum; empty if none
 */
public record ReplicationSlot(
        String name,
        Kind kind,
        boolean failover,
        boolean synced,
        boolean active,
        boolean invalidated,
        long retainedBytes,
        Optional<Long> xminAge) {

    /** The kinds of slots. */
    public enum Kind {
        /** A physical slot that an agent created for a standby. */
        STANDBY,
        /** Any other physical slot, such as that of a backup tool. */
        PHYSICAL,
        LOGICAL
    }
}
