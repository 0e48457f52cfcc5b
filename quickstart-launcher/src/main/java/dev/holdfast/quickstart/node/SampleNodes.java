package dev.holdfast.quickstart.node;

import dev.holdfast.quickstart.data.QuickstartDirectory;
import dev.holdfast.quickstart.port.Ports;
import dev.holdfast.quickstart.process.Jvm;
import dev.holdfast.quickstart.process.ProcessDefinition;
import dev.holdfast.quickstart.process.ReadinessProbe;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import tools.jackson.databind.node.ObjectNode;

/** Defines the processes of the sample nodes, which are spread over three zones. */
public final class SampleNodes {

    public static final List<String> ZONES = List.of("a", "b", "c");

    /** Slightly longer than a node's drain timeout. */
    private static final Duration STOP_GRACE = Duration.ofSeconds(12);

    private SampleNodes() {}

    /** Returns the name of the node and of its process. Numbers start at 1. */
    public static String name(int number) {
        return "node-" + number;
    }

    public static List<String> names() {
        return IntStream.rangeClosed(1, Ports.SAMPLE_NODES)
                .mapToObj(SampleNodes::name)
                .toList();
    }

    public static String zone(int number) {
        return ZONES.get((number - 1) % ZONES.size());
    }

    /** Adds a health check that detects a frozen node within 3 × interval + timeout = 1.8 s. */
    public static void putHealthCheck(ObjectNode cluster) {
        cluster.putObject("check")
                .put("type", "HTTP")
                .put("path", "/health")
                .put("interval", "500ms")
                .put("timeout", "300ms");
    }

    public static List<String> command(String jar, String name, String zone, String port) {
        List<String> command = new ArrayList<>(List.of(Jvm.executable()));
        command.addAll(Jvm.COMMON_OPTIONS);
        command.addAll(List.of("-Xmx32m", "-Xmn4m", "-XX:TieredStopAtLevel=1"));
        // Send small responses without delay, and do not close the gateway's keep-alive connections.
        command.add("-Dsun.net.httpserver.nodelay=true");
        command.add("-Dsun.net.httpserver.idleInterval=600");
        command.add("-Dsun.net.httpserver.maxIdleConnections=1000");
        command.addAll(List.of("-cp", jar, SampleNode.class.getName(), name, zone, port));
        return List.copyOf(command);
    }

    /** Defines the first {@code count} nodes, which run {@link SampleNode} from the launcher's jar. */
    public static List<ProcessDefinition> processDefinitions(
            int count, Path jar, QuickstartDirectory data, Ports ports, HttpClient client) {
        List<ProcessDefinition> processes = new ArrayList<>();
        for (int number = 1; number <= count; number++) {
            String name = name(number);
            int port = ports.node(number);
            processes.add(new ProcessDefinition(
                    name,
                    port,
                    command(jar.toString(), name, zone(number), Integer.toString(port)),
                    Map.of(),
                    data.logFile(name),
                    ReadinessProbe.httpGet(client, URI.create("http://127.0.0.1:" + port + "/health")),
                    false,
                    "TERM",
                    STOP_GRACE));
        }
        return List.copyOf(processes);
    }
}
