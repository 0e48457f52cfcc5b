package dev.holdfast.benchmarks.fleet;

import dev.holdfast.api.access.Scope;
import dev.holdfast.benchmarks.Build;
import dev.holdfast.quickstart.control.ControlApiClient;
import dev.holdfast.quickstart.data.QuickstartDirectory;
import dev.holdfast.quickstart.data.Secrets;
import dev.holdfast.quickstart.postgres.EmbeddedStore;
import dev.holdfast.quickstart.process.Jvm;
import dev.holdfast.quickstart.process.ProcessDefinition;
import dev.holdfast.quickstart.process.ProcessSupervisor;
import dev.holdfast.quickstart.process.ReadinessProbe;
import dev.holdfast.quickstart.service.Services;
import dev.holdfast.testing.FreePort;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A store behind a {@link DelayProxy}, one replica of each control service, and simulated three-node clusters. */
final class Fleet implements AutoCloseable {

    private static final List<String> SCOPES = List.of(Scope.ADMIN.name(), Scope.SERVICE.name());
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final String REGION = "local";
    private static final List<String> ZONES = List.of("a", "b", "c");
    private static final String TOKEN = "benchmark";

    /** Clusters are polled at the full rate until they are steady. Hundreds of them at once overload two cores. */
    private static final int MAX_BOOTSTRAPPING = 12;

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final int storePort = FreePort.find();
    private final DelayProxy proxy = new DelayProxy(storePort);
    private final Map<String, URI> urls = new HashMap<>();
    private final List<List<SimulatedNode>> clusters = new ArrayList<>();
    private final Build build;
    private final QuickstartDirectory data;
    private final ProcessSupervisor supervisor;
    private final Secrets secrets;
    private Map<String, String> store = Map.of();

    Fleet(Build build, Path directory) throws IOException {
        this.build = build;
        data = QuickstartDirectory.open(directory);
        supervisor = new ProcessSupervisor(data, System.out::println, System::nanoTime);
        secrets =
                Secrets.open(data.file("secrets.json"), () -> UUID.randomUUID().toString());
        Build.SERVICES.forEach(service -> urls.put(service, URI.create("http://127.0.0.1:" + FreePort.find())));
    }

    /** Starts the store and the services, and declares the region. */
    void start() throws Exception {
        EmbeddedStore postgres = EmbeddedStore.prepare(data, secrets, storePort, supervisor);
        supervisor.start(postgres.processDefinition());
        supervisor.awaitReady(EmbeddedStore.PROCESS, TIMEOUT);
        postgres.createDatabase();
        store = postgres.environment();
        for (String service : Build.SERVICES) {
            supervisor.start(process(service));
        }
        for (String service : Build.SERVICES) {
            supervisor.awaitReady(service, TIMEOUT);
        }
        put("/api/v1/regions/" + REGION, Map.of("displayName", REGION, "zones", ZONES));
    }

    private ProcessDefinition process(String service) throws IOException {
        Map<String, Object> settings = Map.of(
                "server.address", "127.0.0.1",
                "server.port", url(service).getPort(),
                "holdfast.health.observer.id", "health-1",
                "holdfast.services.region", List.of(url(Services.REGION)),
                "holdfast.services.health", List.of(url(Services.HEALTH)),
                "holdfast.services.failover", List.of(url(Services.FAILOVER)),
                "holdfast.services.gateways", List.of(),
                "holdfast.access.service-token", secrets.get(TOKEN),
                "holdfast.access.tokens",
                        List.of(Map.of("name", TOKEN, "sha256", secrets.hash(TOKEN), "scopes", SCOPES)));
        Map<String, String> environment = new HashMap<>(store);
        environment.computeIfPresent(
                "HOLDFAST_STORE_URL", (_, url) -> url.replace(":" + storePort, ":" + proxy.port()));
        environment.put("SPRING_APPLICATION_JSON", JSON.writeValueAsString(settings));
        List<String> command = new ArrayList<>(List.of(Jvm.executable()));
        command.addAll(Services.jvmOptions(service));
        // The heap limit of the packages.
        command.addAll(
                List.of("-Xmx512m", "-jar", Services.jar(build.home(), service).toString()));
        return new ProcessDefinition(
                service,
                url(service).getPort(),
                command,
                environment,
                data.logFile(service),
                ReadinessProbe.httpGet(client, url(service).resolve("/actuator/health/readiness")),
                false,
                "KILL",
                TIMEOUT);
    }

    void setStoreRoundTrip(Duration roundTrip) {
        proxy.setRoundTrip(roundTrip);
    }

    /** Declares clusters until there are {@code size}, and waits until all are steady. */
    void growTo(int size) throws Exception {
        long startedAt = System.nanoTime();
        while (clusters.size() < size) {
            int number = clusters.size();
            List<SimulatedNode> nodes = new CopyOnWriteArrayList<>();
            List<Object> declarations = new ArrayList<>();
            for (String zone : ZONES) {
                String host = "127.%d.%d.%d".formatted(10 + nodes.size(), number / 250, 1 + number % 250);
                SimulatedNode node = new SimulatedNode(id(number), id(number) + "-" + zone, host, nodes);
                nodes.add(node);
                node.start();
                declarations.add(node.declaration(REGION, zone));
            }
            clusters.add(nodes);
            // One cluster fails over more often than flap protection allows by default.
            Object failover = Map.of("flapping", Map.of("limit", 1000));
            put(
                    "/api/v1/clusters/" + id(number),
                    Map.of("type", "POSTGRESQL", "failover", failover, "nodes", declarations));
            if (number >= MAX_BOOTSTRAPPING) {
                awaitSteady(number - MAX_BOOTSTRAPPING);
            }
        }
        for (int number = 0; number < size; number++) {
            awaitSteady(number);
        }
        System.out.printf(
                "%d clusters steady after %d s%n",
                size, Duration.ofNanos(System.nanoTime() - startedAt).toSeconds());
    }

    /**
     * Crashes the primary of a cluster, and restarts it after the failover.
     *
     * @return the milliseconds from the crash until a write is verified on the new primary
     */
    long failOver(int number) throws Exception {
        awaitSteady(number);
        SimulatedNode primary = clusters.get(number).stream()
                .filter(SimulatedNode::isPrimary)
                .findAny()
                .orElseThrow();
        long crashedAt = System.nanoTime();
        long verifiedAt = primary.crash().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        primary.start();
        awaitSteady(number);
        return Duration.ofNanos(verifiedAt - crashedAt).toMillis();
    }

    /** Waits until all nodes are healthy and both standbys are in the guaranteed quorum. */
    private void awaitSteady(int number) throws IOException, InterruptedException, TimeoutException {
        String path = "/api/v1/clusters/" + id(number);
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            JsonNode primary = api(Services.FAILOVER).get(path + "/primary").orElseGet(JSON::missingNode);
            List<String> health = api(Services.REGION).get(path).orElseThrow().findValuesAsString("health");
            if (primary.path("phase").asString("").equals("STEADY")
                    && primary.path("guaranteed").path("standbys").size() == ZONES.size() - 1
                    && Set.copyOf(health).equals(Set.of("HEALTHY"))) {
                return;
            }
            if (System.nanoTime() - deadline > 0) {
                throw new TimeoutException(id(number) + " is not steady after " + TIMEOUT + ": " + primary + health);
            }
            TimeUnit.MILLISECONDS.sleep(250);
        }
    }

    /** Returns the fencing token of each unexpired lease, by name. */
    Map<String, Long> heldLeases() throws SQLException {
        return query("SELECT name, fencing_token FROM lease WHERE expires_at > now()");
    }

    /** Returns the number of transactions that have ended in the store's database. */
    long transactions() throws SQLException {
        Map<String, Long> byDatabase = query("SELECT datname, xact_commit + xact_rollback FROM pg_stat_database"
                + " WHERE datname = current_database()");
        return byDatabase.values().iterator().next();
    }

    private Map<String, Long> query(String sql) throws SQLException {
        Map<String, Long> values = new HashMap<>();
        try (Connection connection = DriverManager.getConnection(
                        store.get("HOLDFAST_STORE_URL"),
                        store.get("HOLDFAST_STORE_USERNAME"),
                        store.get("HOLDFAST_STORE_PASSWORD"));
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            while (rows.next()) {
                values.put(rows.getString(1), rows.getLong(2));
            }
        }
        return values;
    }

    private void put(String path, Object declaration) throws IOException, InterruptedException {
        api(Services.REGION).put(path, JSON.valueToTree(declaration), Optional.empty());
    }

    private ControlApiClient api(String service) throws IOException {
        return new ControlApiClient(
                client,
                url(service),
                secrets.get(TOKEN),
                () -> UUID.randomUUID().toString(),
                System::nanoTime);
    }

    private URI url(String service) {
        return Optional.ofNullable(urls.get(service)).orElseThrow();
    }

    private static String id(int number) {
        return "db-" + number;
    }

    @Override
    public void close() throws IOException {
        try (data;
                supervisor;
                proxy) {
            supervisor.stopAll(List.of(Build.SERVICES));
            clusters.forEach(nodes -> nodes.forEach(SimulatedNode::stop));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
