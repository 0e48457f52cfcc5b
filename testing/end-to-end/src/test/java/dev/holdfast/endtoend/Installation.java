package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.function.Executable;
import tools.jackson.databind.JsonNode;

/**
 * A containerized installation as its clients see it: an HTTP cluster at the root path and the PostgreSQL cluster "db".
 *
 * @param gateway base URL for HTTP traffic
 * @param listener read-write listener of the database
 * @param password the superuser's password
 */
record Installation(String gateway, ControlApi control, InetSocketAddress listener, String password) {

    static final Duration TIMEOUT = Duration.ofMinutes(3);

    // The load is light, so that a two-core machine can also start a dozen containers.
    private static final int REQUESTS_PER_SECOND = 50;
    private static final Duration WRITE_INTERVAL = Duration.ofMillis(5);

    /** Returns the release in the namespace, with its PostgreSQL cluster {@code db}. */
    static Installation in(TestNamespace namespace) throws Exception {
        return new Installation(
                namespace.gateway(),
                namespace.control(),
                new InetSocketAddress(namespace.host(), namespace.nodePort("postgres", 5432)),
                namespace.secret("pg-db", "postgres-password"));
    }

    DatabaseControl database() {
        return new DatabaseControl(control);
    }

    /** Waits until HTTP requests succeed and both standbys stream from a steady primary. */
    void awaitHealthy() {
        await().atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptions()
                .untilAsserted(() -> {
                    assertThat(Http.get(gateway + "/").statusCode()).isEqualTo(200);
                    assertThat(query("SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'"))
                            .isEqualTo("2");
                });
        database().awaitHealthy(TIMEOUT);
    }

    /** Runs the action under HTTP and SQL load, and asserts that no GET failed and no acknowledged row is lost. */
    void underLoad(String name, Executable action) throws Throwable {
        underLoad(name, REQUESTS_PER_SECOND, WRITE_INTERVAL, action);
    }

    /** Runs the action under another load. The interval applies to each of the four writers. */
    void underLoad(String name, int requestsPerSecond, Duration writeInterval, Executable action) throws Throwable {
        awaitHealthy();
        database().acknowledgeFailovers();
        long revision = control.latestRevision();
        try (WriteTraffic writers =
                        new WriteTraffic(new WriteTraffic.Target(listener, Map.of(), password), writeInterval);
                OpenLoopLoad load = OpenLoopLoad.start(gateway, requestsPerSecond)) {
            writers.start();
            load.runFor(Duration.ofSeconds(2));
            action.execute();
            awaitHealthy();
            LoadReport requests = load.runFor(Duration.ofSeconds(1)).stop();
            WriteTraffic.Result rows = writers.finish();
            System.out.println(name + ": " + requests + "; " + rows);
            assertThat(requests.errors()).isEmpty();
            assertThat(rows.lost()).isEmpty();
            assertThat(rows.splitBrain()).isEmpty();
        } finally {
            printEventsAfter(revision);
        }
    }

    /** The journal explains an outage even after the pods and their logs are gone. */
    private void printEventsAfter(long revision) throws InterruptedException {
        try {
            for (JsonNode event : control.eventsAfter(revision, ".*")) {
                System.out.printf(
                        "%s %s %s%n",
                        event.path("at").asString(),
                        event.path("type").asString(),
                        event.path("message").asString());
            }
        } catch (IOException e) {
            System.out.println("cannot read the journal: " + e);
        }
    }

    /** Drops the table that {@link #underLoad} writes to, restores the cluster, and asserts that all rows are back. */
    void dropTableAndRestore() throws Exception {
        String rows = checksum();
        query("SELECT pg_create_restore_point('before-drop')");
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            statement.execute("DROP TABLE public.traffic");
        }

        JsonNode restore = control.post("/api/v1/restores", """
                {"cluster": "db", "confirm": "db", "target": {"restorePoint": "before-drop"}}""");
        control.awaitSuccess(restore.path("operation"), TIMEOUT);

        awaitHealthy();
        assertThat(checksum()).isEqualTo(rows);
    }

    /** Waits until the agents run one version of Holdfast, and all services another or the same. */
    void awaitVersions(String agents, String services) {
        await().atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(control.get("/api/v1/processes")
                                .path("processes")
                                .valueStream()
                                .filter(process ->
                                        process.path("state").asString().equals("RUNNING"))
                                .map(process -> process.path("component").asString() + " "
                                        + process.path("version").asString("")))
                        .containsOnly(
                                "node-agent " + agents,
                                "gateway-service " + services,
                                "region-service " + services,
                                "health-service " + services,
                                "failover-service " + services));
    }

    /** Returns the count and a checksum of all rows that {@link #underLoad} has written. */
    String checksum() throws SQLException {
        return query("SELECT count(*) || ' ' || sum(hashtext(row)) FROM public.traffic");
    }

    /** Returns the single value of a query on the primary. */
    String query(String sql) throws SQLException {
        try (Connection connection = connect();
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(sql)) {
            result.next();
            return result.getString(1);
        }
    }

    /** Opens a superuser session on the primary. */
    Connection connect() throws SQLException {
        String url = "jdbc:postgresql://%s:%d/postgres?socketTimeout=60"
                .formatted(listener.getHostString(), listener.getPort());
        return DriverManager.getConnection(url, "holdfast", password);
    }
}
