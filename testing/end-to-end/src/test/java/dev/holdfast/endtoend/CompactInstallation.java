package dev.holdfast.endtoend;

import static org.awaitility.Awaitility.await;

import dev.holdfast.quickstart.data.DataDirectory;
import dev.holdfast.quickstart.data.FileTree;
import dev.holdfast.quickstart.data.Secrets;
import dev.holdfast.quickstart.database.DatabaseNodes;
import dev.holdfast.quickstart.port.Ports;
import dev.holdfast.quickstart.postgres.EmbeddedStore;
import dev.holdfast.quickstart.process.LogTail;
import dev.holdfast.quickstart.process.ProcessDefinition;
import dev.holdfast.quickstart.process.ProcessSupervisor;
import dev.holdfast.quickstart.region.Layout;
import dev.holdfast.quickstart.service.AotCaches;
import dev.holdfast.quickstart.service.CompactRuntime;
import dev.holdfast.quickstart.service.Services;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * The store, the services and the three agents of the default quickstart, on loopback. Unlike there, the test chooses
 * PostgreSQL and pgBackRest, and declares the cluster {@code db}. Every installation has its own tokens and passwords.
 */
final class CompactInstallation implements AutoCloseable {

    private static final Duration START_TIMEOUT = Duration.ofMinutes(4);
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final Ports ports;
    private final DataDirectory data;
    private final Secrets secrets;
    private final ProcessSupervisor supervisor;
    private final ControlApi control;

    CompactInstallation(Path directory) throws IOException {
        ports = RunningQuickstart.freePorts();
        data = DataDirectory.open(directory);
        secrets =
                Secrets.open(data.file("secrets.json"), () -> UUID.randomUUID().toString());
        supervisor = new ProcessSupervisor(data, System.out::println, System::nanoTime);
        control = new ControlApi("http://127.0.0.1:" + ports.gatewayControl(), secrets.get(Secrets.ADMIN));
    }

    /** Starts all processes, and declares the cluster with these additional fields in {@code postgresql}. */
    void start(Path postgresBinDir, Path pgbackrest, Map<String, Object> postgresql) throws Exception {
        EmbeddedStore store = EmbeddedStore.prepare(data, secrets, ports.postgres(), supervisor);
        supervisor.start(store.processDefinition());
        supervisor.awaitReady(EmbeddedStore.PROCESS, START_TIMEOUT);
        store.createDatabase();
        Path home = RunningQuickstart.home();
        AotCaches caches = new AotCaches(home, data, supervisor, System.out::println);
        Layout layout = new Layout(1, true, true);
        List<ProcessDefinition> processes = new Services(
                        data, secrets, ports, layout, store.environment(), Http.CLIENT, caches, postgresBinDir)
                .compactProcesses(CompactRuntime.prepare(home, data, false));
        for (ProcessDefinition process : processes) {
            supervisor.start(
                    DatabaseNodes.names().contains(process.name())
                            ? withArgument(process, "--holdfast.agent.backup.pgbackrest=" + pgbackrest)
                            : process);
        }
        for (ProcessDefinition process : processes) {
            supervisor.awaitReady(process.name(), START_TIMEOUT);
        }
        // The first request can time out in a service that has just started.
        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> control.put("/api/v1/regions/local", "{\"zones\": [\"a\"]}"));
        control.put(DatabaseControl.CLUSTER, declaration(postgresql));
    }

    /** An argument overrides the quickstart's settings, which are in the environment. */
    private static ProcessDefinition withArgument(ProcessDefinition process, String argument) {
        return new ProcessDefinition(
                process.name(),
                process.port(),
                Stream.concat(process.command().stream(), Stream.of(argument)).toList(),
                process.environment(),
                process.log(),
                process.readiness(),
                process.autoRestart(),
                process.stopSignal(),
                process.stopGrace());
    }

    private String declaration(Map<String, Object> postgresql) {
        List<Map<String, String>> nodes = new ArrayList<>();
        for (int number = 1; number <= Ports.DATABASE_NODES; number++) {
            nodes.add(Map.of(
                    "id",
                    Layout.databaseNode(number),
                    "region",
                    "local",
                    "zone",
                    "a",
                    "address",
                    "127.0.0.1:" + ports.database(number),
                    "agent",
                    "127.0.0.1:" + ports.agent(number)));
        }
        Map<String, Object> settings = new HashMap<>(postgresql);
        settings.put("listeners", Map.of("readWrite", ports.databaseReadWrite()));
        return JSON.writeValueAsString(Map.of("postgresql", settings, "nodes", nodes));
    }

    ControlApi control() {
        return control;
    }

    DatabaseControl database() {
        return new DatabaseControl(control);
    }

    DatabaseNode node(String name) {
        return new DatabaseNode(() -> supervisor.pid(name), data.file(name).resolve("data"));
    }

    /** Connects to the primary through the gateway. */
    Connection connect() throws IOException, SQLException {
        return connect(ports.databaseReadWrite());
    }

    /** Connects directly to a node's server. */
    Connection connect(String node) throws IOException, SQLException {
        return connect(ports.database(DatabaseNodes.names().indexOf(node) + 1));
    }

    private Connection connect(int port) throws IOException, SQLException {
        return DriverManager.getConnection(
                "jdbc:postgresql://127.0.0.1:" + port + "/postgres?loginTimeout=10&socketTimeout=20",
                DatabaseNodes.USER,
                secrets.get(Secrets.DATABASE));
    }

    /** Kills every process at once, and deletes the store, the databases and the agents' state. */
    void destroy() throws IOException, InterruptedException {
        supervisor.kill(List.copyOf(supervisor.names()));
        for (String name : DatabaseNodes.names()) {
            node(name).crash();
        }
        supervisor.stopAll(List.of());
        // A process that was just killed may still complete a write.
        await().atMost(Duration.ofSeconds(30)).ignoreExceptions().untilAsserted(() -> FileTree.delete(data.root()));
    }

    /** Prints the state of the cluster and the ends of the logs. */
    void printDiagnostics() throws InterruptedException {
        System.out.println("The files of the failed installation are in " + data.root());
        for (String path : List.of(
                DatabaseControl.CLUSTER + "/backups",
                DatabaseControl.CLUSTER + "/primary",
                DatabaseControl.CLUSTER + "/parameters",
                DatabaseControl.CLUSTER + "/explain",
                "/api/v1/operations?limit=3")) {
            try {
                System.out.println(path + ": " + control.get(path));
            } catch (IOException e) {
                System.out.println(path + ": " + e);
            }
        }
        try {
            control.eventsAfter(0, ".*")
                    .forEach(event -> System.out.println(event.path("type").asString() + " "
                            + event.path("message").asString()));
        } catch (IOException e) {
            System.out.println("The journal is unavailable: " + e);
        }
        System.out.println(LogTail.of(data.logFile(Services.COMBINED)));
        for (String name : DatabaseNodes.names()) {
            System.out.println(LogTail.of(data.logFile(name)));
            System.out.println(LogTail.of(data.file(name).resolve("agent/postgres.log")));
        }
    }

    @Override
    public void close() throws IOException {
        try (data;
                supervisor) {
            supervisor.stopAll(List.of(List.of(Services.COMBINED), DatabaseNodes.names()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
