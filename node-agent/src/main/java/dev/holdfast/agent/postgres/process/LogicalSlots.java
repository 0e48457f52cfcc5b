package dev.holdfast.agent.postgres.process;

import dev.holdfast.agent.postgres.PostgresException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Supports logical replication slots across failovers (PostgreSQL manual, "Logical Replication Failover"). */
public final class LogicalSlots {

    private static final Logger log = LoggerFactory.getLogger(LogicalSlots.class);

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
