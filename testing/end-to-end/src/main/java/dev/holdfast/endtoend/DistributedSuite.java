package dev.holdfast.endtoend;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.holdfast.quickstart.data.QuickstartDirectory;
import dev.holdfast.quickstart.data.Secrets;
import dev.holdfast.quickstart.postgres.EmbeddedStore;
import dev.holdfast.quickstart.process.Jvm;
import dev.holdfast.quickstart.process.ProcessDefinition;
import dev.holdfast.quickstart.process.ProcessFailedException;
import dev.holdfast.quickstart.process.ProcessSupervisor;
import dev.holdfast.quickstart.process.ReadinessProbe;
import dev.holdfast.quickstart.region.Layout;
import dev.holdfast.quickstart.service.CacheTrainer;
import dev.holdfast.quickstart.service.Services;
import dev.holdfast.testing.FreePort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * A production-like installation: two replicas each of region-service and failover-service, three observers in separate
 * network namespaces, a gateway, and a deployer that restarts nodes. The nodes run in the test JVM.
 */
public final class DistributedSuite implements AutoCloseable {

    static final List<String> NODES = List.of("node-1", "node-2", "node-3", "node-4");

    static final String CLUSTER = "/api/v1/clusters/sample";

    private static final Map<String, String> CHECK =
            Map.of("type", "HTTP", "path", "/", "interval", "500ms", "timeout", "300ms");

    /** Process name of the cluster-state store. */
    static final String STORE = EmbeddedStore.PROCESS;

    private static final int OBSERVERS = 3;

    private static final int OBSERVER_PORT = 9201;

    private static final Duration START_TIMEOUT = Duration.ofMinutes(4);

    static {
        // Send small responses immediately, and do not close the gateway's keep-alive connections.
        System.setProperty("sun.net.httpserver.nodelay", "true");
        System.setProperty("sun.net.httpserver.idleInterval", "600");
        System.setProperty("sun.net.httpserver.maxIdleConnections", "1000");
    }

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final List<NetworkNamespace> networks = new ArrayList<>();
    private final Map<String, HttpServer> nodes = new HashMap<>();
    private final List<Integer> regionPorts = List.of(FreePort.find(), FreePort.find());
    private final List<Integer> failoverPorts = List.of(FreePort.find(), FreePort.find());
    private final HttpServer deployer;
    private final Map<String, Integer> restarts = new ConcurrentHashMap<>();
    private final int gatewayPort = FreePort.find();
    private final int controlPort = FreePort.find();
    private final Set<String> restartKeys = ConcurrentHashMap.newKeySet();
    private volatile boolean nodesSynchronized;
    private final QuickstartDirectory data;
    private final Secrets secrets;
    private final ProcessSupervisor supervisor;
    private final CacheTrainer caches;
    private final Map<String, String> storeEnvironment = new HashMap<>();
    private final int storePort = FreePort.find();

    private DistributedSuite(Path directory) throws IOException {
        data = QuickstartDirectory.open(directory);
        secrets =
                Secrets.open(data.file("secrets.json"), () -> UUID.randomUUID().toString());
        supervisor = new ProcessSupervisor(data, System.out::println, System::nanoTime);
        caches = new CacheTrainer(RunningQuickstart.home(), data, supervisor, System.out::println);
        deployer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        deployer.createContext("/", this::handleRestart);
        deployer.start();
    }

    public static DistributedSuite start(Path directory) throws Exception {
        return start(directory, _ -> Map.of());
    }

    /** @param observerSettings returns additional settings, given the address at which observers reach the test */
    static DistributedSuite start(Path directory, Function<String, Map<String, Object>> observerSettings)
            throws Exception {
        DistributedSuite suite = new DistributedSuite(directory);
        try {
            suite.start(observerSettings);
        } catch (Exception e) {
            suite.close();
            throw e;
        }
        return suite;
    }

    private void start(Function<String, Map<String, Object>> observerSettings)
            throws IOException, InterruptedException, SQLException, ProcessFailedException {
        for (int number = 1; number <= OBSERVERS; number++) {
            networks.add(NetworkNamespace.create(number));
        }
        startStore();
        for (String node : NODES) {
            startNode(node, 0);
        }
        List<ProcessDefinition> processes = new ArrayList<>();
        processes.addAll(replicas(Services.REGION, regionPorts));
        processes.addAll(replicas(Services.FAILOVER, failoverPorts));
        for (int number = 1; number <= OBSERVERS; number++) {
            NetworkNamespace network = network(number);
            Map<String, Object> observer =
                    new HashMap<>(observerSettings.apply(network(1).outerAddress()));
            observer.putAll(Map.of(
                    "holdfast.health.observer.id", "health-" + number,
                    "holdfast.health.observer.location", "network-" + number,
                    "holdfast.health.observer.declared", OBSERVERS));
            String process = Layout.healthProcess(number);
            processes.add(service(
                    process,
                    Services.HEALTH,
                    network.commandPrefix(),
                    network.innerAddress(),
                    OBSERVER_PORT,
                    observer));
        }
        Map<String, Object> gateway = Map.of(
                "holdfast.gateway.data-port", gatewayPort,
                "holdfast.gateway.control-port", controlPort,
                "holdfast.gateway.snapshot-file", data.file("snapshot.json").toString());
        processes.add(service(Services.GATEWAY, Services.GATEWAY, List.of(), "127.0.0.1", controlPort, gateway));
        for (ProcessDefinition process : processes) {
            supervisor.start(process);
        }
        for (ProcessDefinition process : processes) {
            supervisor.awaitReady(process.name(), START_TIMEOUT);
        }
        control().put("/api/v1/regions/local", "{\"zones\": [\"a\"]}");
        declareSample(CHECK);
    }

    private List<ProcessDefinition> replicas(String service, List<Integer> ports)
            throws IOException, InterruptedException {
        List<ProcessDefinition> replicas = new ArrayList<>();
        for (int port : ports) {
            String process = service + "-" + (replicas.size() + 1);
            replicas.add(service(process, service, List.of(), "127.0.0.1", port, Map.of()));
        }
        return replicas;
    }

    /** The embedded store accepts only local connections by default, but the namespaces act as other machines. */
    private void startStore() throws IOException, InterruptedException, SQLException, ProcessFailedException {
        EmbeddedStore store = EmbeddedStore.prepare(data, secrets, storePort, supervisor);
        Files.writeString(
                store.dataDirectory().resolve("pg_hba.conf"),
                "\nhost all all 10.0.0.0/8 scram-sha-256\n",
                StandardOpenOption.APPEND);
        ProcessDefinition embedded = store.processDefinition();
        List<String> command = new ArrayList<>(embedded.command());
        command.addAll(List.of("-c", "listen_addresses=*"));
        supervisor.start(new ProcessDefinition(
                STORE,
                embedded.port(),
                command,
                embedded.environment(),
                embedded.log(),
                embedded.readiness(),
                true,
                embedded.stopSignal(),
                embedded.stopGrace()));
        supervisor.awaitReady(STORE, START_TIMEOUT);
        store.createDatabase();
        storeEnvironment.putAll(store.environment());
        storeEnvironment.compute(
                "HOLDFAST_STORE_URL",
                (name, url) -> Objects.requireNonNull(url)
                        .replace("127.0.0.1", network(1).outerAddress()));
    }

    /** Handles the restart hook, once per idempotency key. The path is the node's name. */
    private void handleRestart(HttpExchange exchange) throws IOException {
        try (exchange) {
            String node = exchange.getRequestURI().getPath().substring(1);
            if (restartKeys.add(exchange.getRequestHeaders().getFirst("Idempotency-Key"))) {
                stopNode(node);
                resumeNode(node);
                restarts.merge(node, 1, Integer::sum);
            }
            exchange.sendResponseHeaders(200, -1);
        }
    }

    /** Starts sending requests to the nodes through the gateway. */
    OpenLoopLoad startLoad() {
        return OpenLoopLoad.start(gateway());
    }

    /** Returns how many times the deployer has restarted each node. */
    Map<String, Integer> restarts() {
        return Map.copyOf(restarts);
    }

    private void startNode(String name, int port) throws IOException {
        HttpServer node = HttpServer.create(new InetSocketAddress(network(1).outerAddress(), port), 1024);
        node.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        node.createContext("/", exchange -> {
            exchange.getResponseHeaders().set("x-served-by", name);
            boolean synchronizing = exchange.getRequestURI().getPath().equals("/synchronized") && !nodesSynchronized;
            exchange.sendResponseHeaders(synchronizing ? 503 : 200, -1);
            exchange.close();
        });
        node.start();
        nodes.put(name, node);
    }

    /** Declares a cluster with a synchronization check and one new node. */
    void declareClusterWithSynchronization(String cluster, String node) throws IOException, InterruptedException {
        startNode(node, 0);
        Map<String, Object> declaration = Map.of(
                "routes", List.of(Map.of("host", cluster + ".example", "pathPrefix", "/")),
                "check", CHECK,
                "synchronization", Map.of("path", "/synchronized"),
                "nodes", List.of(declaration(node)));
        control().put("/api/v1/clusters/" + cluster, JSON.writeValueAsString(declaration));
    }

    /** Makes all nodes report that they are synchronized. */
    void markNodesSynchronized() {
        nodesSynchronized = true;
    }

    /** Declares the sample cluster with this health check. */
    void declareSample(Map<String, String> check) throws IOException, InterruptedException {
        String restart = "http://127.0.0.1:" + deployer.getAddress().getPort() + "/{node}";
        Map<String, Object> cluster = Map.of(
                "routes",
                List.of(Map.of("host", "*", "pathPrefix", "/")),
                "check",
                check,
                "restart",
                Map.of("url", restart),
                "nodes",
                NODES.stream().map(this::declaration).toList());
        control().put(CLUSTER, JSON.writeValueAsString(cluster));
    }

    private Map<String, String> declaration(String node) {
        InetSocketAddress address = node(node).getAddress();
        return Map.of(
                "id",
                node,
                "region",
                "local",
                "zone",
                "a",
                "address",
                address.getAddress().getHostAddress() + ":" + address.getPort());
    }

    /** Returns the process definition of a service, configured with the addresses of the other services. */
    ProcessDefinition service(
            String process,
            String service,
            List<String> commandPrefix,
            String address,
            int port,
            Map<String, Object> extraSettings)
            throws IOException, InterruptedException {
        Map<String, Object> settings = new HashMap<>(extraSettings);
        settings.put("server.address", address);
        if (!service.equals(Services.GATEWAY)) {
            settings.put("server.port", port);
        }
        settings.put("holdfast.services.region", urls(regionPorts));
        settings.put("holdfast.services.failover", urls(failoverPorts));
        settings.put("holdfast.services.gateways", urls(List.of(controlPort)));
        settings.put(
                "holdfast.services.health",
                networks.stream()
                        .map(network -> "http://" + network.innerAddress() + ":" + OBSERVER_PORT)
                        .toList());
        if (service.equals(Services.GATEWAY)) {
            settings.put("holdfast.access.service-token", secrets.get("gateway"));
        } else if (service.equals(Services.REGION) || service.equals(Services.FAILOVER)) {
            settings.put("holdfast.access.service-token", secrets.get("service"));
        }
        settings.put("holdfast.access.tokens", tokens());
        List<String> command = new ArrayList<>(commandPrefix);
        command.add(Jvm.executable());
        command.addAll(Services.jvmOptions(service));
        Map<String, String> environment = environment(service, settings);
        caches.prepare(List.of(new CacheTrainer.TrainingRun(service, Services.jvmOptions(service), environment)));
        command.addAll(caches.launchArguments(service));
        URI readiness = URI.create("http://" + address + ":" + port + "/actuator/health/readiness");
        return new ProcessDefinition(
                process,
                port,
                command,
                environment,
                data.logFile(process),
                ReadinessProbe.httpGet(Http.CLIENT, readiness),
                !service.equals(Services.AGENT), // A crashed node stays down until a test restarts it.
                "TERM",
                Duration.ofSeconds(15));
    }

    private Map<String, String> environment(String service, Map<String, Object> settings) {
        Map<String, String> environment = new HashMap<>();
        environment.put("SPRING_APPLICATION_JSON", JSON.writeValueAsString(settings));
        if (!service.equals(Services.AGENT) && !service.equals(Services.GATEWAY)) {
            environment.putAll(storeEnvironment);
        }
        return environment;
    }

    QuickstartDirectory data() {
        return data;
    }

    Secrets secrets() {
        return secrets;
    }

    ProcessSupervisor supervisor() {
        return supervisor;
    }

    /** Returns the process names of the Holdfast services. */
    public List<String> services() {
        return supervisor.names().stream()
                .filter(process -> Stream.of(Services.REGION, Services.HEALTH, Services.FAILOVER, Services.GATEWAY)
                        .anyMatch(process::startsWith))
                .toList();
    }

    private static List<String> urls(List<Integer> ports) {
        return ports.stream().map(port -> "http://127.0.0.1:" + port).toList();
    }

    private List<Map<String, Object>> tokens() throws IOException {
        List<Map<String, Object>> tokens = new ArrayList<>();
        for (String scope : List.of(Secrets.ADMIN, "service", "gateway")) {
            tokens.add(Services.tokenProperties(scope, secrets.hash(scope), scope));
        }
        tokens.addAll(DerivedTokens.of(secrets, "db"));
        return tokens;
    }

    /** Returns the namespace of an observer. Observers are numbered from 1. */
    NetworkNamespace network(int number) {
        return networks.get(number - 1);
    }

    String gateway() {
        return "http://127.0.0.1:" + gatewayPort;
    }

    public ControlApi control() throws IOException {
        return new ControlApi(controlUrl(), secrets.get(Secrets.ADMIN));
    }

    String controlUrl() {
        return "http://127.0.0.1:" + controlPort;
    }

    /** Opens a connection to the store with the services' credentials. */
    Connection store() throws SQLException {
        return DriverManager.getConnection(
                storeEnvironment.get("HOLDFAST_STORE_URL"),
                storeEnvironment.get("HOLDFAST_STORE_USERNAME"),
                storeEnvironment.get("HOLDFAST_STORE_PASSWORD"));
    }

    /** Reads a lease from the store. */
    HeldLease lease(String name) throws SQLException {
        try (Connection connection = store();
                PreparedStatement query =
                        connection.prepareStatement("SELECT holder, expires_at FROM lease WHERE name = ?")) {
            query.setString(1, name);
            try (ResultSet result = query.executeQuery()) {
                if (!result.next()) {
                    throw new IllegalStateException("lease " + name + " has never been acquired");
                }
                return new HeldLease(result.getString(1), result.getTimestamp(2).toInstant());
            }
        }
    }

    /** The holder of a lease, and when the lease expires unless it is renewed. */
    record HeldLease(String holder, Instant expiresAt) {}

    /** Kills the process. The supervisor restarts it. */
    void kill(String process) throws IOException, InterruptedException {
        RunningQuickstart.signal("KILL", supervisor.pid(process).orElseThrow());
    }

    public void freeze(String process) throws IOException, InterruptedException {
        RunningQuickstart.signal("STOP", supervisor.pid(process).orElseThrow());
    }

    public void thaw(String process) throws IOException, InterruptedException {
        RunningQuickstart.signal("CONT", supervisor.pid(process).orElseThrow());
    }

    void stopNode(String node) {
        node(node).stop(0);
    }

    void resumeNode(String node) throws IOException {
        startNode(node, node(node).getAddress().getPort());
    }

    private HttpServer node(String name) {
        return Objects.requireNonNull(nodes.get(name));
    }

    @Override
    public void close() throws IOException {
        // Closes every resource, even if one fails.
        try (data;
                supervisor) {
            List<String> services = supervisor.names().stream()
                    .filter(process -> !process.equals(STORE))
                    .toList();
            supervisor.stopAll(List.of(services));
            deployer.stop(0);
            nodes.values().forEach(node -> node.stop(0));
            for (NetworkNamespace network : networks) {
                network.close();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
