package dev.holdfast.benchmarks.alone;

import dev.holdfast.platform.feed.RoutingFeedServer;
import dev.holdfast.platform.postgres.PostgresForTests;
import dev.holdfast.platform.postgres.PostgresStoreFixture;
import dev.holdfast.quickstart.data.QuickstartDirectory;
import dev.holdfast.quickstart.data.Secrets;
import dev.holdfast.quickstart.postgres.EmbeddedStore;
import dev.holdfast.quickstart.process.Jvm;
import dev.holdfast.quickstart.process.ProcessDefinition;
import dev.holdfast.quickstart.process.ProcessFailedException;
import dev.holdfast.quickstart.process.ProcessSupervisor;
import dev.holdfast.quickstart.process.ReadinessProbe;
import dev.holdfast.quickstart.service.Services;
import dev.holdfast.testing.FreePort;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/** A gateway process, configured as in the quickstart, the PostgreSQL store, and a routing feed in this JVM. */
public final class StandaloneGateway implements AutoCloseable {

    private static final String HOST = "http://127.0.0.1:";

    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration STOP_GRACE = Duration.ofSeconds(15);

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final int port = FreePort.find();
    private final QuickstartDirectory data;
    private final ProcessSupervisor supervisor;
    private final PostgresForTests.Database database;
    private final PostgresStoreFixture store;
    private final RoutingFeedServer feed;
    private final ProcessDefinition process;

    private StandaloneGateway(
            QuickstartDirectory data,
            ProcessSupervisor supervisor,
            Map<String, String> database,
            List<String> options) {
        this.data = data;
        this.supervisor = supervisor;
        this.database = new PostgresForTests.Database(
                Objects.requireNonNull(database.get("HOLDFAST_STORE_URL")),
                Objects.requireNonNull(database.get("HOLDFAST_STORE_USERNAME")),
                Objects.requireNonNull(database.get("HOLDFAST_STORE_PASSWORD")));
        this.store = PostgresStoreFixture.open(this.database, "logging.level.root=WARN");
        this.feed = new RoutingFeedServer(store.store());
        this.process = process(options);
    }

    /**
     * Starts the store with a single empty region, but does not start the gateway. The started processes exit with this
     * JVM at the latest.
     *
     * @param options JVM options for the gateway, in addition to those of the quickstart
     */
    public static StandaloneGateway prepare(Path directory, String... options)
            throws IOException, InterruptedException, ProcessFailedException, SQLException {
        QuickstartDirectory data = QuickstartDirectory.open(directory);
        ProcessSupervisor supervisor = new ProcessSupervisor(data, System.out::println, System::nanoTime);
        Secrets secrets =
                Secrets.open(data.file("secrets.json"), () -> UUID.randomUUID().toString());
        EmbeddedStore postgres = EmbeddedStore.prepare(data, secrets, FreePort.find(), supervisor);
        supervisor.start(postgres.processDefinition());
        supervisor.awaitReady(EmbeddedStore.PROCESS, START_TIMEOUT);
        postgres.createDatabase();
        StandaloneGateway gateway = new StandaloneGateway(data, supervisor, postgres.environment(), List.of(options));
        gateway.stateWriter().declareRegion();
        return gateway;
    }

    private ProcessDefinition process(List<String> options) {
        int controlPort = FreePort.find();
        Map<String, Object> settings = Map.of(
                "server.address", "127.0.0.1",
                "holdfast.gateway.data-port", port,
                "holdfast.gateway.control-port", controlPort,
                "holdfast.gateway.snapshot-file", snapshotFile().toString(),
                "holdfast.services.region", List.of(feed.address().toString()),
                "holdfast.services.health", List.of(feed.address().toString()),
                "holdfast.services.failover", List.of(feed.address().toString()));
        Map<String, String> environment =
                Map.of("SPRING_APPLICATION_JSON", JsonMapper.builder().build().writeValueAsString(settings));
        Path home = Path.of(System.getProperty("holdfast.home", "."));
        List<String> command = new ArrayList<>(List.of(Jvm.executable()));
        command.addAll(Stream.concat(Services.jvmOptions(Services.GATEWAY).stream(), options.stream())
                .toList());
        command.addAll(List.of("-jar", Services.jar(home, Services.GATEWAY).toString()));
        return new ProcessDefinition(
                Services.GATEWAY,
                port,
                command,
                environment,
                logFile(),
                ReadinessProbe.httpGet(client, URI.create(HOST + controlPort + "/actuator/health/readiness")),
                false,
                "TERM",
                STOP_GRACE);
    }

    /** Returns the connection details of the store. */
    public PostgresForTests.Database database() {
        return database;
    }

    public ClusterStateWriter stateWriter() {
        return new ClusterStateWriter(store.store());
    }

    /** Starts the gateway without waiting for it to become ready. */
    public void start() throws IOException, ProcessFailedException {
        supervisor.start(process);
    }

    public void awaitReady() throws InterruptedException, ProcessFailedException {
        supervisor.awaitReady(Services.GATEWAY, START_TIMEOUT);
    }

    /** Stops the gateway gracefully if it is running. */
    public void stop() throws IOException, InterruptedException {
        if (supervisor.names().contains(Services.GATEWAY)) {
            supervisor.stop(Services.GATEWAY);
        }
    }

    /** Sends a GET request through the gateway. */
    public HttpResponse<Void> get(String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url() + path))
                .timeout(RESPONSE_TIMEOUT)
                .build();
        return client.send(request, HttpResponse.BodyHandlers.discarding());
    }

    /** Returns the base URL of the data plane. */
    public String url() {
        return HOST + port;
    }

    /** Returns the gateway process, which must be running. */
    public ProcessHandle handle() {
        return ProcessHandle.of(supervisor.pid(Services.GATEWAY).orElseThrow()).orElseThrow();
    }

    public Path logFile() {
        return data.logFile(Services.GATEWAY);
    }

    /** Returns the file that the gateway routes from until it has read the routing feed. */
    public Path snapshotFile() {
        return data.file("snapshot.json");
    }

    @Override
    public void close() throws IOException {
        try (data;
                supervisor) {
            feed.close();
            store.close();
            supervisor.stopAll(List.of(List.of(Services.GATEWAY)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
