package dev.holdfast.endtoend;

import static org.awaitility.Awaitility.await;

import dev.holdfast.testing.FreePort;
import dev.holdfast.testing.PgBouncer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * An installation with the clusters {@code db} and {@code db18}, of three nodes each. Both declare the role {@code app},
 * and {@code db} also its databases {@code shop} and {@code bench}.
 */
public final class BlueGreen implements AutoCloseable {

    public static final String BLUE = "db";
    public static final String GREEN = "db18";
    public static final String ROLE = "app";
    public static final String PASSWORD = "SECRET-app";
    public static final String UPGRADES = "/api/v1/clusters/db/upgrades";

    private static final Duration TIMEOUT = Duration.ofMinutes(4);

    private final CompactInstallation installation;
    private final Path directory;
    private final int previewPort;

    public BlueGreen(Path directory) throws IOException {
        this(directory, RunningQuickstart.home());
    }

    /** Creates an installation of the build in the source tree {@code home}. */
    public BlueGreen(Path directory, Path home) throws IOException {
        this.directory = directory;
        this.installation = new CompactInstallation(directory.resolve("installation"), home);
        this.previewPort = FreePort.find();
    }

    /**
     * Starts both clusters, and waits until they are healthy.
     *
     * @param pgbackrest empty for clusters without backups
     */
    public void start(Path blueBinDir, Path greenBinDir, Optional<Path> pgbackrest) throws Exception {
        start(blueBinDir, greenBinDir, pgbackrest, Map.of());
    }

    /** The same, with these additional parameters on both clusters. */
    void start(Path blueBinDir, Path greenBinDir, Optional<Path> pgbackrest, Map<String, String> more)
            throws Exception {
        Map<String, String> parameters = new HashMap<>(more);
        parameters.putAll(Map.of("wal_level", "logical", "max_prepared_transactions", "2"));
        Map<String, Object> common =
                new HashMap<>(Map.of("parameters", parameters, "roles", Map.of(ROLE, Map.of("password", PASSWORD))));
        if (pgbackrest.isPresent()) {
            Path repository =
                    Files.createDirectory(directory.resolve("repository")).toAbsolutePath();
            common.put(
                    "backup", Map.of("repository", Map.of("directory", repository.toString()), "schedule", Map.of()));
        }
        Map<String, Object> blue = new HashMap<>(common);
        blue.put("databases", Map.of("shop", Map.of("owner", ROLE), "bench", Map.of("owner", ROLE)));
        installation.start(blueBinDir, pgbackrest.orElse(Path.of("pgbackrest")), blue);
        common.put("listeners", Map.of("readWrite", previewPort));
        installation.addCluster(GREEN, List.of("db18-1", "db18-2", "db18-3"), Optional.of(greenBinDir), common);
        awaitHealthy();
    }

    /** Waits until both clusters are ready, and each primary has two streaming standbys. */
    public void awaitHealthy() {
        for (String cluster : List.of(BLUE, GREEN)) {
            await(cluster + " is healthy")
                    .atMost(TIMEOUT)
                    .pollInterval(Duration.ofMillis(500))
                    .ignoreExceptions()
                    .until(() -> {
                        JsonNode status =
                                control().get("/api/v1/clusters/" + cluster).path("status");
                        return status.at("/primary/phase").asString().equals("STEADY")
                                && status.path("conditions")
                                        .valueStream()
                                        .allMatch(condition -> condition
                                                .path("status")
                                                .asString()
                                                .equals("TRUE"))
                                && status.path("nodes")
                                        .valueStream()
                                        .allMatch(node -> node.at("/status/health")
                                                .asString()
                                                .equals("HEALTHY"))
                                && sql(
                                                cluster,
                                                "postgres",
                                                "SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'quorum'")
                                        .equals("2");
                    });
        }
    }

    /** Starts a PgBouncer in front of the read-write listener, and declares it for both databases. */
    public PgBouncer startPooler() throws IOException, InterruptedException {
        PgBouncer bouncer = new PgBouncer(
                "127.0.0.1",
                FreePort.find(),
                "host=127.0.0.1 port=%d user=%s password=%s".formatted(port(), ROLE, PASSWORD),
                Optional.empty());
        // PgBouncer knows a database only after its first client.
        bouncer.execute("shop", "SELECT 1");
        bouncer.execute("bench", "SELECT 1");
        control().patch(DatabaseControl.CLUSTER, """
   {"type": "POSTGRESQL", "poolers": [{"address": "%s", "user": "%s", "password": "%s", "databases": ["shop", "bench"]}]}
   """.formatted(
                        bouncer.address(), PgBouncer.ADMIN, PgBouncer.ADMIN_PASSWORD));
        return bouncer;
    }

    /** Connects as the application through the pooler. */
    public static Connection connect(PgBouncer bouncer, String database) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:postgresql://" + bouncer.address() + "/" + database + "?preferQueryMode=simple",
                PgBouncer.ADMIN,
                PgBouncer.ADMIN_PASSWORD);
    }

    public CompactInstallation installation() {
        return installation;
    }

    public ControlApi control() {
        return installation.control();
    }

    /** Returns the gateway's port that applications use. */
    public int port() {
        return installation.readWritePort();
    }

    int previewPort() {
        return previewPort;
    }

    public String primary(String cluster) throws IOException, InterruptedException {
        return control()
                .get("/api/v1/clusters/" + cluster + "/primary")
                .path("primary")
                .asString();
    }

    /** Returns the port of the server of the cluster's primary. */
    public int primaryPort(String cluster) throws IOException, InterruptedException {
        String address = control()
                .get("/api/v1/nodes/" + primary(cluster))
                .at("/spec/address")
                .asString();
        return Integer.parseInt(address.substring(address.indexOf(':') + 1));
    }

    /** Kills the primary and waits for the failover. Freezes it until then, because its server would restart. */
    public void crashPrimary(String cluster) throws Exception {
        DatabaseNode primary = installation.node(primary(cluster));
        primary.freeze();
        awaitNewPrimary(cluster, primary);
        primary.crash();
    }

    /** Waits for a failover, and acknowledges it so that the next one can follow at once. */
    public void awaitNewPrimary(String cluster, DatabaseNode former) throws IOException, InterruptedException {
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> !installation.node(primary(cluster)).data().equals(former.data()));
        control().post("/api/v1/clusters/" + cluster + "/failover/acknowledge");
    }

    /** Connects as the application. */
    public static Connection connect(int port, String database) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:postgresql://127.0.0.1:" + port + "/" + database + "?loginTimeout=40&socketTimeout=120",
                ROLE,
                PASSWORD);
    }

    /** Runs statements as the superuser on the cluster's primary, and returns the first value of the last one. */
    public String sql(String cluster, String database, String statements)
            throws IOException, InterruptedException, SQLException {
        try (Connection connection = installation.connect(primaryPort(cluster), database)) {
            return run(connection, statements);
        }
    }

    /** Runs statements as the application through the gateway, and returns the first value of the last one. */
    public String asApplication(String database, String statements) throws SQLException {
        try (Connection connection = connect(port(), database)) {
            return run(connection, statements);
        }
    }

    public static String run(Connection connection, String statements) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            String value = "";
            for (boolean hasRows = statement.execute(statements);
                    hasRows || statement.getUpdateCount() >= 0;
                    hasRows = statement.getMoreResults()) {
                if (hasRows && statement.getResultSet().next()) {
                    value = String.valueOf(statement.getResultSet().getString(1));
                }
            }
            return value;
        }
    }

    /** Starts an upgrade, and returns its operation. */
    public JsonNode startUpgrade() throws IOException, InterruptedException {
        return control().post(UPGRADES, "{\"toCluster\": \"db18\"}").path("operation");
    }

    /** Waits until the upgrade awaits approval or has ended, and returns it. */
    public JsonNode awaitRest(JsonNode upgrade, Duration timeout) {
        JsonNode rested = await("the upgrade waits or ends")
                .atMost(timeout)
                .pollInterval(Duration.ofMillis(300))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(
                        () -> control()
                                .get("/api/v1/operations/" + upgrade.path("id").asString()),
                        now -> now.hasNonNull("endedAt")
                                || now.path("state").asString().equals("WAITING_FOR_OPERATOR"));
        System.out.println(
                rested.path("state").asString() + " " + rested.path("outcome").asString(""));
        rested.path("steps")
                .valueStream()
                .filter(step -> step.hasNonNull("startedAt"))
                .forEach(step -> System.out.println("  "
                        + step.path("startedAt").asString() + " "
                        + step.path("id").asString() + " " + step.path("state").asString() + ": "
                        + step.path("detail").asString()));
        return rested;
    }

    @Override
    public void close() throws IOException {
        installation.close();
    }
}
