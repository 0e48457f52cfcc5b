package dev.holdfast.endtoend;

import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** Clients that insert numbered rows into the table {@code ledger}, and remember which cluster acknowledged each. */
public final class UpgradeLedger implements AutoCloseable {

    /** The token has no unique constraint, so that a duplicate would be stored. */
    public static final String TABLE = "CREATE TABLE ledger (id bigserial PRIMARY KEY, token bigint NOT NULL)";

    private static final Duration PAUSE = Duration.ofMillis(10);

    /** Opens the connection of a client. */
    public interface Connector {
        Connection open() throws SQLException;
    }

    /** Times are {@link System#nanoTime} values. The version identifies the cluster. */
    private record Row(long token, String client, String version, long sentAt, long acknowledgedAt) {}

    private final Queue<Row> rows = new ConcurrentLinkedQueue<>();
    private final Map<String, Integer> errors = new ConcurrentHashMap<>();
    private final AtomicLong tokens = new AtomicLong(System.currentTimeMillis() * 1000);
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean stopped;

    /** Starts a client. It keeps its session for as long as the server does, and overrides a read-only default. */
    public void addClient(String name, Connector connector) {
        threads.add(Thread.ofPlatform().daemon().name("ledger-" + name).start(() -> {
            while (!stopped) {
                try (Connection connection = connector.open()) {
                    while (!stopped && !connection.isClosed()) {
                        write(name, connection);
                    }
                } catch (SQLException _) {
                    errors.merge(name, 1, Integer::sum);
                    LockSupport.parkNanos(PAUSE.multipliedBy(10).toNanos());
                }
            }
        }));
    }

    private void write(String client, Connection connection) {
        long token = tokens.incrementAndGet();
        long sentAt = System.nanoTime();
        try {
            String version = BlueGreen.run(
                    connection,
                    "SET TRANSACTION READ WRITE; INSERT INTO ledger (token) VALUES (" + token
                            + ") RETURNING current_setting('server_version_num')");
            rows.add(new Row(token, client, version, sentAt, System.nanoTime()));
        } catch (SQLException _) {
            errors.merge(client, 1, Integer::sum);
            LockSupport.parkNanos(PAUSE.multipliedBy(4).toNanos());
        }
        LockSupport.parkNanos(PAUSE.toNanos());
    }

    /** Waits until the client has had a write acknowledged that it sent after this call. */
    public void awaitWrite(String client) {
        long now = System.nanoTime();
        await(client + " writes")
                .atMost(Duration.ofMinutes(2))
                .until(() -> rows.stream().anyMatch(row -> row.client().equals(client) && row.sentAt() > now));
    }

    public int errorsOf(String client) {
        return errors.getOrDefault(client, 0);
    }

    /** Returns the longest time between two acknowledgments of the client, of those since the {@code nanoTime} value. */
    public Duration longestPause(String client, long since) {
        long[] times = rows.stream()
                .filter(row -> row.client().equals(client))
                .mapToLong(Row::acknowledgedAt)
                .toArray();
        return Duration.ofNanos(IntStream.range(1, times.length)
                .filter(i -> times[i] > since)
                .mapToLong(i -> times[i] - times[i - 1])
                .max()
                .orElseThrow());
    }

    /** Counts how often a cluster acknowledged a write that was sent after the other one had taken over. */
    public int takeovers() {
        List<Row> ordered = rows.stream()
                .sorted(Comparator.comparingLong(Row::acknowledgedAt))
                .toList();
        Row first = ordered.getFirst();
        int takeovers = 0;
        for (Row row : ordered) {
            if (!row.version().equals(first.version()) && row.sentAt() > first.acknowledgedAt()) {
                first = row;
                takeovers++;
            }
        }
        return takeovers;
    }

    /** The acknowledged rows, those of them that are missing, and the rows that are stored twice. */
    public record Audit(int acknowledged, long lost, long duplicated) {}

    /** Stops the clients, and compares their rows with the database. */
    public Audit audit(Connector serving) throws SQLException, InterruptedException {
        stopped = true;
        for (Thread thread : threads) {
            thread.join();
        }
        List<Long> stored = new ArrayList<>();
        try (Connection connection = serving.open();
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery("SELECT token FROM ledger")) {
            while (result.next()) {
                stored.add(result.getLong(1));
            }
        }
        Set<Long> distinct = Set.copyOf(stored);
        return new Audit(
                rows.size(),
                rows.stream().filter(row -> !distinct.contains(row.token())).count(),
                (long) stored.size() - distinct.size());
    }

    @Override
    public void close() {
        stopped = true;
    }
}
