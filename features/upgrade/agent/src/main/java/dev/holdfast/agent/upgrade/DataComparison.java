package dev.holdfast.agent.upgrade;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.AdminSession;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;
import org.postgresql.copy.CopyOut;

/**
 * Compares the tables of one database with the publisher's while applications write. Writes wait for a moment, until
 * the subscriber has applied them all and both servers have taken a snapshot. The checksums are computed from
 * {@code COPY}, which unlike a query evaluates no expression that the owner of a table has defined.
 */
final class DataComparison {

    /** How long writes may wait for the subscriber. */
    private static final Duration MAX_PAUSE = Duration.ofMillis(300);

    /** How long each attempt may wait for write transactions to end, in milliseconds. New ones wait meanwhile. */
    private static final List<Integer> LOCK_TIMEOUTS = List.of(200, 200, 200, 500, 500, 1000, 1000, 2000, 2000, 5000);

    /** {@code TRUNCATE} is visible to older snapshots, so a difference counts only if it persists. */
    private static final int ROUNDS = 3;

    private static final String BEGIN_SNAPSHOT =
            "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY; SELECT 1; SAVEPOINT locks";

    private static final String TABLES = "SELECT oid::regclass, %s FROM %s AS c WHERE relkind = 'r' ORDER BY oid"
            .formatted(Catalog.COPY_COLUMNS, Catalog.USER_RELATIONS);

    /** The tables and rows that were found equal. */
    record Totals(long tables, long rows) {}

    /** The number of rows, and a sum over them that does not depend on their order. */
    private record Checksum(long rows, long sum) {}

    private record Table(String name, String columns) {}

    private final TaskContext task;
    private final String database;
    private final Subscription subscription;

    DataComparison(TaskContext task, String database) throws SQLException {
        this.task = task;
        this.database = database;
        this.subscription = new Subscription(task, database);
    }

    Totals run() throws SQLException, PostgresException, UpgradeInvalidatedException, InterruptedException {
        AdminSession local = task.local(database);
        AdminSession peer = task.peer(database);
        List<Table> all = local.rows(TABLES).stream()
                .map(row -> new Table(row.getFirst(), row.get(1)))
                .toList();
        List<Table> remaining = all;
        long rows = 0;
        for (int round = 0; round < ROUNDS && !remaining.isEmpty(); round++) {
            takeSnapshots(local, peer);
            task.report("Comparing the tables of database " + database + ".");
            List<Table> tables = remaining;
            List<List<Checksum>> sides = task.inParallel(List.of(local, peer), session -> checksums(session, tables));
            remaining = new ArrayList<>();
            for (int i = 0; i < tables.size(); i++) {
                if (sides.getFirst().get(i).equals(sides.getLast().get(i))) {
                    rows += sides.getFirst().get(i).rows();
                } else {
                    remaining.add(tables.get(i));
                }
            }
        }
        if (!remaining.isEmpty()) {
            throw new UpgradeInvalidatedException("The two clusters have different rows in database " + database + ": "
                    + Catalog.summarize(remaining.stream().map(Table::name).toList()));
        }
        return new Totals(all.size(), rows);
    }

    private void takeSnapshots(AdminSession local, AdminSession peer)
            throws SQLException, PostgresException, UpgradeInvalidatedException, InterruptedException {

        try (AdminSession barrier = task.openPeer(database)) {
            // The publisher ends the pause itself if this agent hangs.
            barrier.execute(Guards.BRIEF_LOCK_WAIT + "; SET idle_in_transaction_session_timeout = '2s'");
            for (int lockTimeout : LOCK_TIMEOUTS) {
                subscription.catchUp();
                boolean isLevel = Guards.tryLocking(
                                barrier,
                                "BEGIN; SET LOCAL lock_timeout = " + lockTimeout + "; LOCK holdfast_upgrade.fence")
                        && subscription.awaitMarker(Subscription.writeMarker(peer), MAX_PAUSE);
                if (isLevel) {
                    peer.execute(BEGIN_SNAPSHOT);
                    local.execute(BEGIN_SNAPSHOT);
                }
                // Fails if the lock was lost in the meantime.
                barrier.execute("ROLLBACK");
                if (isLevel) {
                    return;
                }
                task.sleep(Duration.ofSeconds(2));
            }
        }
        throw new PostgresException(
                "Cannot take equal snapshots of database " + database
                        + ", because its write transactions take more than 5 s, or the subscriber lags. Try again at a quieter time, or skip the comparison if there is an earlier one");
    }

    private static List<Checksum> checksums(AdminSession session, List<Table> tables) throws SQLException {
        CopyManager copy = session.connection().unwrap(PGConnection.class).getCopyAPI();
        List<Checksum> checksums = new ArrayList<>();
        CRC32C crc = new CRC32C();
        for (Table table : tables) {
            CopyOut out = copy.copyOut("COPY " + table.name() + table.columns() + " TO STDOUT (ENCODING 'SQL_ASCII')");
            long rows = 0;
            long sum = 0;
            for (byte[] row = out.readFromCopy(); row != null; row = out.readFromCopy()) {
                crc.reset();
                crc.update(row);
                rows++;
                // A CRC is linear, so two rows that swap a value could otherwise keep their sum.
                sum += crc.getValue() * (crc.getValue() + row.length);
            }
            checksums.add(new Checksum(rows, sum));
            session.execute("ROLLBACK TO locks");
        }
        session.execute("COMMIT");
        return checksums;
    }
}
