package dev.holdfast.quickstart.database;

import dev.holdfast.quickstart.data.QuickstartDirectory;
import dev.holdfast.quickstart.data.Secrets;
import dev.holdfast.quickstart.port.Ports;
import dev.holdfast.quickstart.region.Layout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The nodes of the sample database. Each is an agent that runs its own PostgreSQL server. */
public final class DatabaseNodes {

    /** The superuser of the agents. */
    public static final String USER = "holdfast";

    private DatabaseNodes() {}

    public static List<String> names() {
        return IntStream.rangeClosed(1, Ports.DATABASE_NODES)
                .mapToObj(Layout::databaseNode)
                .toList();
    }

    /**
     * Returns the settings of an agent that runs the {@code postgres} and {@code initdb} in {@code binDir}.
     *
     * @throws IOException if the node's directory cannot be created, or a new password cannot be stored
     */
    public static Map<String, Object> settings(
            int number, QuickstartDirectory data, Secrets secrets, Ports ports, Path binDir) throws IOException {
        Map<String, Object> settings = commonSettings(DatabaseCluster.ID, Layout.databaseNode(number), data, binDir);
        settings.put("server.port", ports.agent(number));
        settings.put("holdfast.agent.postgres.port", ports.database(number));
        settings.put("holdfast.agent.postgres.password", secrets.get(Secrets.DATABASE));
        if (Files.notExists(data.file(Layout.databaseNode(number)).resolve("data"))) {
            // A new standby gets the cluster's parameters only after its first start, and this one needs a restart.
            settings.put("holdfast.agent.postgres.parameters.archive_mode", "on");
        }
        return settings;
    }

    /** Returns an agent's settings without its ports and password, in a mutable map. */
    static Map<String, Object> commonSettings(String cluster, String node, QuickstartDirectory data, Path binDir)
            throws IOException {
        Path directory = data.subdirectory(node);
        Map<String, Object> settings = new HashMap<>();
        settings.put("holdfast.agent.cluster", cluster);
        settings.put("holdfast.agent.node", node);
        settings.put(
                "holdfast.agent.state-directory", directory.resolve("agent").toString());
        settings.put("holdfast.agent.stop-with-agent", true);
        settings.put(
                "holdfast.agent.postgres.data-directory",
                directory.resolve("data").toString());
        settings.put("holdfast.agent.postgres.bin-dir", binDir.toString());
        settings.put("holdfast.agent.postgres.listen-addresses", "127.0.0.1");
        settings.put("holdfast.agent.postgres.replication-networks", List.of("127.0.0.1/32"));
        settings.put("holdfast.agent.postgres.parameters.unix_socket_directories", "");
        settings.put("holdfast.agent.postgres.parameters.wal_keep_size", "128MB");
        settings.put("holdfast.agent.postgres.username", USER);
        return settings;
    }
}
