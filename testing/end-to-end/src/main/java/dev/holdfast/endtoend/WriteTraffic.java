package dev.holdfast.endtoend;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * Writes rows as an ordinary database user, and records which server acknowledged each one. Some writers connect
 * through the gateway and reconnect after a connection loss. In addition, each node has one writer that connects
 * directly at the start and never reconnects, like a session that predates a fault.
 */
public final class WriteTraffic implements AutoCloseable {

    /** Number of writers that connect through the gateway. */
    static final int WRITERS = 4;

    private static final Duration DEFAULT_WRITE_INTERVAL = Duration.ofMillis(5);

    /** The SQLSTATE that PostgreSQL also returns for an unknown user. */
    private static final String INVALID_PASSWORD = "28P01";

    private static final int MAX_LOGIN_RETRIES = 500;

    private static final Duration RETRY_DELAY = Duration.ofMillis(20);

    /** Delay between write attempts on a standby, which rejects writes until it is promoted. */
    private static final Duration STANDBY_RETRY_DELAY = Duration.ofMillis(100);

    private static final int CONNECT_TIMEOUT_SECONDS = 60;

    /** Longer than any injected fault, so that a writer still receives the response of a thawed server. */
    private static final int SOCKET_TIMEOUT_SECONDS = 120;

    private static final String USER = "traffic";

    private final String runId = UUID.randomUUID().toString();
    private final Target target;
    private final Duration writeInterval;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final List<Thread> threads = new ArrayList<>();
    private final ConcurrentLinkedQueue<AcknowledgedWrites.Row> acknowledged = new ConcurrentLinkedQueue<>();
    private final AtomicInteger warnings = new AtomicInteger();

    /**
     * The database to write to.
     *
     * @param gateway the listener that routes connections to the current primary
     * @param servers the servers by node name
     * @param password the password of the application, or else of the superuser {@code holdfast}
     * @param application the name of a role, and of the database that it owns
     */
    public record Target(
            InetSocketAddress gateway, Map<String, Server> servers, String password, Optional<String> application) {

        /** Returns a target on which the superuser creates a role for the writers. */
        public Target(InetSocketAddress gateway, Map<String, Server> servers, String password) {
            this(gateway, servers, password, Optional.empty());
        }

        public Target {
            servers = Map.copyOf(servers);
        }

        /** Returns a target with a local listener and each server in its own network namespace. */
        public static Target onNetworks(
                int listener, Map<String, NetworkNamespace> networks, int serverPort, String password) {
            Map<String, Server> servers = new HashMap<>();
            networks.forEach((node, network) -> servers.put(
                    node,
                    new Server(
                            InetSocketAddress.createUnresolved(network.innerAddress(), serverPort),
                            Optional.of(network))));
            return new Target(InetSocketAddress.createUnresolved("127.0.0.1", listener), servers, password);
        }
    }

    /**
     * The server of one node.
     *
     * @param network the namespace to connect from, so that the session survives a partition of the node
     */
    public record Server(InetSocketAddress address, Optional<NetworkNamespace> network) {}

    public WriteTraffic(Target target) {
        this(target, DEFAULT_WRITE_INTERVAL);
    }

    /**
     * Creates the writers without starting them.
     *
     * @param writeInterval each writer's delay between two rows
     */
    public WriteTraffic(Target target, Duration writeInterval) {
        this.target = target;
        this.writeInterval = writeInterval;
    }

    /**
     * The result of a run.
     *
     * @param acknowledged number of acknowledged rows
     * @param lost rows that were acknowledged but are missing
     * @param splitBrain rows that a server acknowledged although they were sent after another server had taken over
     * @param warnings number of rows committed with a warning, such as a canceled wait for standbys; these are not
     *     guaranteed
     * @param longestWriteOutage longest time without an acknowledgment through the gateway, up to the end of the run
     */
    public record Result(
            int acknowledged, List<String> lost, List<String> splitBrain, int warnings, Duration longestWriteOutage) {

        @Override
        public String toString() {
            return "%,d rows acknowledged, %d lost, %d split-brain, %d with a warning; longest write outage %d ms"
                    .formatted(acknowledged, lost.size(), splitBrain.size(), warnings, longestWriteOutage.toMillis());
        }
    }

    /** Waits until this number of further rows has been acknowledged. */
    void awaitRows(int count, Duration timeout) {
        int expected = acknowledged.size() + count;
        await("writes are acknowledged").atMost(timeout).until(() -> acknowledged.size() >= expected);
    }

    /** Returns the longest time without an acknowledgment through the gateway since a reading of {@link System#nanoTime}. */
    public Duration longestWriteOutageSince(long start) {
        long end = System.nanoTime();
        List<AcknowledgedWrites.Row> rows =
                new ArrayList<>(List.of(new AcknowledgedWrites.Row("", "", true, start, start)));
        acknowledged.stream().filter(row -> row.acknowledgedAt() - start > 0).forEach(rows::add);
        return new AcknowledgedWrites(rows).longestWriteOutage(end);
    }

    public void start() throws SQLException, IOException, InterruptedException {
        try (Connection connection = connect(target.gateway(), "holdfast");
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE IF NOT EXISTS public.traffic (row text PRIMARY KEY)");
            boolean userExists = statement
                    .executeQuery("SELECT 1 FROM pg_roles WHERE rolname = '" + USER + "'")
                    .next();
            if (!userExists && target.application().isEmpty()) {
                String password = statement.enquoteLiteral(target.password());
                statement.execute("CREATE ROLE " + USER + " LOGIN PASSWORD " + password);
            }
            statement.execute("GRANT SELECT, INSERT ON public.traffic TO "
                    + target.application().orElse(USER));
        }
        for (int writer = 1; writer <= WRITERS; writer++) {
            String name = "gateway-" + writer;
            threads.add(Thread.ofVirtual().start(() -> writeThroughGateway(name)));
        }
        for (Map.Entry<String, Server> server : target.servers().entrySet()) {
            Connection connection = connect(server.getValue());
            threads.add(Thread.ofVirtual().start(() -> writeDirectly("direct-" + server.getKey(), connection)));
        }
    }

    private Connection connect(Server server) throws SQLException, IOException, InterruptedException {
        return server.network().isPresent()
                ? server.network().get().callInside(() -> connectWhenUserExists(server.address()))
                : connectWhenUserExists(server.address());
    }

    /** Retries the login, because the new user takes a moment to replicate to the standbys. */
    private Connection connectWhenUserExists(InetSocketAddress address) throws SQLException {
        for (int retriesLeft = MAX_LOGIN_RETRIES; true; retriesLeft--) {
            try {
                return connect(address, USER);
            } catch (SQLException e) {
                if (retriesLeft == 0 || !INVALID_PASSWORD.equals(e.getSQLState())) {
                    throw e;
                }
                pause(RETRY_DELAY);
            }
        }
    }

    private Connection connect(InetSocketAddress address, String user) throws SQLException {
        PGSimpleDataSource database = new PGSimpleDataSource();
        database.setServerNames(new String[] {address.getHostString()});
        database.setPortNumbers(new int[] {address.getPort()});
        database.setDatabaseName(target.application().orElse("postgres"));
        database.setUser(target.application().orElse(user));
        database.setPassword(target.password());
        database.setLoginTimeout(CONNECT_TIMEOUT_SECONDS);
        database.setSocketTimeout(SOCKET_TIMEOUT_SECONDS);
        return database.getConnection();
    }

    private void writeThroughGateway(String writer) {
        int number = 0;
        while (stopped.getCount() > 0) {
            try (Connection connection = connect(target.gateway(), USER);
                    PreparedStatement insert = insert(connection)) {
                while (stopped.getCount() > 0) {
                    write(insert, writer + "/" + number++, true);
                    pause(writeInterval);
                }
            } catch (SQLException e) {
                pause(RETRY_DELAY); // The row was not acknowledged. Reconnect for the next one.
            }
        }
    }

    /** Continues after errors until the server closes the session. */
    private void writeDirectly(String writer, Connection connection) {
        int number = 0;
        try (connection;
                PreparedStatement insert = insert(connection)) {
            while (stopped.getCount() > 0 && connection.isValid(SOCKET_TIMEOUT_SECONDS)) {
                try {
                    write(insert, writer + "/" + number++, false);
                } catch (SQLException e) {
                    // A standby rejects writes. If it is promoted, it must retain the writes that it accepts.
                    pause(STANDBY_RETRY_DELAY);
                }
                pause(writeInterval);
            }
        } catch (SQLException e) {
            System.out.println(writer + " lost its session: " + e.getMessage());
        }
    }

    private static PreparedStatement insert(Connection connection) throws SQLException {
        return connection.prepareStatement("""
                INSERT INTO public.traffic (row) VALUES (?)
                RETURNING format('%s:%s on timeline %s', host(inet_server_addr()), inet_server_port(),
                    left(pg_walfile_name(pg_current_wal_insert_lsn()), 8))""");
    }

    private void write(PreparedStatement insert, String name, boolean throughGateway) throws SQLException {
        String row = runId + "/" + name;
        insert.setString(1, row);
        long sentAt = System.nanoTime();
        try (ResultSet result = insert.executeQuery()) {
            long acknowledgedAt = System.nanoTime();
            result.next();
            if (insert.getWarnings() == null) {
                acknowledged.add(
                        new AcknowledgedWrites.Row(row, result.getString(1), throughGateway, sentAt, acknowledgedAt));
            } else {
                warnings.incrementAndGet();
                insert.clearWarnings();
            }
        }
    }

    /** Stops the writers and checks every acknowledged row on the current primary. Fails if there is no primary. */
    public Result finish() throws SQLException, InterruptedException {
        long endedAt = System.nanoTime();
        stopWriters();
        AcknowledgedWrites all = new AcknowledgedWrites(List.copyOf(acknowledged));
        Set<String> missing = new HashSet<>();
        all.rows().forEach(row -> missing.add(row.name()));
        try (Connection connection = connect(target.gateway(), USER);
                PreparedStatement select =
                        connection.prepareStatement("SELECT row FROM public.traffic WHERE row LIKE ?")) {
            select.setString(1, runId + "/%");
            try (ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    missing.remove(rows.getString(1));
                }
            }
        }
        return new Result(
                all.rows().size(),
                missing.stream().sorted().toList(),
                all.splitBrain(),
                warnings.get(),
                all.longestWriteOutage(endedAt));
    }

    /** Deletes the rows of all runs, so that the database does not grow from run to run. */
    public void deleteRows() throws SQLException {
        try (Connection connection = connect(target.gateway(), "holdfast");
                Statement statement = connection.createStatement()) {
            statement.execute("TRUNCATE public.traffic");
        }
    }

    private void pause(Duration duration) {
        try {
            stopped.await(duration.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void stopWriters() throws InterruptedException {
        stopped.countDown();
        for (Thread thread : threads) {
            thread.join(TimeUnit.SECONDS.toMillis(SOCKET_TIMEOUT_SECONDS));
        }
    }

    @Override
    public void close() {
        stopped.countDown();
    }
}
