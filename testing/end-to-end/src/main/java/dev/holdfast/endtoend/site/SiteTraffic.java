package dev.holdfast.endtoend.site;

import dev.holdfast.endtoend.LoadReport;
import dev.holdfast.endtoend.OpenLoopLoad;
import dev.holdfast.endtoend.site.History.Write;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/**
 * The clients of {@link ThreeSites}. Besides the HTTP load, there are four writers for each site: SQL with a multi-host
 * URL that lists this site's gateway first, SQL directly to its database server and to its store server, and the API
 * through its gateway. A SQL writer keeps its session until that fails, so sessions predate the faults.
 */
public final class SiteTraffic implements AutoCloseable {

    private static final String USER = "traffic";
    private static final int HTTP_RATE = 20;
    private static final Duration GATEWAY_INTERVAL = Duration.ofMillis(50);
    private static final Duration DIRECT_INTERVAL = Duration.ofMillis(100);
    private static final Duration API_INTERVAL = Duration.ofSeconds(1);
    private static final Duration RECONNECT_DELAY = Duration.ofMillis(200);
    private static final Duration RESUME_TIMEOUT = Duration.ofMinutes(1);

    /** The socket timeout is longer than any pause, so that a writer receives the response of a resumed server. */
    private static final String URL_OPTIONS = "?sslmode=disable&connectTimeout=2&socketTimeout=30&hostRecheckSeconds=0";

    /** Rows fill a page quickly, so that a full disk stops them at once, as it does a workload with many tables. */
    private static final String INSERT = """
            INSERT INTO traffic.rows VALUES (?, repeat('x', 400))
            RETURNING host(inet_server_addr()), left(pg_walfile_name(pg_current_wal_insert_lsn()), 8)""";

    /** Writes 1 MiB of WAL, and no table. */
    private static final String BULK_WAL = "SELECT pg_logical_emit_message(true, 'load', repeat('x', 1048576))";

    private static final Duration BULK_INTERVAL = Duration.ofMillis(100);

    private final ThreeSites installation;
    private final Queue<Write> database = new ConcurrentLinkedQueue<>();
    private final Queue<Write> store = new ConcurrentLinkedQueue<>();
    private final Queue<Write> api = new ConcurrentLinkedQueue<>();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final List<Future<?>> writers = new ArrayList<>();
    private final OpenLoopLoad http;

    /** Whether the commits of the direct database sessions wait for a standby, which is what fences a primary. */
    public enum Commit {
        QUORUM,
        LOCAL
    }

    /**
     * The result of a run.
     *
     * @param lostRows acknowledged rows that the database or the store lacks
     * @param lostRevisions acknowledged API writes that the journal does not have at the acknowledged revision
     * @param splitBrain see {@link History#splitBrain}; covers the database and the store
     */
    public record Result(
            History database,
            History store,
            History api,
            LoadReport http,
            List<Write> lostRows,
            List<Write> lostRevisions,
            List<Write> splitBrain) {

        /** Returns the number of acknowledged rows and revisions. */
        public int acknowledged() {
            return database.writes().size()
                    + store.writes().size()
                    + api.writes().size();
        }

        /** Returns whether the history has no violation. */
        public boolean isValid() {
            return lostRows.isEmpty() && lostRevisions.isEmpty() && splitBrain.isEmpty();
        }
    }

    private SiteTraffic(ThreeSites installation) {
        this.installation = installation;
        this.http = OpenLoopLoad.start(
                installation.sites().stream()
                        .map(site -> site.url(SiteProcess.GATEWAY.port()))
                        .toList(),
                HTTP_RATE);
    }

    /**
     * Starts the clients of a healthy installation, and waits for their first acknowledgments.
     *
     * @throws IllegalStateException if there are none within a minute
     */
    public static SiteTraffic start(ThreeSites installation, Commit commit) throws SQLException, InterruptedException {
        for (SiteProcess cluster : ThreeSites.CLUSTERS) {
            createSchema(installation, cluster);
        }
        SiteTraffic traffic = new SiteTraffic(installation);
        installation.sites().forEach(site -> traffic.startWriters(site, commit));
        if (!traffic.awaitWrites()) {
            traffic.close();
            throw new IllegalStateException("writes were not acknowledged before the first fault");
        }
        return traffic;
    }

    private static void createSchema(ThreeSites installation, SiteProcess cluster) throws SQLException {
        try (Connection connection = installation.connectToPrimary(installation.sites(), cluster);
                Statement statement = connection.createStatement()) {
            if (!statement
                    .executeQuery("SELECT FROM pg_roles WHERE rolname = 'traffic'")
                    .next()) {
                statement.execute(
                        "CREATE ROLE traffic LOGIN PASSWORD " + statement.enquoteLiteral(installation.password())
                                + "; CREATE SCHEMA AUTHORIZATION traffic CREATE TABLE rows (id text PRIMARY KEY, payload text)");
            }
        }
    }

    private void startWriters(Site site, Commit commit) {
        List<Site> hosts = new ArrayList<>(installation.sites());
        Collections.rotate(hosts, -hosts.indexOf(site));
        String gatewayUrl = SiteConfiguration.jdbcUrl(hosts, SiteConfiguration.LISTENER_PORT) + URL_OPTIONS;
        String storeUrl = SiteConfiguration.jdbcUrl(List.of(site), SiteProcess.STORE.port()) + URL_OPTIONS;
        String databaseUrl = SiteConfiguration.jdbcUrl(List.of(site), SiteProcess.DATABASE.port())
                + URL_OPTIONS
                + (commit == Commit.LOCAL ? "&options=-c%20synchronous_commit=local" : "");
        writers.add(executor.submit(() -> writeRows(gatewayUrl, true, database)));
        writers.add(executor.submit(() -> writeRows(databaseUrl, false, database)));
        writers.add(executor.submit(() -> writeRows(storeUrl, false, store)));
        writers.add(executor.submit(() -> writeRevisions(site)));
    }

    private void writeRows(String url, boolean throughGateway, Queue<Write> history) {
        while (continueAfter(RECONNECT_DELAY)) {
            try (Connection connection = DriverManager.getConnection(url, USER, installation.password());
                    PreparedStatement insert = connection.prepareStatement(INSERT)) {
                boolean writable = throughGateway;
                do {
                    writable = writable || !isInRecovery(connection);
                    if (writable) {
                        writeRow(insert, throughGateway).ifPresent(history::add);
                    }
                } while (continueAfter(throughGateway ? GATEWAY_INTERVAL : DIRECT_INTERVAL));
            } catch (SQLException e) {
                // Expected during a fault. The row is not in the history, and the gap counts as downtime.
            }
        }
    }

    /**
     * Makes the primary of a cluster write up to 10 MiB of WAL per second in the background. Under the usual load, a
     * server outlasts a full disk on the WAL segments that it has already allocated.
     */
    public void addWalLoad(SiteProcess cluster, Duration duration) {
        long end = System.nanoTime() + duration.toNanos();
        String url = SiteConfiguration.jdbcUrl(installation.sites(), cluster.port())
                + URL_OPTIONS
                + "&targetServerType=primary";
        writers.add(executor.submit(() -> {
            while (end - System.nanoTime() > 0 && continueAfter(RECONNECT_DELAY)) {
                try (Connection connection = DriverManager.getConnection(url, USER, installation.password());
                        Statement statement = connection.createStatement()) {
                    while (end - System.nanoTime() > 0 && continueAfter(BULK_INTERVAL)) {
                        statement.execute(BULK_WAL);
                    }
                } catch (SQLException e) {
                    // Expected during a fault. The load continues on the next primary.
                }
            }
        }));
    }

    static boolean isInRecovery(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery("SELECT pg_is_in_recovery()")) {
            return result.next() && result.getBoolean(1);
        }
    }

    /** Returns empty after a warning, which is how PostgreSQL reports a canceled wait for standbys. */
    private static Optional<Write> writeRow(PreparedStatement insert, boolean throughGateway) throws SQLException {
        String id = UUID.randomUUID().toString();
        insert.setString(1, id);
        long sentAt = System.nanoTime();
        try (ResultSet result = insert.executeQuery()) {
            long acknowledgedAt = System.nanoTime();
            result.next();
            long timeline = Long.parseLong(result.getString(2), 16);
            return insert.getWarnings() == null
                    ? Optional.of(new Write(id, result.getString(1), timeline, throughGateway, sentAt, acknowledgedAt))
                    : Optional.empty();
        }
    }

    /** Renames the region. The journal records each name with its revision. */
    private void writeRevisions(Site site) {
        while (continueAfter(API_INTERVAL)) {
            String name = UUID.randomUUID().toString();
            long sentAt = System.nanoTime();
            try {
                JsonNode region = installation
                        .control(site)
                        .put(
                                "/api/v1/regions/" + SiteConfiguration.REGION,
                                SiteConfiguration.regionDeclaration(installation.sites(), name));
                String id = region.required("version").asLong() + " " + name;
                api.add(new Write(id, site.network().innerAddress(), 0, true, sentAt, System.nanoTime()));
            } catch (IOException e) {
                // Expected during a fault. The write is not in the history, and the gap counts as downtime.
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private boolean continueAfter(Duration delay) {
        try {
            return !stopped.await(delay.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /**
     * Waits until the store, the API and (through a gateway) the database have acknowledged writes sent from now on.
     *
     * @return false if that did not happen within a minute
     */
    public boolean awaitWrites() throws InterruptedException {
        long since = System.nanoTime();
        Predicate<Write> isNew = write -> write.sentAt() > since;
        while (System.nanoTime() - since < RESUME_TIMEOUT.toNanos()) {
            if (api.stream().anyMatch(isNew)
                    && store.stream().anyMatch(isNew)
                    && database.stream().anyMatch(isNew.and(Write::throughGateway))) {
                return true;
            }
            TimeUnit.MILLISECONDS.sleep(200);
        }
        return false;
    }

    /**
     * Stops the clients, and checks their history against the current primaries. If a cluster has no primary, all of
     * its writes count as lost.
     *
     * @throws ExecutionException if a writer ended with an unexpected exception
     */
    public Result finish() throws InterruptedException, ExecutionException {
        stopped.countDown();
        LoadReport report = http.stop();
        for (Future<?> writer : writers) {
            writer.get();
        }
        History databaseHistory = new History(List.copyOf(database));
        History storeHistory = new History(List.copyOf(store));
        History apiHistory = new History(List.copyOf(api));
        String rows = "SELECT id FROM traffic.rows";
        List<Write> lostRows = new ArrayList<>(databaseHistory.lost(read(SiteProcess.DATABASE, rows)));
        lostRows.addAll(storeHistory.lost(read(SiteProcess.STORE, rows)));
        List<Write> lostRevisions = apiHistory.lost(read(SiteProcess.STORE, """
                SELECT concat(revision, ' ', evidence #>> '{displayName,to}')
                FROM journal WHERE type = 'REGION_DECLARED'"""));
        List<Write> splitBrain = new ArrayList<>(databaseHistory.splitBrain());
        splitBrain.addAll(storeHistory.splitBrain());
        return new Result(databaseHistory, storeHistory, apiHistory, report, lostRows, lostRevisions, splitBrain);
    }

    private Set<String> read(SiteProcess cluster, String query) {
        Set<String> ids = new HashSet<>();
        try (Connection connection = installation.connectToPrimary(installation.sites(), cluster);
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                ids.add(rows.getString(1));
            }
        } catch (SQLException e) {
            System.out.println("cannot read from the primary of " + cluster + ", so its writes count as lost: " + e);
        }
        return ids;
    }

    @Override
    public void close() {
        stopped.countDown();
        http.close();
        executor.shutdownNow();
    }
}
