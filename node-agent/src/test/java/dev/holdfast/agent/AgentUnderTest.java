package dev.holdfast.agent;

import dev.holdfast.api.agent.AgentApi;
import dev.holdfast.api.agent.AgentCommand;
import dev.holdfast.api.agent.AgentReport;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.agent.CommandOutcome;
import dev.holdfast.api.agent.CommandResponse;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.platform.authentication.TokenDirectory;
import dev.holdfast.testing.FreePort;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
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
import java.util.concurrent.ConcurrentHashMap;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.converter.json.JacksonJsonHttpMessageConverter;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.support.RestClientAdapter;
import org.springframework.web.service.invoker.HttpServiceProxyFactory;

/** An agent with its own server, free ports and directory. */
public final class AgentUnderTest implements AutoCloseable {

    public static final String TOKEN = "service-token";

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    public static final String USER = "holdfast";

    public static final String PASSWORD = "it's \\secret";

    public final NodeId node;
    public final int port;
    public final Path directory;
    private final Path binDir;
    private final Map<String, String> settings = new HashMap<>();
    /** Creating a client costs more than a call, and tests poll. */
    private final Map<Class<?>, Object> clients = new ConcurrentHashMap<>();

    private @Nullable ConfigurableApplicationContext context;

    public AgentUnderTest(String node, Path directory, Path binDir) throws IOException {
        this.node = new NodeId(node);
        this.directory = Files.createDirectories(directory.resolve(node));
        this.binDir = binDir;
        this.port = FreePort.find();
    }

    public AgentUnderTest with(String setting, String value) {
        settings.put(setting, value);
        return this;
    }

    public AgentUnderTest start() {
        Map<String, String> all = new HashMap<>(Map.of(
                "server.port", "0",
                "server.address", "127.0.0.1",
                "logging.structured.format.console", "",
                "holdfast.access.tokens[0].name", "failover-service",
                "holdfast.access.tokens[0].sha256", TokenDirectory.sha256(TOKEN),
                "holdfast.access.tokens[0].scopes", "node-control",
                "holdfast.access.tokens[1].name", "otto",
                "holdfast.access.tokens[1].sha256", TokenDirectory.sha256("operate-token"),
                "holdfast.access.tokens[1].scopes", "operate"));
        all.putAll(Map.of(
                "holdfast.agent.cluster",
                "orders",
                "holdfast.agent.node",
                node.value(),
                "holdfast.agent.state-directory",
                directory.resolve("agent").toString(),
                "holdfast.agent.postgres.data-directory",
                data().toString(),
                "holdfast.agent.postgres.bin-dir",
                binDir.toString(),
                "holdfast.agent.postgres.port",
                Integer.toString(port),
                "holdfast.agent.postgres.password",
                PASSWORD,
                "holdfast.agent.postgres.listen-addresses",
                "127.0.0.1",
                "holdfast.agent.command-wait",
                "50s",
                "holdfast.agent.isolation-timeout",
                "1h"));
        all.put("holdfast.agent.postgres.parameters.unix_socket_directories", "");
        all.put("holdfast.agent.postgres.parameters.shared_buffers", "16MB");
        all.putAll(settings);
        List<String> arguments = new ArrayList<>();
        all.forEach((name, value) -> arguments.add("--" + name + "=" + value));
        clients.clear();
        context = SpringApplication.run(NodeAgentApplication.class, arguments.toArray(String[]::new));
        return this;
    }

    public Path data() {
        return directory.resolve("pgdata");
    }

    public CommandAction followAction() {
        return new CommandAction.Follow(node, address());
    }

    public Endpoint address() {
        return new Endpoint("127.0.0.1", port);
    }

    public AgentApi api() {
        return client(AgentApi.class);
    }

    public <T> T client(Class<T> api) {
        return api.cast(clients.computeIfAbsent(api, this::newClient));
    }

    private Object newClient(Class<?> api) {
        RestClient client = RestClient.builder()
                .baseUrl(url())
                .defaultHeader("Authorization", "Bearer " + TOKEN)
                .configureMessageConverters(converters -> converters
                        .registerDefaults()
                        .withJsonConverter(new JacksonJsonHttpMessageConverter(
                                HoldfastJson.writingSecrets(HoldfastJson.jsonMapper(), Secret::reveal))))
                .build();
        return HttpServiceProxyFactory.builderFor(RestClientAdapter.create(client))
                .build()
                .createClient(api);
    }

    public String url() {
        return "http://127.0.0.1:" + requireContext().getEnvironment().getRequiredProperty("local.server.port");
    }

    public AgentCommand command(long epoch, long step, CommandAction action) {
        return new AgentCommand(new ClusterId("orders"), node, new FencingToken(epoch, step), action);
    }

    /** Returns a bean from the agent's application context. */
    public <T> T bean(Class<T> type) {
        return requireContext().getBean(type);
    }

    /** Submits a command and asserts that it completes. */
    public CommandResponse execute(long epoch, long step, CommandAction action) {
        CommandResponse response = api().execute(command(epoch, step, action));
        if (response.outcome() != CommandOutcome.DONE) {
            throw new AssertionError(node + ": " + response);
        }
        return response;
    }

    public AgentReport report() {
        return api().state(Optional.empty(), Optional.empty(), Optional.empty());
    }

    public int probe(String path) {
        return send("GET", path).statusCode();
    }

    public HttpResponse<String> send(String method, String path) {
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(
                    HttpRequest.newBuilder(URI.create(url() + path))
                            .method(method, HttpRequest.BodyPublishers.noBody())
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    public void awaitProbe(String path, int status) {
        Awaitility.await(node + " responds with " + status + " at " + path)
                .atMost(TIMEOUT)
                .until(() -> probe(path) == status);
    }

    public Connection connect() throws SQLException {
        return DriverManager.getConnection(
                "jdbc:postgresql://" + address() + "/postgres?connectTimeout=5&ApplicationName=user",
                USER,
                settings.getOrDefault("holdfast.agent.postgres.password", PASSWORD));
    }

    public String sql(String sql) throws SQLException {
        try (Connection connection = connect();
                java.sql.Statement statement = connection.createStatement()) {
            if (!statement.execute(sql)) {
                return "";
            }
            java.sql.ResultSet result = statement.getResultSet();
            return result.next() ? String.valueOf(result.getString(1)) : "";
        }
    }

    public long postmaster() throws IOException {
        return Long.parseLong(
                Files.readAllLines(data().resolve("postmaster.pid")).getFirst().strip());
    }

    public void signal(String signal) throws IOException {
        signal(signal, Long.toString(postmaster()));
    }

    public static void signal(String signal, String process) throws IOException {
        new ProcessBuilder("sh", "-c", "kill \"$@\"", "sh", "-s", signal, process)
                .start()
                .onExit()
                .join();
    }

    /** Stops the agent, and leaves its server running. */
    public void stopAgent() {
        requireContext().close();
        context = null;
        clients.clear();
    }

    @Override
    public void close() throws IOException {
        if (context != null) {
            context.close();
        }
        if (Files.exists(data().resolve("postmaster.pid"))) {
            signal("CONT"); // A stopped process would not exit.
            signal("QUIT");
        }
        // An asynchronous archive-push outlives the server, and would write to the directory while JUnit deletes it.
        ProcessHandle.allProcesses().filter(this::isOwnPgBackRest).forEach(ProcessHandle::destroyForcibly);
    }

    private boolean isOwnPgBackRest(ProcessHandle process) {
        try {
            return Files.readString(Path.of("/proc/" + process.pid() + "/environ"), StandardCharsets.ISO_8859_1)
                    .contains("PGBACKREST_PG1_PATH=" + data() + "\0");
        } catch (IOException _) {
            return false; // It has ended, or belongs to another user.
        }
    }

    private ConfigurableApplicationContext requireContext() {
        return java.util.Objects.requireNonNull(context, "the agent is not running");
    }
}
