package dev.holdfast.benchmarks.alone;

import dev.holdfast.quickstart.data.DataDirectory;
import dev.holdfast.quickstart.data.Secrets;
import dev.holdfast.quickstart.postgres.EmbeddedStore;
import dev.holdfast.quickstart.process.ProcessDefinition;
import dev.holdfast.quickstart.process.ProcessFailedException;
import dev.holdfast.quickstart.process.Readiness;
import dev.holdfast.quickstart.process.Supervisor;
import dev.holdfast.quickstart.service.Jvm;
import dev.holdfast.quickstart.service.Services;
import dev.holdfast.platform.store.postgres.PostgresForTests;
import dev.holdfast.platform.store.postgres.StoreOnPostgres;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/** A gateway's process as the quickstart runs it, and the PostgreSQL server of its store. */
public final class GatewayAlone implements AutoCloseable {

    private static final String HOST = "http://127.0.0.1:";

    private static final Duration START_LIMIT = Duration.ofMinutes(2);

    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(10);

    private static final Duration STOP_GRACE = Duration.ofSeconds(15);

    private final HttpClient user =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final int port = FreePort.find();
    private final DataDirectory data;
    private final Supervisor supervisor;
    private final PostgresForTests.Database database;
    private final StoreOnPostgres store;
    private final ProcessDefinition process;

    private GatewayAlone(
            DataDirectory data, Supervisor supervisor, Map<String, String> database, List<String> options) {
        this.data = data;
        this.supervisor = supervisor;
        this.database = new PostgresForTests.Database(
                Objects.requireNonNull(database.get("HOLDFAST_STORE_URL")),
                Objects.requireNonNull(database.get("HOLDFAST_STORE_USERNAME")),
                Objects.requireNonNull(database.get("HOLDFAST_STORE_PASSWORD")));
        this.store = StoreOnPostgres.open(this.database, "logging.level.root=WARN");
        this.process = process(database, options);
    }

    /**
     * Starts the store, with a region and nothing else in it, and not yet the gateway. What is started here ends with this JVM at
     * the latest.
     *
     * @param options of the gateway's JVM, besides those of the quickstart
     */
    public static GatewayAlone prepare(Path folder, String... options)
            throws IOException, InterruptedException, ProcessFailedException, SQLException {
        DataDirectory data = DataDirectory.open(folder);
        Supervisor supervisor = new Supervisor(data, System.out::println, System::nanoTime);
        Secrets secrets =
                Secrets.open(data.file("secrets.json"), () -> UUID.randomUUID().toString());
        EmbeddedStore postgres = EmbeddedStore.prepare(data, secrets, FreePort.find(), supervisor);
        supervisor.start(postgres.process());
        supervisor.awaitReady(EmbeddedStore.PROCESS, START_LIMIT);
        postgres.createDatabase();
        GatewayAlone gateway = new GatewayAlone(data, supervisor, postgres.environment(), List.of(options));
        gateway.otherServices().declareRegion();
        return gateway;
    }

    private ProcessDefinition process(Map<String, String> database, List<String> options) {
        int controlPort = FreePort.find();
        String nobody = HOST + FreePort.find();
        Map<String, Object> settings = Map.of(
                "server.address", "127.0.0.1",
                "holdfast.gateway.data-port", port,
                "holdfast.gateway.control-port", controlPort,
                "holdfast.gateway.snapshot-file", snapshot().toString(),
                "holdfast.services.region", List.of(nobody),
                "holdfast.services.health", List.of(nobody),
                "holdfast.services.failover", List.of(nobody));
        Map<String, String> environment = new HashMap<>(database);
        environment.put("SPRING_APPLICATION_JSON", JsonMapper.builder().build().writeValueAsString(settings));
        Path home = Path.of(System.getProperty("holdfast.home", "."));
        List<String> command = new ArrayList<>(List.of(Jvm.program()));
        command.addAll(Stream.concat(Services.jvmOptions(Services.GATEWAY).stream(), options.stream())
                .toList());
        command.addAll(List.of("-jar", Services.jar(home, Services.GATEWAY).toString()));
        return new ProcessDefinition(
                Services.GATEWAY,
                port,
                command,
                environment,
                log(),
                Readiness.answers(user, URI.create(HOST + controlPort + "/actuator/health/readiness")),
                false,
                "TERM",
                STOP_GRACE);
    }

    /** Where its store is. */
    public PostgresForTests.Database database() {
        return database;
    }

    public OtherServices otherServices() {
        return new OtherServices(store.store());
    }

    /** Starts the gateway, and returns before it answers. */
    public void start() throws IOException, ProcessFailedException {
        supervisor.start(process);
    }

    public void awaitReady() throws InterruptedException, ProcessFailedException {
        supervisor.awaitReady(Services.GATEWAY, START_LIMIT);
    }

    /** Ends the gateway in good order, if it runs. */
    public void stop() throws IOException, InterruptedException {
        if (supervisor.names().contains(Services.GATEWAY)) {
            supervisor.stop(Services.GATEWAY);
        }
    }

    /** What a user gets of that path. */
    public HttpResponse<Void> get(String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url() + path))
                .timeout(ANSWER_LIMIT)
                .build();
        return user.send(request, HttpResponse.BodyHandlers.discarding());
    }

    /** Where users' requests come in. */
    public String url() {
        return HOST + port;
    }

    /** Of the gateway, which must run. */
    public ProcessHandle handle() {
        return ProcessHandle.of(supervisor.pid(Services.GATEWAY).orElseThrow()).orElseThrow();
    }

    /** What the gateway writes about itself. */
    public Path log() {
        return data.log(Services.GATEWAY);
    }

    /** The file from which it routes until it has read the store. */
    public Path snapshot() {
        return data.file("snapshot.json");
    }

    @Override
    public void close() throws IOException {
        try (data;
                supervisor) {
            store.close();
            supervisor.stopAll(List.of(List.of(Services.GATEWAY)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
