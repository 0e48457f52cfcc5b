package dev.holdfast.agent.postgres.process;

import dev.holdfast.agent.postgres.process.ServerObservation.Receiver;
import dev.holdfast.agent.postgres.process.ServerObservation.Standby;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.ReplicationSlot;
import dev.holdfast.model.postgres.SlotName;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Reads a {@link ServerObservation} from a connection. */
final class ObservationQuery {

    private static final String OBSERVE = """
            SELECT pg_is_in_recovery() AS in_recovery,
                CASE WHEN pg_is_in_recovery()
                    THEN greatest((pg_control_checkpoint()).timeline_id,
                        (pg_control_recovery()).min_recovery_end_timeline, r.received_tli)
                    ELSE ('x' || substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8))::bit(32)::int END AS timeline,
                CASE WHEN NOT pg_is_in_recovery() THEN pg_current_wal_lsn() END AS written,
                CASE WHEN pg_is_in_recovery()
                    THEN greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn())
                    ELSE pg_current_wal_flush_lsn() END AS flushed,
                CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() END AS replayed,
                r.pid IS NOT NULL AS has_receiver, r.status, r.sender_host, r.sender_port, r.latest_end_lsn,
                current_setting('primary_conninfo') AS primary_conninfo,
                current_setting('synchronous_standby_names') AS synchronous_standby_names,
                current_setting('server_version_num')::int AS server_version,
                pg_postmaster_start_time()::text AS started_at,
                pg_size_bytes(current_setting('wal_segment_size')) AS segment_size,
                (pg_control_system()).system_identifier::text AS system_identifier,
                NOT pg_is_in_recovery() OR pg_last_wal_receive_lsn() IS NOT NULL
                    OR EXISTS (SELECT FROM pg_stat_activity WHERE backend_type = 'startup'
                        AND wait_event IN ('RecoveryRetrieveRetryInterval', 'RecoveryWalStream')) AS end_known,
                   (extract(epoch FROM current_setting('recovery_min_apply_delay')::interval) * 1000)::bigint AS apply_delay
            FROM (SELECT 1) AS one LEFT JOIN pg_stat_wal_receiver AS r ON true""";

    private static final String STANDBYS = """
            SELECT application_name, state, sync_state, sent_lsn, write_lsn, flush_lsn, replay_lsn, reply_time
            FROM pg_stat_replication WHERE NOT (application_name = '%s' AND state = 'startup')""".formatted(PostgresClient.APPLICATION_NAME);

    /** Columns that exist only since version 17 are read through JSON. */
    private static final String SLOTS = """
            SELECT slot_name, slot_type = 'logical' AS logical, active,
                to_jsonb(s) ->> 'failover' = 'true' AS failover, to_jsonb(s) ->> 'synced' = 'true' AS synced,
                wal_status = 'lost' OR to_jsonb(s) ->> 'invalidation_reason' IS NOT NULL
                    OR to_jsonb(s) ->> 'conflicting' = 'true' AS invalidated,
                greatest(0, CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_lsn() END
                    - restart_lsn)::bigint AS retained_bytes,
                greatest(age(xmin), age(catalog_xmin)) AS xmin_age
            FROM pg_replication_slots AS s WHERE NOT temporary ORDER BY slot_name""";

    private ObservationQuery() {}

    static ServerObservation observe(Connection connection) throws SQLException {
        List<Standby> standbys = PostgresClient.query(connection, STANDBYS, (row, _) -> readStandby(row));
        List<ReplicationSlot> slots = PostgresClient.query(connection, SLOTS, (row, _) -> readSlot(row));
        return PostgresClient.query(connection, OBSERVE, (row, _) -> readObservation(row, standbys, slots))
                .getFirst();
    }

    private static ServerObservation readObservation(ResultSet row, List<Standby> standbys, List<ReplicationSlot> slots)
            throws SQLException {
        Optional<Receiver> receiver = row.getBoolean("has_receiver")
                ? Optional.of(new Receiver(
                        readText(row, "status"),
                        readText(row, "sender_host"),
                        row.getInt("sender_port"),
                        readLsn(row, "latest_end_lsn")))
                : Optional.empty();
        return new ServerObservation(
                row.getBoolean("in_recovery"),
                row.getLong("timeline"),
                readLsn(row, "written"),
                readLsn(row, "flushed"),
                readLsn(row, "replayed"),
                receiver,
                readText(row, "primary_conninfo"),
                readText(row, "synchronous_standby_names"),
                readText(row, "system_identifier"),
                row.getInt("server_version"),
                readText(row, "started_at"),
                row.getLong("segment_size"),
                row.getBoolean("end_known"),
                standbys,
                slots,
                Duration.ofMillis(row.getLong("apply_delay")));
    }

    private static ReplicationSlot readSlot(ResultSet row) throws SQLException {
        String name = readText(row, "slot_name");
        ReplicationSlot.Kind physical =
                name.startsWith(SlotName.PREFIX) ? ReplicationSlot.Kind.STANDBY : ReplicationSlot.Kind.PHYSICAL;
        boolean invalidated = row.getBoolean("invalidated");
        return new ReplicationSlot(
                name,
                row.getBoolean("logical") ? ReplicationSlot.Kind.LOGICAL : physical,
                row.getBoolean("failover"),
                row.getBoolean("synced"),
                row.getBoolean("active"),
                invalidated,
                invalidated ? 0 : row.getLong("retained_bytes"),
                invalidated
                        ? Optional.empty()
                        : Optional.ofNullable(row.getString("xmin_age")).map(Long::valueOf));
    }

    private static Standby readStandby(ResultSet row) throws SQLException {
        return new Standby(
                readText(row, "application_name"),
                readText(row, "state"),
                readText(row, "sync_state"),
                readLsn(row, "sent_lsn"),
                readLsn(row, "write_lsn"),
                readLsn(row, "flush_lsn"),
                readLsn(row, "replay_lsn"),
                readText(row, "reply_time"));
    }

    private static Optional<Lsn> readLsn(ResultSet row, String column) throws SQLException {
        return Optional.ofNullable(row.getString(column)).map(Lsn::parse);
    }

    static String readText(ResultSet row, String column) throws SQLException {
        return Objects.requireNonNullElse(row.getString(column), "");
    }
}
