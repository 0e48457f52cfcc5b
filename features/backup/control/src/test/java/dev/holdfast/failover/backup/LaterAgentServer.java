package dev.holdfast.failover.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.holdfast.api.agent.AgentCommand;
import dev.holdfast.api.agent.AgentReport;
import dev.holdfast.api.agent.ReportUpdate;
import dev.holdfast.api.backup.JobRequest;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.json.LaterVersion;
import dev.holdfast.api.version.Version;
import dev.holdfast.failover.primary.FakeAgent;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.network.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.springframework.web.client.ResourceAccessException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Serves a {@link FakeAgent} on a loopback port as an agent of a later version. Every object in its responses has an
 * unknown field, and every report has a problem of an unknown type.
 */
final class LaterAgentServer implements AutoCloseable {

    static final String VERSION = "99.0.0";

    private static final String PREFIX = "/api/v1/agent/";
    private static final JsonMapper STRICT = HoldfastJson.jsonMapper();

    private final FakeAgent agent;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final HttpServer server;

    LaterAgentServer(FakeAgent agent) throws IOException {
        this.agent = agent;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.createContext(PREFIX, this::handle);
        server.start();
    }

    Endpoint address() {
        return new Endpoint("127.0.0.1", server.getAddress().getPort());
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body = toLaterJson(respond(exchange)).getBytes(UTF_8);
            boolean isStream = exchange.getRequestURI().getPath().endsWith("/updates");
            exchange.getResponseHeaders().set("Content-Type", isStream ? "application/x-ndjson" : "application/json");
            exchange.getResponseHeaders().set(Version.HEADER, VERSION);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        } catch (ResourceAccessException _) {
            // The agent has crashed, so the connection closes without a response.
        }
    }

    private Object respond(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath().substring(PREFIX.length());
        byte[] body = exchange.getRequestBody().readAllBytes();
        return switch (path) {
            case "state" -> report();
            case "updates" -> ReportUpdate.of(report());
            case "commands" -> agent.execute(STRICT.readValue(body, AgentCommand.class));
            case "archive" -> FakeBackupAgent.of(agent).configureArchive(STRICT.readValue(body, BackupLocation.class));
            case "listing" -> FakeBackupAgent.of(agent).listing(STRICT.readValue(body, BackupLocation.class));
            case "commit-horizon" ->
                FakeBackupAgent.of(agent)
                        .commitHorizon(exchange.getRequestURI().getQuery().substring("lsn=".length()));
            case "jobs" -> FakeBackupAgent.of(agent).runningJobs();
            default ->
                FakeBackupAgent.of(agent)
                        .runJob(
                                UUID.fromString(path.substring("jobs/".length())),
                                STRICT.readValue(body, JobRequest.class));
        };
    }

    private AgentReport report() {
        return agent.state(Optional.empty(), Optional.empty(), Optional.empty());
    }

    private static String toLaterJson(Object response) {
        JsonNode json = LaterVersion.JSON.readTree(LaterVersion.write(response));
        for (JsonNode problems : json.findValues("problems")) {
            problems.asArray().addObject().put("type", "LATER").put("description", "has a problem of a later version");
        }
        return json.toString();
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
