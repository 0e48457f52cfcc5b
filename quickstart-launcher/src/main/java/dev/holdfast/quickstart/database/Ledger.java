package dev.holdfast.quickstart.database;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.BitSet;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * Writes 20 rows per second to the sample database through the gateway, and tracks which ones were acknowledged. After
 * a write outage, it logs the duration and verifies that every acknowledged row still exists.
 */
public final class Ledger implements Runnable {

    /** The password is passed in the environment, so that process lists do not show it. */
    static final String PASSWORD_VARIABLE = "LEDGER_PASSWORD";

    private static final Duration WRITE_INTERVAL = Duration.ofMillis(50);

    private static final Duration RETRY_DELAY = Duration.ofMillis(100);

    /** Shorter interruptions are reported only if they broke the connection. */
    private static final Duration MIN_REPORTED_OUTAGE = Duration.ofMillis(500);

    private static final int CONNECT_TIMEOUT_SECONDS = 60;

    /** A frozen primary never responds. The gateway closes its connections when there is a new primary. */
    private static final int SOCKET_TIMEOUT_SECONDS = 30;

    private final PGSimpleDataSource database = new PGSimpleDataSource();
    private final UUID runId = UUID.randomUUID();
    private final BitSet acknowledged = new BitSet();
    private final AtomicInteger acknowledgedWrites = new AtomicInteger();
    private final Consumer<String> log;
    private int next;
    private int lostRows;
    private Duration longestPause = Duration.ZERO;
    private long lastWriteAt = System.nanoTime();

    /**
     * What a ledger has seen.
     *
     * @param unacknowledged writes that failed, or whose outcome is unknown
     * @param lost acknowledged rows that were missing later
     * @param longestPause the longest time between two writes
     */
    public record Result(int acknowledged, int unacknowledged, int lost, Duration longestPause) {}

    /**
     * Creates a ledger that does not write until it is run.
     *
     * @param port the gateway's read-write listener
     * @param log receives a line for each error and outage
     */
    public Ledger(int port, String password, Consumer<String> log) {
        this.log = log;
        database.setServerNames(new String[] {"127.0.0.1"});
        database.setPortNumbers(new int[] {port});
        database.setDatabaseName(DatabaseCluster.APPLICATION);
        database.setUser(DatabaseCluster.APPLICATION);
        database.setPassword(password);
        database.setLoginTimeout(CONNECT_TIMEOUT_SECONDS);
        database.setSocketTimeout(SOCKET_TIMEOUT_SECONDS);
        database.setApplicationName("ledger");
    }

    /** Runs the ledger. The argument is the port of the gateway's read-write listener. */
    public static void main(String[] arguments) {
        if (arguments.length != 1) {
            System.err.println("usage: Ledger PORT");
            System.exit(2);
        }
        new Ledger(Integer.parseInt(arguments[0]), System.getenv(PASSWORD_VARIABLE), Ledger::print).run();
    }

    /** Writes until the thread is interrupted. Database errors are logged and retried. */
    @Override
    public void run() {
        try {
            writeForever();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the number of acknowledged writes so far. Thread-safe. */
    public int acknowledgedWrites() {
        return acknowledgedWrites.get();
    }

    /**
     * Looks for every acknowledged row once more. Call it after {@link #run} has returned.
     *
     * @throws SQLException if the rows cannot be read
     */
    public Result verify() throws SQLException {
        try (Connection connection = database.getConnection()) {
            verifyRows(connection);
        }
        return new Result(acknowledgedWrites(), next - acknowledgedWrites(), lostRows, longestPause);
    }

    private void writeForever() throws InterruptedException {
        String lastError = "";
        while (true) {
            try (Connection connection = database.getConnection()) {
                createTable(connection);
                lastError = "";
                insertRows(connection);
            } catch (SQLException e) {
                if (!lastError.equals(e.getMessage())) {
                    lastError = String.valueOf(e.getMessage());
                    log.accept("write failed: " + lastError.lines().findFirst().orElse(""));
                }
                sleep(RETRY_DELAY);
            }
        }
    }

    private static void createTable(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(
                    "CREATE TABLE IF NOT EXISTS public.sample_ledger (run uuid, number integer, at timestamptz DEFAULT now(),"
                            + " PRIMARY KEY (run, number))");
        }
    }

    /** Inserts rows until the connection fails. */
    private void insertRows(Connection connection) throws SQLException, InterruptedException {
        try (PreparedStatement insert =
                connection.prepareStatement("INSERT INTO public.sample_ledger (run, number) VALUES (?, ?)")) {
            insert.setObject(1, runId);
            int first = next;
            while (true) {
                int number = next++;
                insert.setInt(2, number);
                insert.executeUpdate();
                if (insert.getWarnings() == null) {
                    acknowledged.set(number);
                    acknowledgedWrites.incrementAndGet();
                } else {
                    // For example, the wait for standbys was canceled, so the row may exist on only one node.
                    log.accept("commit returned a warning and is not counted: "
                            + insert.getWarnings().getMessage());
                    insert.clearWarnings();
                }
                Duration gap = Duration.ofNanos(System.nanoTime() - lastWriteAt);
                if (number > 0 && gap.compareTo(longestPause) > 0) {
                    longestPause = gap;
                }
                if (number > 0 && (number == first || gap.compareTo(MIN_REPORTED_OUTAGE) > 0)) {
                    log.accept(
                            "writes were unavailable for %d ms; %s".formatted(gap.toMillis(), verifyRows(connection)));
                }
                lastWriteAt = System.nanoTime();
                sleep(WRITE_INTERVAL);
            }
        }
    }

    private String verifyRows(Connection connection) throws SQLException {
        BitSet missing = (BitSet) acknowledged.clone();
        try (PreparedStatement select =
                connection.prepareStatement("SELECT number FROM public.sample_ledger WHERE run = ?")) {
            select.setObject(1, runId);
            try (ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    missing.clear(rows.getInt(1));
                }
            }
        }
        if (missing.isEmpty()) {
            return "all " + acknowledged.cardinality() + " acknowledged rows are present";
        }
        // A loss is reported once, so that the rows that a restore discarded do not count against a later failover.
        acknowledged.andNot(missing);
        lostRows += missing.cardinality();
        return "%d acknowledged rows ARE MISSING, from row %d to row %d"
                .formatted(missing.cardinality(), missing.nextSetBit(0), missing.length() - 1);
    }

    private static void sleep(Duration duration) throws InterruptedException {
        new CountDownLatch(1).await(duration.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static void print(String text) {
        System.out.println(LocalTime.now(ZoneId.systemDefault()).truncatedTo(ChronoUnit.MILLIS) + " " + text);
    }
}
