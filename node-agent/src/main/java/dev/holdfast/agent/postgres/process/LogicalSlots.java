package dev.holdfast.agent.postgres.process;

import dev.holdfast.agent.postgres.PostgresException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Supports logical replication slots across failovers (PostgreSQL manual, "Logical Replication Failover"). */
public final class LogicalSlots {

    private static final Logger log = LoggerFactory.getLogger(LogicalSlots.class);

    /**
     * Selects the names of the slots that the server has as a primary, or would keep if it were promoted. Columns that exist
     * only since version 17 are read through JSON.
     */
    static final String USABLE = """
            SELECT string_agg(slot_name, ' ' ORDER BY slot_name) FROM pg_replication_slots AS s
            WHERE slot_type = 'logical' AND NOT temporary AND wal_status IS DISTINCT FROM 'lost'
              AND (NOT pg_is_in_recovery() OR to_jsonb(s) ->> 'synced' = 'true' AND to_jsonb(s) ->> 'invalidation_reason' IS NULL)""";

    private LogicalSlots() {}

    /**
     * Drops the failover slots that a standby still has from its time as the primary. On PostgreSQL 18.6 they stop all slot
     * synchronization and hold back {@code catalog_xmin}. Slots that were created on the standby itself are kept.
     */
    public static void dropOrphans(LocalServer standby) throws PostgresException {
        standby.queryValue("""
                        SELECT string_agg(slot_name, ', ') FROM (
                            SELECT slot_name, pg_drop_replication_slot(slot_name) FROM pg_replication_slots AS s
                            WHERE pg_is_in_recovery() AND slot_type = 'logical' AND NOT active
                              AND to_jsonb(s) ->> 'failover' = 'true' AND to_jsonb(s) ->> 'synced' = 'false') AS dropped""")
                .ifPresent(names -> log.info("Dropped the failover slots of the former primary: {}", names));
    }
}
