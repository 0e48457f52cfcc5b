package dev.holdfast.quickstart.database;

import dev.holdfast.quickstart.data.QuickstartDirectory;
import dev.holdfast.quickstart.data.Secrets;
import dev.holdfast.quickstart.node.SampleNodes;
import dev.holdfast.quickstart.port.Ports;
import dev.holdfast.quickstart.process.ProcessDefinition;
import dev.holdfast.quickstart.process.ProcessFailedException;
import dev.holdfast.quickstart.process.ReadinessProbe;
import dev.holdfast.quickstart.region.Layout;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The highly available store of {@code --ha-store}: three agents, and one etcd member for the primary record. */
public final class StoreCluster {

    public static final String ETCD = "etcd";

    private static final String CLUSTER = "holdfast-store";
    private static final String HOST = "127.0.0.1:";
    private static final Duration STOP_GRACE = Duration.ofSeconds(10);

    private StoreCluster() {}

    public static List<String> names() {
        return numbers().map(Layout::storeNode).toList();
    }

    /**
     * Defines the etcd process.
     *
     * @throws ProcessFailedException if etcd is not on the {@code PATH}
     */
    public static ProcessDefinition etcd(QuickstartDirectory data, Ports ports, HttpClient client)
            throws ProcessFailedException {
        Path program = Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .map(directory -> Path.of(directory, ETCD).toAbsolutePath())
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst()
                .orElseThrow(() -> new ProcessFailedException(
                        "--ha-store needs etcd on the PATH; run apt-get install etcd-server"));
        String peer = "http://" + HOST + ports.etcdPeer();
        List<String> command = List.of(
                program.toString(),
                "--data-dir=" + data.file(ETCD),
                "--listen-client-urls=" + etcdUrl(ports),
                "--advertise-client-urls=" + etcdUrl(ports),
                "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer,
                "--initial-cluster=default=" + peer);
        ReadinessProbe healthy = ReadinessProbe.httpGet(client, URI.create(etcdUrl(ports) + "/health"));
        return new ProcessDefinition(
                ETCD, ports.etcd(), command, Map.of(), data.logFile(ETCD), healthy, true, "TERM", STOP_GRACE);
    }

    /**
     * Returns the settings of a node's agent. Nodes are numbered from 1.
     *
     * @throws IOException if the node's directory cannot be created, or a new password cannot be stored
     */
    public static Map<String, Object> agentSettings(
            int number, QuickstartDirectory data, Secrets secrets, Ports ports, Path binDir) throws IOException {
        Map<String, Object> settings = DatabaseNodes.commonSettings(CLUSTER, Layout.storeNode(number), data, binDir);
        settings.put("server.port", ports.storeAgent(number));
        settings.put("holdfast.agent.postgres.port", ports.storeServer(number));
        settings.put("holdfast.agent.postgres.password", secrets.get(Secrets.POSTGRES_HOLDFAST));
        return settings;
    }

    /** Returns the settings with which failover-service runs the cluster. */
    public static Map<String, Object> controllerSettings(Layout layout, Ports ports) {
        List<Map<String, String>> nodes = numbers()
                .map(number -> Map.of(
                        "id",
                        Layout.storeNode(number),
                        "address",
                        HOST + ports.storeServer(number),
                        "agent",
                        HOST + ports.storeAgent(number),
                        "region",
                        layout.locationOfObserver(number),
                        "zone",
                        layout.isMultiRegion() ? "a" : SampleNodes.zone(number)))
                .toList();
        return Map.of("holdfast.store-cluster.nodes", nodes, "holdfast.store-cluster.etcd.endpoints", etcdUrl(ports));
    }

    /** Returns the JDBC URL of the store. */
    public static String url(Ports ports) {
        return numbers()
                .map(number -> HOST + ports.storeServer(number))
                .collect(Collectors.joining(",", "jdbc:postgresql://", "/postgres"));
    }

    private static String etcdUrl(Ports ports) {
        return "http://" + HOST + ports.etcd();
    }

    private static Stream<Integer> numbers() {
        return IntStream.rangeClosed(1, Ports.STORE_NODES).boxed();
    }
}
