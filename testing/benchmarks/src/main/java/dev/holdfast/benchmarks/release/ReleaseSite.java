package dev.holdfast.benchmarks.release;

import static org.awaitility.Awaitility.await;

import dev.holdfast.benchmarks.Build;
import dev.holdfast.endtoend.ControlApi;
import dev.holdfast.endtoend.HostAgents;
import dev.holdfast.endtoend.OpenLoopLoad;
import dev.holdfast.endtoend.OpenLoopLoad.Outcome;
import dev.holdfast.endtoend.RunningQuickstart;
import dev.holdfast.quickstart.node.SampleNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A quickstart of one build with a host, on which each scenario has an application of two instances under load. */
final class ReleaseSite implements AutoCloseable {

    private static final int CAPACITY = 100;
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final JsonMapper JSON = JsonMapper.shared();

    private final RunningQuickstart quickstart;
    private final ControlApi control;
    private final HostAgents hosts;
    private final int firstPort;
    private final Map<Scenario, OpenLoopLoad> loads = new HashMap<>();
    private final Map<Scenario, Run> runs = new HashMap<>();
    private final List<SampleNode> foreignServers = new ArrayList<>();

    private record Run(String deployment, Instant start) {}

    /** @param firstPort the first of 100 ports for instances */
    ReleaseSite(Build build, Path directory, int firstPort) throws IOException, InterruptedException {
        this.quickstart = RunningQuickstart.startFrom(
                build.home(), directory.resolve("quickstart"), List.of("--no-database", "--no-caches"));
        this.control = quickstart.control();
        this.hosts = new HostAgents(quickstart, build.home(), directory);
        this.firstPort = firstPort;
    }

    void startHost() throws IOException, InterruptedException {
        String agent = "127.0.0.1:" + hosts.start("host");
        put(
                "hosts/host",
                Map.of("region", "local", "zone", "a", "agent", agent, "firstPort", firstPort, "capacity", CAPACITY));
    }

    /** Declares the application, and starts its good release and {@code rate} requests per second. */
    void startGoodRelease(Scenario scenario, int rate) throws IOException, InterruptedException {
        Map<String, Object> cluster = new HashMap<>(scenario.defect().cluster());
        cluster.put("routes", List.of(Map.of("pathPrefix", "/" + scenario.id())));
        put("clusters/" + scenario.id(), cluster);
        put("applications/" + scenario.id(), Map.of("regions", Map.of("local", Map.of("nodes", 2))));
        deploy(scenario, scenario.defect().goodRelease(hosts), Map.of("bakeTime", "0s"));
        loads.put(scenario, OpenLoopLoad.start(quickstart.gateway() + "/" + scenario.id(), rate));
    }

    void awaitGoodReleases() {
        runs.forEach((scenario, run) -> await("the good release of " + scenario.id() + " has succeeded")
                .atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> deployment(run).path("state").asString(), "SUCCEEDED"::equals));
    }

    void startBadRelease(Scenario scenario) throws IOException, InterruptedException {
        if (scenario.defect() == Defect.FOREIGN_PORT) {
            SampleNode server = new SampleNode(Scenario.FOREIGN_SERVER, "a", nextPort());
            foreignServers.add(server);
            server.start();
        }
        deploy(scenario, scenario.defect().badRelease(hosts), Map.of("strategy", Map.of("type", scenario.strategy())));
    }

    /** Waits until the bad release has been observed for the period, and stops its load. */
    Scenario.Result finish(Scenario scenario, Duration period) throws IOException, InterruptedException {
        Run run = Objects.requireNonNull(runs.get(scenario));
        Instant end = run.start().plus(period);
        TimeUnit.MILLISECONDS.sleep(Duration.between(Instant.now(), end).toMillis());
        JsonNode deployment = deployment(run);
        List<Outcome> observed = Objects.requireNonNull(loads.get(scenario)).stop().outcomes().stream()
                .filter(outcome -> outcome.scheduledAt().isAfter(run.start())
                        && outcome.scheduledAt().isBefore(end))
                .toList();
        System.out.println(run.deployment() + ": " + deployment.path("outcome").asString("not ended"));
        return scenario.evaluate(observed, deployment);
    }

    /** Returns the port that the next instance gets. */
    private int nextPort() throws IOException, InterruptedException {
        String addresses = control.get("/api/v1/nodes?limit=1000")
                .findValuesAsString("address")
                .toString();
        return IntStream.range(firstPort, firstPort + CAPACITY)
                .filter(port -> !addresses.contains(":" + port))
                .filter(port -> foreignServers.stream().noneMatch(server -> server.port() == port))
                .findFirst()
                .orElseThrow();
    }

    private void deploy(Scenario scenario, JsonNode release, Map<String, Object> rollout)
            throws IOException, InterruptedException {
        Instant start = Instant.now();
        String request =
                JSON.writeValueAsString(Map.of("application", scenario.id(), "release", release, "rollout", rollout));
        runs.put(
                scenario,
                new Run(control.post("/api/v1/deployments", request).path("id").asString(), start));
    }

    private JsonNode deployment(Run run) throws IOException, InterruptedException {
        return control.get("/api/v1/deployments/" + run.deployment());
    }

    private void put(String resource, Map<String, Object> declaration) throws IOException, InterruptedException {
        control.put("/api/v1/" + resource, JSON.writeValueAsString(declaration));
    }

    @Override
    public void close() {
        loads.values().forEach(OpenLoopLoad::close);
        quickstart.close();
        hosts.close();
        foreignServers.forEach(SampleNode::stop);
    }
}
