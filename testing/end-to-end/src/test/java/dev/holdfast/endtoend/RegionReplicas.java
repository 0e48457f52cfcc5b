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

/** Two replicas of region-service, one of them the quickstart's, that die in turn. */
final class RegionReplicas implements AutoCloseable {

    private static final String PROCESS = "region-service";

    private static final String SETTINGS = "SPRING_APPLICATION_JSON";

    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final RunningQuickstart quickstart;
    private final List<Integer> ports;
    private final ProcessBuilder command;
    private Process second;
    private int deaths;

    private RegionReplicas(RunningQuickstart quickstart, List<Integer> ports, ProcessBuilder command)
            throws IOException {
        this.quickstart = quickstart;
        this.ports = ports;
        this.command = command;
        this.second = command.start();
    }

    /** Starts another one with the settings that the quickstart has given to its own. */
    static RegionReplicas start(RunningQuickstart quickstart, Path log, int port) throws IOException {
        Path first = Path.of("/proc", quickstart.pid(PROCESS).orElseThrow().toString());
        ProcessBuilder command = new ProcessBuilder(strings(first.resolve("cmdline")))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        Map<String, String> environment = new LinkedHashMap<>();
        for (String variable : strings(first.resolve("environ"))) {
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

    private static List<String> strings(Path file) throws IOException {
        return List.of(Files.readString(file).split("\0"));
    }

    /** What either of them says of the path. */
    JsonNode get(String path) {
        return await("a replica answers")
                .atMost(LIMIT)
                .pollInterval(Duration.ofMillis(50))
                .until(
                        () -> ports.stream().map(port -> get(port, path)).toList(),
                        answers -> answers.stream().anyMatch(JsonNode::isObject))
                .stream()
                .filter(JsonNode::isObject)
                .findFirst()
                .orElseThrow();
    }

    private JsonNode get(int port, String path) {
        try {
            return new ControlApi("http://127.0.0.1:" + port, quickstart.token()).get(path);
        } catch (IOException e) {
            return JsonMapper.shared().missingNode(); // It has been killed.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Kills the one that was spared last, whose work is up to the other then, or to whichever is back first. */
    void killNext() throws IOException, InterruptedException {
        if (deaths++ % 2 == 0) {
            // It is started again by itself, sooner or later.
            await("the quickstart's own is there to be killed")
                    .atMost(LIMIT)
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

    int deaths() {
        return deaths;
    }

    /** Leaves the quickstart's own, once that runs again. */
    @Override
    public void close() {
        try {
            await("the quickstart's own answers")
                    .atMost(LIMIT)
                    .until(() ->
                            get(ports.getFirst(), "/actuator/health/readiness").isObject());
        } finally {
            endSecond();
        }
    }

    private void endSecond() {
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
