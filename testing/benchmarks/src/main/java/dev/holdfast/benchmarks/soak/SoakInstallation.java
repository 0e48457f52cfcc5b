package dev.holdfast.benchmarks.soak;

import static org.awaitility.Awaitility.await;

import com.sun.tools.attach.AttachNotSupportedException;
import dev.holdfast.benchmarks.soak.UsageHistory.Series;
import dev.holdfast.endtoend.ControlApi;
import dev.holdfast.endtoend.DatabaseControl;
import dev.holdfast.endtoend.HostAgents;
import dev.holdfast.endtoend.OpenLoopLoad;
import dev.holdfast.endtoend.RunningQuickstart;
import dev.holdfast.endtoend.WriteTraffic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A quickstart with one process per service, pgBackRest, and an application on a host. No process of Holdfast is ever
 * restarted, because that would hide its leaks.
 */
final class SoakInstallation implements AutoCloseable {

    /** History must expire within the first third of the run, so that its size levels off. */
    private static final String SHORT_RETENTION = """
            holdfast.region.retention: {interval: 1m, journal: 10m, idempotency-keys: 10m, operations: 10m}
            holdfast.agent.replaced-data-retention: 0s
            """;

    private static final String CLUSTER = "/api/v1/clusters/db";
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final int REQUESTS_PER_SECOND = 20;
    private static final Duration WRITE_INTERVAL = Duration.ofMillis(200);

    private final Path directory;
    private final RunningQuickstart quickstart;
    private final ControlApi control;
    private final DatabaseControl database;
    private final HostAgents hosts;
    private final List<ResourceUsageReader> processes = new ArrayList<>();

    SoakInstallation(Path directory) throws IOException, InterruptedException {
        this.directory = Files.createDirectories(directory).toAbsolutePath();
        Files.writeString(directory.resolve("application.yaml"), SHORT_RETENTION);
        this.quickstart = RunningQuickstart.start(this.directory, RunningQuickstart.freePorts());
        this.control = quickstart.control();
        this.database = quickstart.databaseControl();
        this.hosts = new HostAgents(quickstart, RunningQuickstart.home(), this.directory);
    }

    /** Declares the repository and the application, and attaches to the services and agents. */
    void prepare() throws IOException, InterruptedException, AttachNotSupportedException {
        quickstart.stopProcess("ledger"); // Its table would grow for the whole run.
        // With the default max_wal_size, recycled WAL segments would accumulate for much of the run.
        control.patch(CLUSTER + "?confirm=db", """
                {"type": "POSTGRESQL", "parameters": {"max_wal_size": "128MB"},
                 "backup": {"engine": "PGBACKREST", "repository": {"directory": "%s"}}}""".formatted(Files.createDirectory(directory.resolve("repository"))));
        control.put("/api/v1/hosts/host", """
                {"region": "local", "zone": "a", "agent": "127.0.0.1:%d", "firstPort": 25100}""".formatted(hosts.start("host")));
        control.put("/api/v1/clusters/shop", """
                {"routes": [{"pathPrefix": "/shop"}], "check": {"type": "HTTP", "path": "/health"}}""");
        control.put("/api/v1/applications/shop", """
                {"regions": {"local": {"nodes": 2}}}""");
        try (OpenLoopLoad _ = startRequests()) {
            deploy(0);
        }
        processes.add(ResourceUsageReader.of("host", hosts.processes().getFirst()));
        for (Map.Entry<String, Long> process : quickstart.processes().entrySet()) {
            if (process.getKey().matches("(gateway|region|health|failover|db-).*")) {
                processes.add(ResourceUsageReader.of(
                        process.getKey(), ProcessHandle.of(process.getValue()).orElseThrow()));
            }
        }
    }

    OpenLoopLoad startRequests() {
        return OpenLoopLoad.start(quickstart.gateway() + "/shop", REQUESTS_PER_SECOND);
    }

    WriteTraffic newWriters() {
        return new WriteTraffic(quickstart.database(), WRITE_INTERVAL);
    }

    /** Replaces the primary, in turn by killing its server, by a switchover and by freezing its node. */
    void replacePrimary(int round) throws IOException, InterruptedException {
        database.awaitHealthy(TIMEOUT);
        database.acknowledgeFailovers();
        String primary = database.primaryNode();
        try {
            switch (round % 3) {
                case 1 -> quickstart.databaseNode(primary).killPostmaster();
                case 2 -> database.switchover();
                default -> quickstart.databaseNode(primary).freeze();
            }
            database.awaitPrimaryReplaced(primary, TIMEOUT);
        } finally {
            quickstart.databaseNode(primary).thaw();
        }
        database.awaitHealthy(TIMEOUT);
    }

    void backUp() throws IOException, InterruptedException {
        // A cluster runs one backup at a time, and Holdfast also starts its own.
        for (JsonNode operation : control.get("/api/v1/operations?cluster=db").path("items")) {
            if (!operation.hasNonNull("endedAt")) {
                control.awaitEnd(operation, TIMEOUT);
            }
        }
        control.awaitSuccess(control.post(CLUSTER + "/backups", "{\"type\": \"FULL\"}"), TIMEOUT);
    }

    void deploy(int round) throws IOException, InterruptedException {
        String id = control.post("/api/v1/deployments", """
                        {"application": "shop", "release": %s, "rollout": {"bakeTime": "5s", "strategy": {"minReadyTime": "1s"}}}""".formatted(hosts.release("1." + round, 200)))
                .path("id")
                .asString();
        JsonNode ended = await("deployment " + id + " has ended")
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> control.get("/api/v1/deployments/" + id), deployment -> deployment.hasNonNull("endedAt"));
        if (!ended.path("state").asString().equals("SUCCEEDED")) {
            throw new AssertionError("The deployment did not succeed: " + ended);
        }
    }

    /** Measures every process, the store and every directory. Fails if a process has exited. */
    Map<Series, Long> sample() throws IOException, SQLException {
        Map<Series, Long> usage = new HashMap<>();
        for (ResourceUsageReader process : processes) {
            usage.putAll(process.read());
        }
        try (Connection store = quickstart.connectToStore("holdfast")) {
            usage.putAll(StorageUsage.ofStore(store));
        }
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path each : entries.filter(Files::isDirectory).toList()) {
                usage.put(new Series(each.getFileName().toString(), Resource.DISK), StorageUsage.ofDirectory(each));
            }
        }
        return usage;
    }

    @Override
    public void close() throws IOException {
        try (hosts;
                quickstart) {
            for (ResourceUsageReader process : processes) {
                process.close();
            }
        }
    }
}
