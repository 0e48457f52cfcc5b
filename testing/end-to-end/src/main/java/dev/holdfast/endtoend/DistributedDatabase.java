package dev.holdfast.endtoend;

import static org.awaitility.Awaitility.await;

import dev.holdfast.quickstart.data.Secrets;
import dev.holdfast.quickstart.postgres.BundledPostgres;
import dev.holdfast.quickstart.process.ProcessDefinition;
import dev.holdfast.quickstart.service.Services;
import dev.holdfast.testing.FreePort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.postgresql.ds.PGSimpleDataSource;
import tools.jackson.databind.json.JsonMapper;

/**
 * A three-node PostgreSQL cluster managed by a {@link DistributedSuite}. Each agent and its server run in their own network
 * namespace, as if on a separate machine. The declaration has only addresses and a listener.
 */
public final class DistributedDatabase implements AutoCloseable {

    public static final List<String> NODES = List.of("db-1", "db-2", "db-3");

    /** Higher than the namespace numbers of the observers. */
    private static final int FIRST_NETWORK = 11;

    private static final int AGENT_PORT = 9400;

    private static final int SERVER_PORT = 5432;

    private static final Duration START_TIMEOUT = Duration.ofMinutes(4);

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final DistributedSuite suite;
    private final DatabaseControl control;
    private final Path binDir;
    private final int listener;
    private final String password;
    private final Map<String, NetworkNamespace> networks = new LinkedHashMap<>();

    private DistributedDatabase(DistributedSuite suite) throws IOException {
        this.suite = suite;
        this.control = new DatabaseControl(suite.control());
        this.binDir =
                BundledPostgres.unpack(suite.data().file("postgres-programs")).binDir();
        this.listener = FreePort.find();
        this.password = suite.secrets().get(Secrets.DATABASE);
    }

    /** Starts the cluster, and waits for a primary with two synchronous standbys. */
    public static DistributedDatabase start(DistributedSuite suite) throws Exception {
        return start(suite, NetworkNamespace::create);
    }

    /** Starts the cluster, waits until it is healthy, and then adds network latency to every node. */
    public static DistributedDatabase start(DistributedSuite suite, DelayedLink.Latency latency) throws Exception {
        Path linkDirectory = suite.data().subdirectory("cables");
        DistributedDatabase database =
                start(suite, number -> NetworkNamespace.createWithDelayedLink(number, linkDirectory));
        try {
            for (NetworkNamespace network : database.networks.values()) {
                network.setLatency(latency);
            }
            return database;
        } catch (IOException e) {
            database.close();
            throw e;
        }
    }

    private interface NamespaceFactory {
        NetworkNamespace create(int number) throws IOException;
    }

    private static DistributedDatabase start(DistributedSuite suite, NamespaceFactory namespaceFactory)
            throws Exception {
        DistributedDatabase database = new DistributedDatabase(suite);
        try {
            database.start(namespaceFactory);
        } catch (Exception e) {
            database.close();
            throw e;
        }
        return database;
    }

    private void start(NamespaceFactory factory) throws Exception {
        for (String node : NODES) {
            networks.put(node, factory.create(FIRST_NETWORK + networks.size()));
        }
        for (String node : NODES) {
            suite.supervisor().start(agent(node));
        }
        for (String node : NODES) {
            suite.supervisor().awaitReady(node, START_TIMEOUT);
        }
        suite.control().put(DatabaseControl.CLUSTER, JSON.writeValueAsString(declaration()));
        control.awaitHealthy(START_TIMEOUT);
        allowClientConnections();
    }

    private ProcessDefinition agent(String node) throws IOException, InterruptedException {
        NetworkNamespace network = network(node);
        Map<String, Object> settings = new HashMap<>();
        settings.put("holdfast.agent.cluster", "db");
        settings.put("holdfast.agent.node", node);
        settings.put(
                "holdfast.agent.state-directory",
                directory(node).resolve("agent").toString());
        settings.put("holdfast.agent.stop-with-agent", true);
        settings.put("holdfast.agent.postgres.data-directory", data(node).toString());
        settings.put("holdfast.agent.postgres.bin-dir", binDir.toString());
        settings.put("holdfast.agent.postgres.port", SERVER_PORT);
        settings.put("holdfast.agent.postgres.replication-networks", List.of("10.0.0.0/8"));
        settings.put("holdfast.agent.postgres.parameters.unix_socket_directories", "");
        settings.put("holdfast.agent.postgres.password", password);
        return suite.service(
                node, Services.AGENT, network.commandPrefix(), network.innerAddress(), AGENT_PORT, settings);
    }

    private Map<String, Object> declaration() {
        List<Map<String, Object>> nodes = new ArrayList<>();
        networks.forEach((node, network) -> nodes.add(Map.of(
                "id",
                node,
                "region",
                "local",
                "zone",
                "a",
                "address",
                network.innerAddress() + ":" + SERVER_PORT,
                "agent",
                network.innerAddress() + ":" + AGENT_PORT)));
        return Map.of("type", "POSTGRESQL", "listeners", Map.of("readWrite", listener), "nodes", nodes);
    }

    /** Adds a rule to the user's part of {@code pg_hba.conf}, as an administrator does once. Clones inherit it. */
    private void allowClientConnections() throws IOException, SQLException {
        for (String node : NODES) {
            PGSimpleDataSource server = new PGSimpleDataSource();
            server.setServerNames(new String[] {network(node).innerAddress()});
            server.setPortNumbers(new int[] {SERVER_PORT});
            server.setDatabaseName("postgres");
            server.setUser("holdfast");
            server.setPassword(password);
            // Writes need only one standby, so the other may still be cloning.
            await("the server of " + node + " accepts connections")
                    .atMost(START_TIMEOUT)
                    .ignoreExceptionsInstanceOf(SQLException.class)
                    .until(() -> {
                        server.getConnection().close();
                        return true;
                    });
            Files.writeString(
                    data(node).resolve("pg_hba.conf"),
                    "\nhost all all 10.0.0.0/8 scram-sha-256\n",
                    StandardOpenOption.APPEND);
            try (Connection connection = server.getConnection();
                    Statement statement = connection.createStatement()) {
                statement.execute("SELECT pg_reload_conf()");
            }
        }
    }

    private Path directory(String node) throws IOException {
        return suite.data().subdirectory(node);
    }

    private Path data(String node) throws IOException {
        return directory(node).resolve("data");
    }

    public DatabaseControl control() {
        return control;
    }

    public NetworkNamespace network(String node) {
        NetworkNamespace network = networks.get(node);
        if (network == null) {
            throw new IllegalArgumentException("unknown node \"" + node + "\"");
        }
        return network;
    }

    public DatabaseNode node(String node) throws IOException {
        return new DatabaseNode(() -> suite.supervisor().pid(node), data(node));
    }

    /** Starts the agent of a crashed node, which then starts the server. */
    public void restartAgent(String node) throws Exception {
        suite.supervisor().restart(node, START_TIMEOUT);
    }

    public WriteTraffic.Target target() {
        return WriteTraffic.Target.onNetworks(listener, networks, SERVER_PORT, password);
    }

    @Override
    public void close() throws IOException {
        try {
            for (String node : NODES) {
                if (suite.supervisor().names().contains(node)) {
                    suite.supervisor().stop(node);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        for (NetworkNamespace network : networks.values()) {
            network.close();
        }
    }
}
