package dev.holdfast.agent.upgrade;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.AdminSession;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;
import org.postgresql.copy.CopyManager;
import org.postgresql.copy.CopyOut;

/**
 * Creates the replication slot of one database, and copies all rows as of the snapshot that the slot exports. The slot
 * then delivers exactly the later changes (PostgreSQL manual, "Logical Decoding Concepts: Exported Snapshots").
 * PostgreSQL's own table synchronization needs a worker and a slot for each table, and needs the keys beforehand.
 */
final class TableCopy {

    /** Lists the largest tables first, so that the jobs end at about the same time. */
    private static final String TABLES = """
            SELECT c.oid::regclass, %s, pg_table_size(c.oid) AS bytes,
                c.oid IN (SELECT objid FROM pg_depend WHERE classid = 'pg_class'::regclass AND deptype = 'e')
            FROM pg_publication AS p JOIN pg_publication_rel ON prpubid = p.oid JOIN pg_class AS c ON c.oid = prrelid
            WHERE pubname = 'holdfast_upgrade' ORDER BY bytes DESC""".formatted(Catalog.COPY_COLUMNS);

    /** Both databases have the same encoding, so nothing is converted. */
    private static final String OPTIONS = " (ENCODING 'SQL_ASCII')";

    /** The SQLSTATE classes of errors that a row or a definition causes, and that every later attempt would repeat. */
    private static final Pattern PERMANENT_ERRORS = Pattern.compile("(0A|22|23|2F|38|39|42|54|P0)...");

    private static final int BUFFER_BYTES = 1 << 16;

    private record Table(String name, String columns, long bytes, boolean belongsToExtension) {}

    /** The sessions of one job. The reader keeps the snapshot, and locks one table at a time. */
    private record Job(AdminSession reader, AdminSession writer) {}

    private final TaskContext task;
    private final String database;
    private final Subscription subscription;
    private long totalBytes;
    private long copiedBytes;

    TableCopy(TaskContext task, String database) throws SQLException {
        this.task = task;
        this.database = database;
        this.subscription = new Subscription(task, database);
    }

    /** Replaces the slot and the rows of an interrupted copy, because its snapshot is gone. */
    void run(int jobCount) throws SQLException, PostgresException, UpgradeInvalidatedException, InterruptedException {
        List<Table> tables = task.peer(database).rows(TABLES).stream()
                .map(row -> new Table(
                        row.get(0),
                        row.get(1),
                        Long.parseLong(row.get(2)),
                        row.get(3).equals("t")))
                .toList();
        totalBytes = tables.stream().mapToLong(Table::bytes).sum();
        List<Job> jobs = startJobs(Math.min(jobCount, tables.size()));
        task.report("Copying the rows of database " + database + ".");
        AdminSession local = task.local(database);
        Queue<Table> pending = new ConcurrentLinkedQueue<>();
        for (Table table : tables) {
            if (!table.belongsToExtension()) {
                pending.add(table);
                if (local.value("SELECT 1 WHERE pg_relation_size(?::regclass) > 0", table.name())
                        .isPresent()) {
                    local.execute("TRUNCATE ONLY " + table.name() + " CASCADE");
                }
            }
        }
        // Constraints and generated columns can read these tables, as the functions of PostGIS read spatial_ref_sys.
        for (Table table : tables) {
            if (table.belongsToExtension()) {
                local.execute("DELETE FROM ONLY " + table.name());
                copy(table, jobs.getFirst());
            }
        }
        task.inParallel(jobs, job -> {
            try (AdminSession _ = job.reader();
                    AdminSession _ = job.writer()) {
                for (Table table = pending.poll(); table != null; table = pending.poll()) {
                    copy(table, job);
                }
            }
            return job;
        });
    }

    private List<Job> startJobs(int count) throws SQLException, PostgresException, InterruptedException {
        task.report("Creating the replication slot of database " + database
                + ", which waits for the transactions that are open on the source.");
        List<Job> jobs = new ArrayList<>();
        try (AdminSession exporter = task.openPeerForReplication(database)) {
            String snapshot = subscription.createInitialSlot(exporter);
            while (jobs.size() < count) {
                Job job = new Job(task.openPeer(database), task.openLocal(database));
                job.reader().execute("SET synchronize_seqscans = off");
                job.reader()
                        .execute("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY; SET TRANSACTION SNAPSHOT "
                                + job.reader().literal(snapshot) + "; SAVEPOINT locks");
                // The commit that records the end of the copy flushes the earlier ones.
                job.writer().execute("SET synchronous_commit = off; SET xmloption = content; SET array_nulls = on");
                jobs.add(job);
            }
        }
        return jobs;
    }

    private void copy(Table table, Job job) throws SQLException, PostgresException, UpgradeInvalidatedException {
        try {
            String command = "COPY " + table.name() + table.columns();
            // The source's table is not locked while this one is waited for.
            CopyIn to = copyApi(job.writer()).copyIn(command + " FROM STDIN" + OPTIONS);
            transfer(copyApi(job.reader()).copyOut(command + " TO STDOUT" + OPTIONS), to);
            job.reader().execute("ROLLBACK TO locks");
        } catch (SQLException e) {
            String message = "Cannot copy table " + table.name() + " of database " + database + ": " + e.getMessage();
            if (PERMANENT_ERRORS.matcher(String.valueOf(e.getSQLState())).matches()) {
                throw new UpgradeInvalidatedException(message);
            }
            throw new PostgresException(message, e);
        }
        recordProgress(table);
    }

    /** The server sends one message for each row, and reads large messages much faster. */
    private static void transfer(CopyOut from, CopyIn to) throws SQLException {
        byte[] buffer = new byte[BUFFER_BYTES];
        int used = 0;
        for (byte[] row = from.readFromCopy(); row != null; row = from.readFromCopy()) {
            if (row.length > buffer.length - used) {
                to.writeToCopy(buffer, 0, used);
                used = 0;
            }
            if (row.length > buffer.length) {
                to.writeToCopy(row, 0, row.length);
            } else {
                System.arraycopy(row, 0, buffer, used, row.length);
                used += row.length;
            }
        }
        to.writeToCopy(buffer, 0, used);
        to.endCopy();
    }

    private static CopyManager copyApi(AdminSession session) throws SQLException {
        return session.connection().unwrap(PGConnection.class).getCopyAPI();
    }

    /** Also ends a copy early whose slot is lost. */
    private synchronized void recordProgress(Table table)
            throws SQLException, PostgresException, UpgradeInvalidatedException {
        long before = percent();
        copiedBytes += table.bytes();
        if (percent() > before) {
            subscription.requireSlot();
            task.report("Copied " + percent() + "% of database " + database + ".");
        }
    }

    private long percent() {
        return 10 * copiedBytes / Math.max(1, totalBytes) * 10;
    }
}
