package dev.holdfast.agent.upgrade;

import static dev.holdfast.agent.postgres.UpgradeNames.NAME;
import static dev.holdfast.agent.postgres.UpgradeNames.SLOT_PREFIX;

import dev.holdfast.agent.postgres.LibpqQuoting;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.config.ManagedSettings;
import dev.holdfast.agent.postgres.process.AdminSession;
import dev.holdfast.agent.postgres.process.ServerLog;
import dev.holdfast.model.postgres.ReplicationSlot;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The logical replication of one database from the other cluster to this one. */
final class Subscription {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(2);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);

    /** The launcher can wait for {@code wal_retrieve_retry_interval}, which is five seconds by default. */
    private static final Duration WORKER_START = Duration.ofSeconds(7);

    private static final Duration WORKER_POLL_INTERVAL = Duration.ofMillis(100);
    private static final int LOG_LINES = 40;
    private static final int MAX_WORKER_ERRORS = 5;

    private static final String OWN = """
            (SELECT oid FROM pg_subscription WHERE subname = 'holdfast_upgrade'
                AND subdbid = (SELECT oid FROM pg_database WHERE datname = current_database()))""";

    private final TaskContext task;
    private final String database;
    private final AdminSession local;

    Subscription(TaskContext task, String database) throws SQLException {
        this.task = task;
        this.database = database;
        this.local = task.local(database);
    }

    boolean exists() throws SQLException {
        return local.value("SELECT " + OWN).isPresent();
    }

    /** Returns the name of the slot of this stream on the server of the session. */
    private static String slotName(AdminSession publisher, int stream) throws SQLException {
        return SLOT_PREFIX + stream + "_"
                + publisher
                        .value("SELECT oid FROM pg_database WHERE datname = current_database()")
                        .orElseThrow();
    }

    private String peerSlot() throws SQLException, PostgresException {
        return slotName(task.peer(database), task.request().stream());
    }

    /**
     * Creates the slot of the initial copy on the source, in place of any earlier one.
     *
     * @param exporter a replication session, which keeps the snapshot until its next command
     * @return the name of the snapshot that has exactly the transactions that the slot does not deliver
     */
    String createInitialSlot(AdminSession exporter) throws SQLException, PostgresException, InterruptedException {
        new UpgradeRemoval(task).dropSlots(task.peer(database));
        String options = hasFailoverSlots(task.peer(database)) ? "(SNAPSHOT 'export', FAILOVER)" : "EXPORT_SNAPSHOT";
        return exporter.rows("CREATE_REPLICATION_SLOT " + peerSlot() + " LOGICAL pgoutput " + options)
                .getFirst()
                .get(2);
    }

    /** Subscribes to the slot of the initial copy or of the last cutover, unless the subscription exists. */
    void follow() throws SQLException, PostgresException, UpgradeInvalidatedException {
        if (!exists()) {
            requireSlot();
            create();
        }
    }

    /**
     * Commits are asynchronous, because one worker that waits for standbys could not keep up with many clients. The
     * cutover flushes them, and requires a new data comparison after a failover.
     */
    private void create() throws SQLException, PostgresException {
        local.execute(
                "CREATE SUBSCRIPTION %1$s CONNECTION %2$s PUBLICATION %1$s WITH (slot_name = %3$s, streaming = off, create_slot = false, copy_data = false%4$s)"
                        .formatted(NAME, local.literal(conninfo()), peerSlot(), applyAsSuperuser()));
    }

    /** A former primary could serve its old slot as a standby, which would stop it from synchronizing slots. */
    private String conninfo() throws PostgresException {
        return task.peerConninfo(database) + " target_session_attrs=primary password="
                + LibpqQuoting.quote(task.password()) + ManagedSettings.KEEPALIVES;
    }

    /** Connects the subscription to the publisher's current primary, which must have the slot. */
    private void reconnect() throws SQLException, PostgresException {
        String conninfo = conninfo();
        if (!local.value("SELECT subconninfo FROM pg_subscription WHERE oid = " + OWN)
                .equals(Optional.of(conninfo))) {
            local.execute("ALTER SUBSCRIPTION " + NAME + " CONNECTION " + local.literal(conninfo));
        }
    }

    private static boolean hasFailoverSlots(AdminSession publisher) throws SQLException {
        return Catalog.majorVersion(publisher) >= ReplicationSlot.FIRST_VERSION_WITH_FAILOVER;
    }

    /**
     * Lets the publisher's slots advance even if it is idle. A standby keeps its copy of a slot only once the original has
     * passed the point at which the copy was created (PostgreSQL manual, "Replication Slot Synchronization").
     */
    static void advanceSlots(AdminSession publisher) throws SQLException {
        if (hasFailoverSlots(publisher)) {
            publisher.execute("SELECT pg_current_xact_id()");
            publisher.execute("SELECT pg_log_standby_snapshot()");
        }
    }

    /**
     * From PostgreSQL 16 on, changes are applied as the owner of each table, which fails if row-level security is forced
     * on that role. Only such a database is applied as a superuser, as in earlier versions.
     */
    private String applyAsSuperuser() throws SQLException {
        return local.value("""
                SELECT ', run_as_owner = true' FROM pg_class
                WHERE relrowsecurity AND relforcerowsecurity AND current_setting('server_version_num')::int >= 160000""").orElse("");
    }

    /** Creates the slot from which the other cluster can follow this one. */
    void createReverseSlot() throws SQLException {
        String slot = slotName(local, task.request().attempt());
        local.rows("""
                SELECT pg_create_logical_replication_slot(?, 'pgoutput'%s)
                WHERE NOT EXISTS (SELECT FROM pg_replication_slots WHERE slot_name = ?)""".formatted(hasFailoverSlots(local) ? ", failover => true" : ""), slot, slot);
    }

    /** Checks that the replication can deliver every change, also from a new primary, and returns its lag in bytes. */
    long requireIntact() throws SQLException, PostgresException, UpgradeInvalidatedException {
        long lag = requireSlot();
        if (!exists()) {
            throw new UpgradeInvalidatedException("The subscription " + NAME + " of database " + database + " is gone");
        }
        reconnect();
        if (local.value("SELECT 1 FROM pg_subscription_rel WHERE srsubid = " + OWN + " AND srsubstate <> 'r'")
                .isPresent()) {
            throw new PostgresException("Some tables of database " + database + " are still being copied");
        }
        return lag;
    }

    /**
     * Waits for the table synchronization with which version 0.1.0 copied the rows. Fails if its workers keep failing
     * while no table is completed.
     */
    void awaitTables() throws SQLException, PostgresException, UpgradeInvalidatedException, InterruptedException {
        long fewestPending = Long.MAX_VALUE;
        long earlierErrors = 0;
        while (true) {
            List<String> row = local.rows("""
                    SELECT count(*), (SELECT coalesce(sum(sync_error_count + apply_error_count), 0) FROM pg_stat_subscription_stats WHERE subid = %1$s)
                    FROM pg_subscription_rel WHERE srsubid = %1$s AND srsubstate <> 'r'""".formatted(OWN)).getFirst();
            long pending = Long.parseLong(row.get(0));
            long errors = Long.parseLong(row.get(1));
            if (pending == 0) {
                return;
            }
            requireSlot();
            reconnect();
            if (pending < fewestPending) {
                fewestPending = pending;
                earlierErrors = errors;
            } else if (errors - earlierErrors >= MAX_WORKER_ERRORS) {
                throw new PostgresException("The copy of database " + database + " keeps failing. " + lastError());
            }
            task.report("Waiting for the remaining tables of database " + database + " to be copied.");
            task.sleep(CHECK_INTERVAL);
        }
    }

    /** Checks that the apply worker is connected, and gives a new one the time to start. */
    void awaitRunning() throws SQLException, PostgresException, InterruptedException {
        BooleanSupplier isOver = task.deadline(WORKER_START);
        while (!isRunning() && !isOver.getAsBoolean()) {
            task.sleep(WORKER_POLL_INTERVAL);
        }
        requireRunning();
    }

    private boolean isRunning() throws SQLException {
        return local.value("SELECT 1 FROM pg_stat_subscription WHERE received_lsn IS NOT NULL AND subid = " + OWN)
                .isPresent();
    }

    private void requireRunning() throws SQLException, PostgresException {
        if (!isRunning()) {
            throw new PostgresException("The subscription of database " + database + " is not running. " + lastError());
        }
    }

    /** Checks that the publisher has kept every change, and returns the lag in bytes. */
    long requireSlot() throws SQLException, PostgresException, UpgradeInvalidatedException {
        String slot = peerSlot();
        List<List<String>> rows = task.peer(database).rows("""
                SELECT wal_status, coalesce(pg_current_wal_lsn() - confirmed_flush_lsn, 0)::bigint
                FROM pg_replication_slots WHERE slot_name = ?""", slot);
        if (rows.isEmpty()) {
            throw new UpgradeInvalidatedException(
                    "The replication slot " + slot + " of database " + database + " is gone");
        }
        if (rows.getFirst().getFirst().equals("lost")) {
            throw new UpgradeInvalidatedException("The replication slot " + slot + " of database " + database
                    + " was invalidated, because the subscriber fell behind by more than max_slot_wal_keep_size");
        }
        return Long.parseLong(rows.getFirst().get(1));
    }

    /** Waits until every transaction that the publisher has committed so far is applied here. */
    void catchUp() throws SQLException, PostgresException, UpgradeInvalidatedException, InterruptedException {
        String token = writeMarker(task.peer(database));
        while (!awaitMarker(token, CHECK_INTERVAL)) {
            requireIntact();
            requireRunning();
            task.report("Waiting for database " + database + " to catch up.");
        }
    }

    static String writeMarker(AdminSession publisher) throws SQLException {
        return publisher
                .value("UPDATE holdfast_upgrade.marker SET token = gen_random_uuid() RETURNING token")
                .orElseThrow();
    }

    boolean awaitMarker(String token, Duration timeout) throws SQLException, InterruptedException {
        BooleanSupplier isOver = task.deadline(timeout);
        while (local.value("SELECT 1 FROM holdfast_upgrade.marker WHERE token = ?::uuid", token)
                .isEmpty()) {
            if (isOver.getAsBoolean()) {
                return false;
            }
            task.sleep(POLL_INTERVAL);
        }
        return true;
    }

    /** PostgreSQL reports the errors of its workers only in the log. */
    private String lastError() {
        return new ServerLog(task.server().settings().logFile())
                .lastError(LOG_LINES)
                .map(error -> "Last error on " + task.request().node() + ": " + error)
                .orElse("See the server log of " + task.request().node());
    }
}
