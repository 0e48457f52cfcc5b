package dev.holdfast.endtoend;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.holdfast.quickstart.data.Secrets;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Declares every kind of secret with a recognizable value, and searches responses, the store and the logs for it. */
@ExtendWith(DefaultQuickstart.class)
class SecretsIT {

    /** Part of every secret. */
    private static final String MARK = "s3cr3t";

    private static final String HOOKS = """
            [{"name": "notify", "when": "AFTER", "url": "http://RECEIVER/hook", "authorization": "s3cr3t-hook"}]""";

    private static final String HTTP_CLUSTER = """
            {"check": {"authorization": "s3cr3t-check", "http": {"headers": {"X-Api-Key": "s3cr3t-header"}}},
             "routes": [{"host": "secret.example", "predicates": ["Header=X-Key, s3cr3t-predicate"],
                         "filters": ["SetRequestHeader=Authorization, s3cr3t-filter"]}],
             "restart": {"url": "http://RECEIVER/restart", "authorization": "s3cr3t-restart"}}""";

    private static final String WEBHOOK_CLUSTER = """
            {"check": {"authorization": "s3cr3t-check", "http": {"headers": {"X-Api-Key": "s3cr3t-header"}}},
             "type": "WEBHOOK", "webhook": {"fence": "http://RECEIVER/fence", "promote": "http://RECEIVER/promote",
                         "authorization": "s3cr3t-webhook", "hooks": %s},
             "nodes": [{"id": "secret-mail-1", "region": "local", "zone": "a", "address": "RECEIVER"},
                       {"id": "secret-mail-2", "region": "local", "zone": "b", "address": "127.0.0.1:1"}]}""".formatted(HOOKS);

    private static final String POSTGRES_CLUSTER = """
            {"type": "POSTGRESQL", "failover": {"hooks": %s}, "backup": {"repository": {
               "encryptionKey": "s3cr3t0123456789abcdef",
               "s3": {"endpoint": "https://127.0.0.1:1", "bucket": "backups", "accessKeyId": "id",
                      "secretAccessKey": "s3cr3t-s3"}}},
             "nodes": [
               {"id": "secret-db-1", "region": "local", "zone": "a", "address": "127.0.0.1:2", "agent": "127.0.0.1:3"},
               {"id": "secret-db-2", "region": "local", "zone": "b", "address": "127.0.0.1:4", "agent": "127.0.0.1:5"},
               {"id": "secret-db-3", "region": "local", "zone": "b", "address": "127.0.0.1:6", "agent": "127.0.0.1:7"}]}""".formatted(HOOKS);

    private static final String APPLICATION = """
            {"regions": {"local": {"nodes": 1, "environment": {"PASSWORD": "s3cr3t-regional"}}}}""";

    private static final String DEPLOYMENT = """
            {"application": "secret-app", "release": {
              "version": "1", "command": ["{artifact}"], "environment": {"TOKEN": "s3cr3t-release"},
              "artifact": {"url": "http://ada:s3cr3t-user@RECEIVER/app?signature=s3cr3t-query", "sha256": "%s"}}}""".formatted("a".repeat(64));

    private static final String PLAN = """
            {"objectives": {"rto": "10m", "rpo": "0s"},
             "steps": [{"id": "notify", "http": {"url": "http://RECEIVER/plan", "authorization": "s3cr3t-plan"}}]}""";

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final RunningQuickstart quickstart;
    private final HttpServer receiver;
    private final Set<String> receivedHeaders = ConcurrentHashMap.newKeySet();
    private final Deque<String> created = new ArrayDeque<>();

    SecretsIT(RunningQuickstart quickstart) throws IOException {
        this.quickstart = quickstart;
        receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
            exchange.getRequestHeaders().values().forEach(receivedHeaders::addAll);
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        receiver.start();
    }

    @AfterEach
    void deleteCreatedResources() throws IOException, InterruptedException {
        receiver.stop(0);
        for (String path : created) {
            quickstart.control().deleteConfirmed("/api/v1/" + path);
        }
    }

    @Test
    void secretsReachOnlyTheirRecipients() throws Exception {
        declare("hosts/secret-box", """
                {"region": "local", "zone": "a", "agent": "127.0.0.1:1", "capacity": 2}""");
        declare("clusters/secret-app", HTTP_CLUSTER);
        declare("clusters/secret-mail", WEBHOOK_CLUSTER);
        declare("clusters/secret-db", POSTGRES_CLUSTER);
        declare("applications/secret-app", APPLICATION);
        declare("dr-plans/secret-plan", PLAN);
        submit("POST", "deployments", DEPLOYMENT);
        JsonNode execution = send("POST", "dr-plans/secret-plan/executions", "{\"reason\": \"test\"}", 202);
        quickstart.control().awaitSuccess(execution, TIMEOUT);

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(receivedHeaders)
                        .contains("s3cr3t-check", "s3cr3t-header", "s3cr3t-webhook", "s3cr3t-plan"));
        readEveryResource();
        try (GZIPInputStream snapshot = new GZIPInputStream(
                new ByteArrayInputStream(quickstart.control().exportSnapshot()))) {
            assertNoSecret("the snapshot", new String(snapshot.readAllBytes(), UTF_8));
        }
        String store = dumpStore();
        assertThat(store.contains("secret-plan")).as("the dump has the rows").isTrue();
        assertNoSecret("the store", store);
        try (Stream<Path> logs = Files.list(quickstart.data().resolve("logs"))) {
            for (Path log : logs.toList()) {
                assertNoSecret(log.toString(), new String(Files.readAllBytes(log), UTF_8));
            }
        }
    }

    /** Creates a resource, replaces its secrets, and sends it back masked, which must change nothing. */
    private void declare(String path, String document) throws IOException, InterruptedException {
        // The key of a backup repository cannot be replaced, so it has no hyphen.
        submit("PUT", path, document.replace(MARK + "-", MARK + "-old-"));
        created.push(path);
        JsonNode stored = send("PUT", path, document, 200);
        if (document.contains(MARK)) {
            JsonNode resent = send("PUT", path, stored.required("spec").toString(), 200);
            assertThat(resent.path("version")).as(path).isEqualTo(stored.path("version"));
        }
    }

    /** Sends the document with each secret made invalid in several ways, then as a dry run, and then for real. */
    private void submit(String method, String path, String document) throws IOException, InterruptedException {
        for (int at = document.indexOf(MARK); at >= 0; at = document.indexOf(MARK, at + 1)) {
            String before = document.substring(0, document.lastIndexOf('"', at));
            String after = document.substring(document.indexOf('"', at) + 1);
            String value = document.substring(before.length() + 1, document.indexOf('"', at));
            for (String invalid :
                    List.of(MARK, "[\"" + value + "\"]", "\"" + value + " \\u0000" + "x".repeat(5_000) + "\"")) {
                assertThat(exchange(method, path, before + invalid + after).statusCode())
                        .as(path)
                        .isIn(400, 422);
            }
        }
        int status = method.equals("PUT") ? 201 : 202;
        send(method, path + "?dryRun=true", document, status);
        send(method, path, document, status);
    }

    /** Sends every GET request of the API that needs no other parameter than the ID of a created resource. */
    private void readEveryResource() throws IOException, InterruptedException {
        JsonNode paths = quickstart.control().get("/v3/api-docs").path("paths");
        for (String template : paths.propertyNames()) {
            if (!paths.path(template).has("get") || template.endsWith("/stream") || template.contains("/snapshots/")) {
                continue;
            }
            String path = template.substring("/api/v1/".length());
            for (String resource : Stream.concat(
                            created.stream(),
                            Stream.of("deployments/secret-app-1", "nodes/secret-mail-1", "nodes/secret-db-1"))
                    .toList()) {
                String expanded = path.replace(resource.substring(0, resource.indexOf('/')) + "/{id}", resource);
                if (!expanded.equals(path) && !expanded.contains("{")) {
                    exchange("GET", expanded, "");
                }
            }
            if (!path.contains("{")) {
                exchange("GET", path, "");
            }
        }
    }

    private JsonNode send(String method, String path, String body, int status)
            throws IOException, InterruptedException {
        HttpResponse<String> response = exchange(method, path, body);
        assertThat(response.statusCode())
                .as("%s %s: %s", method, path, response.body())
                .isEqualTo(status);
        return JSON.readTree(response.body());
    }

    private HttpResponse<String> exchange(String method, String path, String body)
            throws IOException, InterruptedException {
        String document =
                body.replace("RECEIVER", "127.0.0.1:" + receiver.getAddress().getPort());
        HttpRequest request = HttpRequest.newBuilder(URI.create(quickstart.console() + "api/v1/" + path))
                .timeout(TIMEOUT)
                .header("Authorization", "Bearer " + quickstart.token())
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", UUID.randomUUID().toString())
                .method(method, HttpRequest.BodyPublishers.ofString(document))
                .build();
        HttpResponse<String> response = Http.CLIENT.send(request, HttpResponse.BodyHandlers.ofString());
        assertNoSecret("the response to " + method + " " + path, response.body());
        return response;
    }

    /** Returns every row of every table, including the journal, as text. */
    private String dumpStore() throws SQLException {
        try (Connection connection = quickstart.connectToStore("holdfast");
                Statement statement = connection.createStatement();
                ResultSet dump = statement.executeQuery("SELECT schema_to_xml('public', false, false, '')")) {
            dump.next();
            return dump.getString(1);
        }
    }

    private void assertNoSecret(String source, String text) {
        String key = quickstart.secret(Secrets.STORE_ENCRYPTION_KEY);
        assertThat(text.lines().filter(line -> line.contains(MARK) || line.contains(key)))
                .as(source)
                .isEmpty();
    }
}
