package dev.holdfast.endtoend;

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
 * Writers that keep count of what was acknowledged, and by which server: some through the gateway, who connect again whenever
 * they lose their connection, and one for each node that is connected to its server directly from the beginning and never
 * again, as a session from before a fault is. They are ordinary users of the database.
 */
public final class LedgerTraffic implements AutoCloseable {

    /** How many write through the gateway. */
    static final int WRITERS = 4;

    private static final Duration PAUSE = Duration.ofMillis(5);

    /** How PostgreSQL answers a user that it doesn't know. */
    private static final String INVALID_PASSWORD = "28P01";

    private static final int TRIES_TO_BE_KNOWN = 50;

    private static final Duration RETRY_PAUSE = Duration.ofMillis(20);

    /** Between tries to write through a standby, which takes no writes as long as it is one. */
    private static final Duration STANDBY_PAUSE = Duration.ofMillis(100);

    private static final int CONNECT_SECONDS = 60;

    /** Longer than any fault of a test lasts: whoever gave up before would not hear what a thawed server answers. */
    private static final int SOCKET_SECONDS = 120;

    private static final String USER = "traffic";

    private final String run = UUID.randomUUID().toString();
    private final Target target;
    private final Duration writeInterval;
    private final CountDownLatch ended = new CountDownLatch(1);
    private final List<Thread> threads = new ArrayList<>();
    private final ConcurrentLinkedQueue<Acknowledgements.Row> acknowledged = new ConcurrentLinkedQueue<>();
    private final AtomicInteger warned = new AtomicInteger();

    /**
     * The database.
     *
     * @param gateway takes connections to the primary, wherever that is
     * @param servers of the nodes, by name
     * @param password of the superuser {@code holdfast}
     */
    public record Target(InetSocketAddress gateway, Map<String, Server> servers, String password) {

        public Target {
            servers = Map.copyOf(servers);
        }

        /** Behind a port of this machine, with each server on a network of its own. */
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
     * @param network from inside which it is connected to, so that a session is left when the node is cut off
     */
    public record Server(InetSocketAddress address, Optional<NetworkNamespace> network) {}

    public LedgerTraffic(Target target) {
        this(target, PAUSE);
    }

    /** @param writeInterval how long each writer pauses between two rows */
    LedgerTraffic(Target target, Duration writeInterval) {
        this.target = target;
        this.writeInterval = writeInterval;
    }

    /**
     * What was seen.
     *
     * @param acknowledged rows
     * @param lost rows that were acknowledged and are not there
     * @param splitBrain rows that a server acknowledged although they were sent to it after another had taken over
     * @param warned rows answered with a warning, such as that the wait for standbys was cut short: promised to nobody
     * @param longestSilence without an acknowledgement through the gateway, up to the end of the writing
     */
    public record Result(
            int acknowledged, List<String> lost, List<String> splitBrain, int warned, Duration longestSilence) {

        @Override
        public String toString() {
            return "%,d rows acknowledged, %d lost, %d split-brain, %d answered with a warning; writes silent for %d ms at most"
                    .formatted(acknowledged, lost.size(), splitBrain.size(), warned, longestSilence.toMillis());
        }
    }

    /** Returns the number of rows acknowledged so far. */
    int acknowledgedRows() {
        return acknowledged.size();
    }

    public void start() throws SQLException, IOException, InterruptedException {
        try (Connection connection = connect(target.gateway(), "holdfast");
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE IF NOT EXISTS public.traffic (row text PRIMARY KEY)");
            boolean isKnown = statement
                    .executeQuery("SELECT 1 FROM pg_roles WHERE rolname = '" + USER + "'")
                    .next();
            if (!isKnown) {
                String password = statement.enquoteLiteral(target.password());
                statement.execute("CREATE ROLE " + USER + " LOGIN PASSWORD " + password);
            }
            statement.execute("GRANT SELECT, INSERT ON public.traffic TO " + USER);
        }
        for (int writer = 1; writer <= WRITERS; writer++) {
            String name = "gateway-" + writer;
            threads.add(Thread.ofVirtual().start(() -> writeThroughGateway(name)));
        }
        for (Map.Entry<String, Server> server : target.servers().entrySet()) {
            Connection connection = connectOnceKnown(server.getValue());
            threads.add(Thread.ofVirtual().start(() -> writeDirectly("direct-" + server.getKey(), connection)));
        }
    }

    /** Standbys learn of the user a moment after the primary. */
    private Connection connectOnceKnown(Server server) throws SQLException, IOException, InterruptedException {
        for (int triesLeft = TRIES_TO_BE_KNOWN; true; triesLeft--) {
            try {
                return connect(server);
            } catch (SQLException e) {
                if (triesLeft == 0 || !INVALID_PASSWORD.equals(e.getSQLState())) {
                    throw e;
                }
                pause(RETRY_PAUSE);
            }
        }
    }

    private Connection connect(Server server) throws SQLException, IOException, InterruptedException {
        return server.network().isPresent()
                ? server.network().get().inside(() -> connect(server.address(), USER))
                : connect(server.address(), USER);
    }

    private Connection connect(InetSocketAddress address, String user) throws SQLException {
        PGSimpleDataSource database = new PGSimpleDataSource();
        database.setServerNames(new String[] {address.getHostString()});
        database.setPortNumbers(new int[] {address.getPort()});
        database.setDatabaseName("postgres");
        database.setUser(user);
        database.setPassword(target.password());
        database.setLoginTimeout(CONNECT_SECONDS);
        database.setSocketTimeout(SOCKET_SECONDS);
        return database.getConnection();
    }

    private void writeThroughGateway(String writer) {
        int number = 0;
        while (ended.getCount() > 0) {
            try (Connection connection = connect(target.gateway(), USER);
                    PreparedStatement insert = insert(connection)) {
                while (ended.getCount() > 0) {
                    write(insert, writer + "/" + number++, true);
                    pause(writeInterval);
                }
            } catch (SQLException e) {
                pause(RETRY_PAUSE); // Its row was not acknowledged; the next one goes over a new connection.
            }
        }
    }

    /** Writes on after errors, until the server ends the session. */
    private void writeDirectly(String writer, Connection connection) {
        int number = 0;
        try (connection;
                PreparedStatement insert = insert(connection)) {
            while (ended.getCount() > 0 && connection.isValid(SOCKET_SECONDS)) {
                try {
                    write(insert, writer + "/" + number++, false);
                } catch (SQLException e) {
                    // A standby takes no writes; it may become primary, and then it has to keep them.
                    pause(STANDBY_PAUSE);
                }
                pause(writeInterval);
            }
        } catch (SQLException e) {
            System.out.println(writer + " has lost its session: " + e.getMessage());
        }
    }

    private static PreparedStatement insert(Connection connection) throws SQLException {
        return connection.prepareStatement(
                "INSERT INTO public.traffic (row) VALUES (?) RETURNING inet_server_addr() || ':' || inet_server_port()");
    }

    private void write(PreparedStatement insert, String name, boolean throughGateway) throws SQLException {
        String row = run + "/" + name;
        insert.setString(1, row);
        long sentAt = System.nanoTime();
        try (ResultSet result = insert.executeQuery()) {
            long answeredAt = System.nanoTime();
            result.next();
            if (insert.getWarnings() == null) {
                acknowledged.add(
                        new Acknowledgements.Row(row, result.getString(1), throughGateway, sentAt, answeredAt));
            } else {
                warned.incrementAndGet();
                insert.clearWarnings();
            }
        }
    }

    /** Ends the writers and looks for every acknowledged row on the present primary. Fails when there is none. */
    public Result finish() throws SQLException, InterruptedException {
        long endedAt = System.nanoTime();
        awaitEnd();
        Acknowledgements all = new Acknowledgements(List.copyOf(acknowledged));
        Set<String> missing = new HashSet<>();
        all.rows().forEach(row -> missing.add(row.name()));
        try (Connection connection = connect(target.gateway(), USER);
                PreparedStatement select =
                        connection.prepareStatement("SELECT row FROM public.traffic WHERE row LIKE ?")) {
            select.setString(1, run + "/%");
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
                warned.get(),
                all.longestSilence(endedAt));
    }

    private void pause(Duration duration) {
        try {
            ended.await(duration.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void awaitEnd() throws InterruptedException {
        ended.countDown();
        for (Thread thread : threads) {
            thread.join(TimeUnit.SECONDS.toMillis(SOCKET_SECONDS));
        }
    }

    @Override
    public void close() {
        ended.countDown();
    }
}
