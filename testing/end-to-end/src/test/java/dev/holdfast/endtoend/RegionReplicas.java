package dev.holdfast.endtoend;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Two replicas of region-service that are killed in turn. One of them belongs to the quickstart. */
final class RegionReplicas implements AutoCloseable {

    private static final String PROCESS = "region-service";

    private static final String SETTINGS = "SPRING_APPLICATION_JSON";

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final RunningQuickstart quickstart;
    private final List<Integer> ports;
    private final ProcessBuilder command;
    private Process second;
    private int killCount;

    private RegionReplicas(RunningQuickstart quickstart, List<Integer> ports, ProcessBuilder command)
            throws IOException {
        this.quickstart = quickstart;
        this.ports = ports;
        this.command = command;
        this.second = command.start();
    }

    /** Starts a second replica with the settings of the quickstart's replica. */
    static RegionReplicas start(RunningQuickstart quickstart, Path log, int port) throws IOException {
        Path first = Path.of("/proc", quickstart.pid(PROCESS).orElseThrow().toString());
        ProcessBuilder command = new ProcessBuilder(readNulSeparated(first.resolve("cmdline")))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        Map<String, String> environment = new LinkedHashMap<>();
        for (String variable : readNulSeparated(first.resolve("environ"))) {
            String[] parts = variable.split("=", 2);
            environment.put(parts[0], parts[1]);
        }
        ObjectNode settings = (ObjectNode) JsonMapper.shared().readTree(environment.get(SETTINGS));
        int firstPort = settings.path("server.port").asInt();
        environment.put(SETTINGS, settings.put("server.port", port).toString());
        command.environment().clear();
        command.environment().putAll(environment);
        return new RegionReplicas(quickstart, List.of(firstPort, port), command);
    }

    private static List<String> readNulSeparated(Path file) throws IOException {
        return List.of(Files.readString(file).split("\0"));
    }

    /** Gets the path from whichever replica responds. */
    JsonNode get(String path) {
        return await("a replica responds")
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(50))
                .until(
                        () -> ports.stream().map(port -> get(port, path)).toList(),
                        responses -> responses.stream().anyMatch(JsonNode::isObject))
                .stream()
                .filter(JsonNode::isObject)
                .findFirst()
                .orElseThrow();
    }

    private JsonNode get(int port, String path) {
        try {
            return new ControlApi("http://127.0.0.1:" + port, quickstart.token()).get(path);
        } catch (IOException e) {
            return JsonMapper.shared().missingNode(); // The replica was killed.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /**
     * Kills the replica that was not killed last time. The other one takes over its work, or whichever restarts first.
     */
    void killNext() throws IOException, InterruptedException {
        if (killCount++ % 2 == 0) {
            // The quickstart restarts it eventually.
            await("the quickstart's replica is running and can be killed")
                    .atMost(TIMEOUT)
                    .until(() -> quickstart
                            .pid(PROCESS)
                            .flatMap(ProcessHandle::of)
                            .filter(ProcessHandle::destroyForcibly)
                            .isPresent());
        } else {
            second.destroyForcibly().waitFor();
            second = command.start();
        }
    }

    int killCount() {
        return killCount;
    }

    /** Stops the second replica once the quickstart's replica is running again. */
    @Override
    public void close() {
        try {
            await("the quickstart's replica responds")
                    .atMost(TIMEOUT)
                    .until(() ->
                            get(ports.getFirst(), "/actuator/health/readiness").isObject());
        } finally {
            stopSecond();
        }
    }

    private void stopSecond() {
        second.destroy();
        try {
            if (!second.waitFor(20, TimeUnit.SECONDS)) {
                second.destroyForcibly();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            second.destroyForcibly();
        }
    }
}
