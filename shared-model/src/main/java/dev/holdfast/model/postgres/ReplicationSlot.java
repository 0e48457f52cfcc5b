package dev.holdfast.model.postgres;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import java.util.Optional;

/**
 * A persistent replication slot of a server (PostgreSQL manual, {@code pg_replication_slots}).
 *
 * @param name name of the slot
 * @param kind {@code STANDBY} for a physical slot that Holdfast created, otherwise {@code PHYSICAL} or {@code LOGICAL}
 * @param failover whether the slot is meant to be synchronized to standbys. Always false before PostgreSQL 17.
 * @param synced whether the slot was synchronized from a primary. Stays true after a promotion.
 * @param active whether a client uses the slot
 * @param invalidated whether the slot is unusable, because WAL or rows that it needs were removed
 * @param retainedBytes bytes of WAL that the slot retains
 * @param xminAge age in transactions of the oldest row version that the slot protects from vacuum. Absent if there is
 *     none.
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

    /** The start of the names of the slots of a major upgrade. Those of standbys start with {@code holdfast_}. */
    public static final String UPGRADE_PREFIX = "upgrade_holdfast_";

    /** The first major version of PostgreSQL that has failover slots. */
    public static final int FIRST_VERSION_WITH_FAILOVER = 17;

    /** The parameter that makes a standby synchronize failover slots. */
    public static final String SYNCHRONIZATION_PARAMETER = "sync_replication_slots";

    /** The kinds of slots. */
    public enum Kind {
        /** A physical slot that an agent created for a standby. */
        STANDBY,
        /** Any other physical slot, such as that of a backup tool. */
        @JsonEnumDefaultValue
        PHYSICAL,
        LOGICAL
    }
}
