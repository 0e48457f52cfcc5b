package dev.holdfast.quickstart.database;

import dev.holdfast.quickstart.control.ControlApiClient;
import dev.holdfast.quickstart.node.SampleNodes;
import dev.holdfast.quickstart.port.Ports;
import dev.holdfast.quickstart.region.Layout;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.postgresql.ds.PGSimpleDataSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Declares the cluster {@code db} if it does not exist. Later changes by the user are preserved, except that addresses
 * are updated to the current ports, the backup repository to the current data directory, and the role {@code app} to
 * the stored password.
 */
public final class DatabaseCluster {

    /** The name of the backup repository in the data directory. */
    public static final String BACKUP_DIRECTORY = "db-backups";

    public static final String DR_PLAN = "replace-primary";

    /** The name of the ordinary role, and of the database that it owns. */
    public static final String APPLICATION = "app";

    public static final String ID = "db";

    /** The cluster's path in the API. */
    public static final String PATH = "/api/v1/clusters/" + ID;

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final ControlApiClient api;
    private final Ports ports;
    private final Layout layout;
    private final Path backups;
    private final String password;
    private final LongSupplier nanoClock;

    /** The {@code password} is that of the role {@link #APPLICATION}. */
    public DatabaseCluster(
            ControlApiClient api, Ports ports, Layout layout, Path backups, String password, LongSupplier nanoClock) {
        this.api = api;
        this.ports = ports;
        this.layout = layout;
        this.backups = backups;
        this.password = password;
        this.nanoClock = nanoClock;
    }

    /**
     * Declares the cluster if it is missing, and otherwise only updates its addresses and its role. Its region must exist.
     *
     * @throws IOException if the API is unavailable, or rejects the declaration
     * @throws InterruptedException if interrupted during a request; the cluster may have been declared
     */
    public void declare() throws IOException, InterruptedException {
        api.putOrUpdate(PATH, declaration(), declaration -> {
            updateAddresses(declaration);
            putApplication(declaration);
        });
    }

    /**
     * Declares the sample DR plan unless it exists. The cluster must be declared.
     *
     * @throws IOException if the API is unavailable, or rejects the plan
     * @throws InterruptedException if interrupted during a request; the plan may have been declared
     */
    public void declareDrPlan() throws IOException, InterruptedException {
        api.putIfAbsent("/api/v1/dr-plans/" + DR_PLAN, JSON.readTree("""
            {
              "description": "Replace the primary of the sample database",
              "objectives": {"rto": "5m", "rpo": "0s"},
              "steps": [
                {"id": "approve", "approval": {"message": "Promote a standby of db?"}},
                {"id": "promote", "switchover": {"cluster": "db"}}
              ]
            }"""));
    }

    /**
     * Waits until there is a primary with synchronous standbys, or with async durability.
     *
     * @throws IOException on timeout, with the cluster's explanation, or if the API is unavailable
     * @throws InterruptedException if interrupted during a request or between two polls
     */
    public void awaitPrimary(Duration limit) throws IOException, InterruptedException {
        long deadline = nanoClock.getAsLong() + limit.toNanos();
        while (api.get(PATH + "/primary")
                .filter(primary -> primary.path("phase").asString().equals("STEADY")
                        && (primary.path("guaranteed").path("required").asInt() > 0
                                || primary.path("durability").asString().equals("ASYNC")))
                .isEmpty()) {
            if (nanoClock.getAsLong() - deadline > 0) {
                throw new IOException("timed out waiting for a primary with standbys in the cluster \"" + ID + "\": "
                        + api.get(PATH + "/explain").map(JsonNode::toString).orElse("the cluster was deleted"));
            }
            new CountDownLatch(1).await(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    /**
     * Waits until the primary accepts the ordinary role through the gateway. After a restart, the API names a primary before
     * its server is running.
     *
     * @throws IOException on timeout, with the last connection error
     * @throws InterruptedException if interrupted between two attempts
     */
    public void awaitConnection(Duration timeout) throws IOException, InterruptedException {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl("jdbc:postgresql://127.0.0.1:" + ports.databaseReadWrite() + "/" + APPLICATION
                + "?targetServerType=primary&hostRecheckSeconds=0&loginTimeout=5&socketTimeout=5");
        long deadline = nanoClock.getAsLong() + timeout.toNanos();
        while (true) {
            try (Connection _ = source.getConnection(APPLICATION, password)) {
                return;
            } catch (SQLException e) {
                if (nanoClock.getAsLong() - deadline > 0) {
                    throw new IOException("cannot connect to the cluster \"" + ID + "\": " + e.getMessage(), e);
                }
            }
            new CountDownLatch(1).await(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private JsonNode declaration() {
        ObjectNode cluster = JSON.createObjectNode().put("type", "POSTGRESQL");
        putListeners(cluster.putObject("listeners"));
        putApplication(cluster);
        // Each timeout pads a 16 MB segment on all three nodes. A restore archives the current segment itself.
        cluster.putObject("parameters").put("archive_timeout", "15min");
        ObjectNode backup = cluster.putObject("backup");
        // The quickstart needs only a JDK.
        backup.put("engine", "BUILT_IN");
        backup.putObject("repository").put("directory", backups.toString());
        // The ledger writes all the time, so retention must also run on a machine that is off at night.
        backup.putObject("schedule").put("full", "0 */4 * * *");
        backup.putObject("retention").put("fullBackups", 2);
        ArrayNode nodes = cluster.putArray("nodes");
        for (int number = 1; number <= Ports.DATABASE_NODES; number++) {
            putAddresses(nodes.addObject().put("id", Layout.databaseNode(number)), number)
                    .put("region", layout.regionOfDatabase(number))
                    .put("zone", layout.isMultiRegion() ? "a" : SampleNodes.zone(number));
        }
        return cluster;
    }

    private void putApplication(ObjectNode cluster) {
        cluster.withObjectProperty("roles").withObjectProperty(APPLICATION).put("password", password);
        cluster.withObjectProperty("databases").withObjectProperty(APPLICATION).put("owner", APPLICATION);
    }

    private ObjectNode putListeners(ObjectNode listeners) {
        return listeners.put("readWrite", ports.databaseReadWrite()).put("readOnly", ports.databaseReadOnly());
    }

    private ObjectNode putAddresses(ObjectNode node, int number) {
        return node.put("address", "127.0.0.1:" + ports.database(number))
                .put("agent", "127.0.0.1:" + ports.agent(number));
    }

    private void updateAddresses(ObjectNode declaration) {
        if (declaration.path("listeners") instanceof ObjectNode listeners) {
            putListeners(listeners);
        }
        if (declaration.at("/backup/repository") instanceof ObjectNode repository
                && repository.path("directory").asString("").endsWith("/" + BACKUP_DIRECTORY)) {
            repository.put("directory", backups.toString());
            declaration.withObject("/backup").put("engine", "BUILT_IN");
        }
        for (JsonNode node : declaration.path("nodes")) {
            int number = DatabaseNodes.names().indexOf(node.path("id").asString()) + 1;
            if (number > 0) {
                putAddresses((ObjectNode) node, number);
            }
        }
    }
}
