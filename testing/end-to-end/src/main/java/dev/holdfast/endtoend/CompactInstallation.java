package dev.holdfast.endtoend;

import static org.awaitility.Awaitility.await;

import dev.holdfast.quickstart.data.QuickstartDirectory;
import dev.holdfast.quickstart.data.Secrets;
import dev.holdfast.quickstart.database.DatabaseNodes;
import dev.holdfast.quickstart.port.Ports;
import dev.holdfast.quickstart.postgres.EmbeddedStore;
import dev.holdfast.quickstart.process.LogTail;
import dev.holdfast.quickstart.process.ProcessDefinition;
import dev.holdfast.quickstart.process.ProcessSupervisor;
import dev.holdfast.quickstart.process.ReadinessProbe;
import dev.holdfast.quickstart.region.Layout;
import dev.holdfast.quickstart.service.CacheTrainer;
import dev.holdfast.quickstart.service.CompactRuntime;
import dev.holdfast.quickstart.service.Services;
import dev.holdfast.testing.FreePort;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.commons.io.FileUtils;
import tools.jackson.databind.json.JsonMapper;

/**
 * The store, the services and the three agents of the default quickstart, on loopback. Unlike there, the test chooses
 * PostgreSQL and pgBackRest, and declares the cluster {@code db}. Every installation has its own tokens and passwords.
 */
public final class CompactInstallation implements AutoCloseable {

    private static final Duration START_TIMEOUT = Duration.ofMinutes(4);
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final Path home;
    private final Ports ports;
    private final QuickstartDirectory data;
    private final Secrets secrets;
    private final ProcessSupervisor supervisor;
    private final ControlApi control;
    private final List<ProcessDefinition> processes = new ArrayList<>();
    private final Map<String, String> addedEnvironment = new HashMap<>();
    private Map<String, String> storeEnvironment = Map.of();
    private Function<String, List<String>> agentPrefix = _ -> List.of();

    CompactInstallation(Path directory) throws IOException {
        this(directory, RunningQuickstart.home());
    }

    /** Creates an installation of the build in the source tree {@code home}. */
    public CompactInstallation(Path directory, Path home) throws IOException {
        this.home = home;
        ports = RunningQuickstart.freePorts();
        data = QuickstartDirectory.open(directory);
        secrets =
                Secrets.open(data.file("secrets.json"), () -> UUID.randomUUID().toString());
        supervisor = new ProcessSupervisor(data, System.out::println, System::nanoTime);
        control = new ControlApi("http://127.0.0.1:" + ports.gatewayControl(), secrets.get(Secrets.ADMIN));
    }

    /**
     * Runs the agents that are started from now on through another program.
     *
     * @param prefix gives, for the name of a node, a command that executes its further arguments in its own process
     */
    public void wrapAgents(Function<String, List<String>> prefix) {
        agentPrefix = prefix;
    }

    /** Gives these variables to the control plane and the gateway, if they have not been started yet. */
    void addEnvironment(Map<String, String> variables) {
        addedEnvironment.putAll(variables);
    }

    Ports ports() {
        return ports;
    }

    /** Returns the token with which the agents of the cluster would call failover-service. */
    String agentToken(String cluster) throws IOException {
        return cluster + "." + DigestUtils.sha256Hex("agent/" + cluster + ":" + secrets.get(Services.FAILOVER));
    }

    /** Starts all processes, and declares the cluster with these additional fields in {@code postgresql}. */
    public void start(Path postgresBinDir, Path pgbackrest, Map<String, Object> postgresql) throws Exception {
        EmbeddedStore store = EmbeddedStore.prepare(data, secrets, ports.postgres(), supervisor);
        supervisor.start(store.processDefinition());
        supervisor.awaitReady(EmbeddedStore.PROCESS, START_TIMEOUT);
        store.createDatabase();
        storeEnvironment = store.environment();
        CacheTrainer caches = new CacheTrainer(home, data, supervisor, System.out::println);
        Layout layout = new Layout(1, true, true, false);
        Services services =
                new Services(data, secrets, ports, layout, storeEnvironment, Http.CLIENT, caches, postgresBinDir);
        for (ProcessDefinition process : services.compactProcesses(CompactRuntime.prepare(home, data, false))) {
            if (DatabaseNodes.names().contains(process.name())) {
                // An argument overrides the quickstart's settings, which are in the environment.
                List<String> argument = List.of("--holdfast.agent.backup.pgbackrest=" + pgbackrest);
                processes.add(withCommand(process, process.command(), argument));
                supervisor.start(withCommand(
                        process,
                        agentPrefix.apply(process.name()),
                        processes.getLast().command()));
            } else {
                processes.add(process);
                supervisor.start(withAddedEnvironment(process));
            }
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

    /**
     * Starts one more agent, and declares it as the only node of a cluster that waits for a restore.
     *
     * @param cluster the ID of the cluster, which is also the name of its node
     * @return the port of its PostgreSQL server
     */
    public int addEmptyCluster(String cluster) throws Exception {
        return addEmptyCluster(cluster, Map.of());
    }

    /** Like {@link #addEmptyCluster(String)}, with these declared server parameters. */
    public int addEmptyCluster(String cluster, Map<String, String> parameters) throws Exception {
        return addCluster(
                        cluster,
                        List.of(cluster),
                        Optional.empty(),
                        Map.of(
                                "bootstrap",
                                "RESTORE",
                                "parameters",
                                parameters,
                                "failover",
                                Map.of("durability", "ASYNC")))
                .getFirst();
    }

    /**
     * Starts more agents, and declares them as a cluster with these additional fields.
     *
     * @param postgresBinDir empty for the programs of the cluster {@code db}
     * @return the ports of their PostgreSQL servers
     */
    public List<Integer> addCluster(
            String cluster, List<String> names, Optional<Path> postgresBinDir, Map<String, Object> postgresql)
            throws Exception {
        List<Map<String, String>> nodes = new ArrayList<>();
        List<Integer> serverPorts = new ArrayList<>();
        ProcessDefinition agent = processes.getLast();
        for (String name : names) {
            int agentPort = FreePort.find();
            serverPorts.add(FreePort.find());
            List<String> command = new ArrayList<>(agentPrefix.apply(name));
            command.addAll(agent.command());
            command.addAll(List.of(
                    "--server.port=" + agentPort,
                    "--holdfast.agent.cluster=" + cluster,
                    "--holdfast.agent.node=" + name,
                    "--holdfast.agent.state-directory="
                            + data.subdirectory(name).resolve("agent"),
                    "--holdfast.agent.postgres.data-directory=" + node(name).data(),
                    "--holdfast.agent.postgres.port=" + serverPorts.getLast()));
            postgresBinDir.ifPresent(binDir -> command.add("--holdfast.agent.postgres.bin-dir=" + binDir));
            supervisor.start(new ProcessDefinition(
                    name,
                    agentPort,
                    command,
                    environmentOf(cluster, agent),
                    data.logFile(name),
                    ReadinessProbe.httpGet(
                            Http.CLIENT, URI.create("http://127.0.0.1:" + agentPort + "/actuator/health/readiness")),
                    agent.autoRestart(),
                    agent.stopSignal(),
                    agent.stopGrace()));
            nodes.add(nodeDeclaration(name, serverPorts.getLast(), agentPort));
        }
        for (String name : names) {
            supervisor.awaitReady(name, START_TIMEOUT);
        }
        Map<String, Object> settings = new HashMap<>(postgresql);
        settings.put("type", "POSTGRESQL");
        settings.put("nodes", nodes);
        control.put("/api/v1/clusters/" + cluster, JSON.writeValueAsString(settings));
        return serverPorts;
    }

    /** Kills the process of the control services. */
    void killServices() {
        supervisor.kill(List.of(Services.CONTROL_PLANE));
        await().atMost(START_TIMEOUT)
                .until(() -> supervisor.pid(Services.CONTROL_PLANE).isEmpty());
    }

    /** Stops the agents of these nodes, and with them their servers. */
    public void stop(List<String> names) throws IOException, InterruptedException {
        for (String name : names) {
            supervisor.stop(name);
        }
    }

    /** Starts these processes again, and waits until they are ready. */
    public void restart(List<String> names) throws Exception {
        for (String name : names) {
            supervisor.restart(name, START_TIMEOUT);
        }
    }

    /** Returns the password of the agents' superuser. */
    public String superuserPassword() throws IOException {
        return secrets.get(Secrets.DATABASE);
    }

    Connection connectToStore() throws SQLException {
        return DriverManager.getConnection(
                storeEnvironment.get("HOLDFAST_STORE_URL"),
                storeEnvironment.get("HOLDFAST_STORE_USERNAME"),
                storeEnvironment.get("HOLDFAST_STORE_PASSWORD"));
    }

    /** Returns the environment of an agent of the cluster. The services of another build may send the shared token. */
    private Map<String, String> environmentOf(String cluster, ProcessDefinition agent) throws IOException {
        String hashes = secrets.derivedHash(Services.FAILOVER, "node-control/" + cluster)
                + (home.equals(RunningQuickstart.home())
                        ? ""
                        : " " + secrets.derivedHash(Services.FAILOVER, "node-control"));
        String original = secrets.derivedHash(Services.FAILOVER, "node-control/db");
        Map<String, String> environment = new HashMap<>(agent.environment());
        environment.replaceAll((_, value) -> value.replace(original, hashes));
        return environment;
    }

    private ProcessDefinition withCommand(ProcessDefinition process, List<String> start, List<String> end)
            throws IOException {
        return redefine(process, Stream.concat(start.stream(), end.stream()).toList(), environmentOf("db", process));
    }

    private ProcessDefinition withAddedEnvironment(ProcessDefinition process) {
        Map<String, String> environment = new HashMap<>(process.environment());
        environment.putAll(addedEnvironment);
        return redefine(process, process.command(), environment);
    }

    private static ProcessDefinition redefine(
            ProcessDefinition process, List<String> command, Map<String, String> environment) {
        return new ProcessDefinition(
                process.name(),
                process.port(),
                command,
                environment,
                process.log(),
                process.readiness(),
                process.autoRestart(),
                process.stopSignal(),
                process.stopGrace());
    }

    private String declaration(Map<String, Object> postgresql) {
        List<Map<String, String>> nodes = new ArrayList<>();
        for (int number = 1; number <= Ports.DATABASE_NODES; number++) {
            nodes.add(nodeDeclaration(Layout.databaseNode(number), ports.database(number), ports.agent(number)));
        }
        Map<String, Object> settings = new HashMap<>(postgresql);
        settings.put("listeners", Map.of("readWrite", ports.databaseReadWrite()));
        settings.put("type", "POSTGRESQL");
        settings.put("nodes", nodes);
        return JSON.writeValueAsString(settings);
    }

    private static Map<String, String> nodeDeclaration(String id, int serverPort, int agentPort) {
        return Map.of(
                "id",
                id,
                "region",
                "local",
                "zone",
                "a",
                "address",
                "127.0.0.1:" + serverPort,
                "agent",
                "127.0.0.1:" + agentPort);
    }

    public ControlApi control() {
        return control;
    }

    public DatabaseControl database() {
        return new DatabaseControl(control);
    }

    public DatabaseNode node(String name) {
        return new DatabaseNode(() -> supervisor.pid(name), data.file(name).resolve("data"));
    }

    /** Connects to the primary through the gateway. */
    public Connection connect() throws IOException, SQLException {
        return connect(readWritePort(), "postgres");
    }

    /** Returns the gateway's port for connections to the primary. */
    public int readWritePort() {
        return ports.databaseReadWrite();
    }

    /** Connects directly to a node's server. */
    public Connection connect(String node) throws IOException, SQLException {
        return connect(ports.database(DatabaseNodes.names().indexOf(node) + 1), "postgres");
    }

    /** Connects to a database as the agents' superuser. */
    public Connection connect(int port, String database) throws IOException, SQLException {
        return DriverManager.getConnection(
                "jdbc:postgresql://127.0.0.1:" + port + "/" + database + "?loginTimeout=10&socketTimeout=20",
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
        await().atMost(Duration.ofSeconds(30))
                .ignoreExceptions()
                .untilAsserted(() -> FileUtils.deleteDirectory(data.root().toFile()));
    }

    /** Prints the state of the cluster and the ends of the logs. */
    public void printDiagnostics() throws InterruptedException {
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
        System.out.println(LogTail.of(data.logFile(Services.CONTROL_PLANE)));
        for (String name : DatabaseNodes.names()) {
            System.out.println(LogTail.of(data.logFile(name)));
            System.out.println(LogTail.of(data.file(name).resolve("agent/postgres.log")));
        }
    }

    @Override
    public void close() throws IOException {
        try (data;
                supervisor) {
            supervisor.stopAll(List.of(List.of(Services.GATEWAY, Services.CONTROL_PLANE), DatabaseNodes.names()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
