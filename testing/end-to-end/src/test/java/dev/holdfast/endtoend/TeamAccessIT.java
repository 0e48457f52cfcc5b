package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.platform.postgres.InMemoryTempDirFactory;
import dev.holdfast.quickstart.port.Ports;
import dev.holdfast.testing.TestIssuer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * Tries every operation of the OpenAPI document as two teams. The team {@code data} has the cluster {@code db}, and
 * {@code web} has {@code sample} and {@code idle}.
 */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TeamAccessIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    // These lists are written from the documentation, and not derived from the code that they check.
    private static final Pattern OWNED = Pattern.compile(
            "/api/v1/(clusters|nodes|applications|deployments|operations|restores|failovers|incidents|alerts|silences|snapshots|gateway/clusters|gateway/nodes)/\\{.*");
    private static final Pattern OPEN =
            Pattern.compile("GET /api/v1/(regions(/\\{id})?|observers|alert-rules.*|failovers/pause|caller|diagnosis"
                    + "|clusters|nodes|applications|deployments|operations|restores|failovers|incidents|availability|alerts|risks|silences"
                    + "|ownerships|journal(/stream)?|status(/stream)?|gateway/(nodes|traffic|outcomes))");
    private static final Set<String> NAME_THEIR_CLUSTER =
            Set.of("GET snapshots", "POST snapshots", "POST restores", "POST deployments", "POST silences");

    /** @param ids the ID of one of the team's resources, by the path segment that precedes it */
    private record Team(String name, String token, Pattern ownNames, Map<String, String> ids) {

        String cluster() {
            return ids.getOrDefault("clusters", "");
        }
    }

    @AutoClose
    private TestIssuer issuer;

    @AutoClose
    private RunningQuickstart quickstart;

    private ControlApi control;
    private Team web;
    private Team data;

    @BeforeAll
    void start(@TempDir(factory = InMemoryTempDirFactory.class) Path directory, @TempDir Path secrets)
            throws Exception {
        Files.writeString(secrets.resolve("other"), "Bearer other");
        issuer = new TestIssuer();
        quickstart = RunningQuickstart.startDefault(
                directory,
                RunningQuickstart.freePorts(),
                Map.of(
                        "HOLDFAST_ACCESS_OIDC_ISSUER",
                        issuer.url(),
                        "HOLDFAST_ACCESS_OIDC_GRANTS_0_ROLE",
                        "data",
                        "HOLDFAST_ACCESS_OIDC_GRANTS_0_SCOPE",
                        "admin",
                        "HOLDFAST_ACCESS_OIDC_GRANTS_0_CLUSTERLABELS_TEAM",
                        "data",
                        "HOLDFAST_ACCESS_OIDC_GRANTS_1_ROLE",
                        "web",
                        "HOLDFAST_ACCESS_OIDC_GRANTS_1_SCOPE",
                        "admin",
                        "HOLDFAST_ACCESS_OIDC_GRANTS_1_CLUSTERLABELS_TEAM",
                        "web",
                        "HOLDFAST_ACCESS_OIDC_GRANTS_1_ALLOW_DIRECTORIES",
                        directory.toString(),
                        "HOLDFAST_ACCESS_OIDC_READROLES",
                        "readers",
                        "HOLDFAST_SECRETFILES_DIRECTORY",
                        secrets.toString()),
                "--no-caches");
        control = quickstart.control();
        control.patch("/api/v1/clusters/db", "{\"labels\": {\"team\": \"data\"}}");
        control.patch("/api/v1/clusters/sample", "{\"labels\": {\"team\": \"web\"}}");
        control.put(
                "/api/v1/clusters/idle",
                "{\"labels\": {\"team\": \"web\"}, \"routes\": [{\"host\": \"*.web.example\"}]}");
        control.put("/api/v1/alert-rules/CLUSTER_DOWN", "{\"pendingPeriod\": \"0s\"}");
        control.put("/api/v1/applications/idle", "{\"regions\": {\"local\": {\"nodes\": 0}}}");
        quickstart.databaseControl().awaitHealthy(TIMEOUT);
        quickstart.databaseControl().switchover();
        control.awaitEnd(control.post("/api/v1/nodes/node-1/drain"), TIMEOUT);
        control.awaitEnd(control.post("/api/v1/nodes/node-1/enable"), TIMEOUT);
        quickstart.databaseControl().awaitHealthy(TIMEOUT);
        OpenLoopLoad.start(quickstart.gateway(), 5)
                .runFor(Duration.ofSeconds(1))
                .stop();
        web = team(
                "web",
                "\\b(sample|(?<!await-)idle|node-\\d)\\b",
                "sample",
                "node-1",
                Map.of("operations", "cluster=sample", "alerts", "cluster=idle", "applications", ""));
        data = team("data", "\\bdb\\b", "db", "db-1", Map.of("failovers", "cluster=db", "incidents", "cluster=db"));
    }

    /** @param queries for further collections, a query that lists the team's resources */
    private Team team(String name, String names, String cluster, String node, Map<String, String> queries)
            throws Exception {
        Map<String, String> ids = new HashMap<>(
                Map.of("clusters", cluster, "snapshots", cluster, "nodes", node, "deployments", cluster + "-1"));
        ids.put(
                "silences",
                control.post("/api/v1/silences", silenceOf(cluster)).path("id").asString());
        queries.forEach((collection, query) -> ids.put(
                collection,
                await().atMost(TIMEOUT)
                        .until(
                                () -> control.get("/api/v1/" + collection + "?" + query)
                                        .at("/items/0/id")
                                        .asString(""),
                                id -> !id.isEmpty())));
        return new Team(
                name,
                issuer.token(Map.of("groups", List.of(name), "preferred_username", name)),
                Pattern.compile(names),
                ids);
    }

    private static String silenceOf(String cluster) {
        return "{\"labels\": {\"cluster\": \"" + cluster + "\"}, \"duration\": \"1h\", \"reason\": \"Test\"}";
    }

    @Test
    void everyOperationServesOnlyTheCallersClusters() throws Exception {
        List<String> wrong = new ArrayList<>();
        for (ApiOperation operation : ApiOperation.allOf(control.get("/v3/api-docs"))) {
            check(operation, web, data, wrong);
            check(operation, data, web, wrong);
        }
        assertThat(wrong).isEmpty();
    }

    private void check(ApiOperation operation, Team caller, Team other, List<String> wrong) throws Exception {
        String collection = operation.template().substring("/api/v1/".length());
        boolean namesCluster = NAME_THEIR_CLUSTER.contains(operation.method() + " " + collection);
        for (Team owner : List.of(caller, other)) {
            Matcher id = Pattern.compile("(\\w[\\w-]*)/\\{\\w+}").matcher(operation.template());
            boolean owned = OWNED.matcher(operation.template()).matches();
            Optional<String> resource = Optional.of(id)
                    .filter(Matcher::find)
                    .map(match -> owner.ids().get(match.group(1)));
            String target = operation
                            .template()
                            .replaceFirst("\\{\\w+}", resource.orElse(owned ? "1" : "local"))
                            .replaceAll("\\{\\w+}", "missing")
                    + (operation.method().equals("GET") ? "?after=0&" : "?dryRun=true&")
                    + (namesCluster ? "cluster=" + owner.cluster() : "");
            if (owned && resource.isEmpty()) {
                continue;
            }
            boolean allowed = OPEN.matcher(operation.method() + " " + operation.template())
                            .matches()
                    || (owner.equals(caller) && (owned || namesCluster));
            String body = namesCluster && operation.method().equals("POST") ? bodyOf(collection, owner.cluster()) : "";
            for (int port : portsOf(operation)) {
                Response response = send(
                        port,
                        operation.method(),
                        collection.endsWith("journal/stream") ? target : target.replace("after=0&", ""),
                        body,
                        caller.token());
                if ((response.status() == 403) == allowed
                        || response.status() >= 500
                        || (allowed && other.ownNames().matcher(response.body()).find())) {
                    wrong.add("%s %s as %s on port %d: %d %.300s"
                            .formatted(
                                    operation.method(),
                                    target,
                                    caller.name(),
                                    port,
                                    response.status(),
                                    response.body()));
                }
            }
        }
    }

    private static String bodyOf(String collection, String cluster) {
        return switch (collection) {
            case "silences" -> silenceOf(cluster);
            case "deployments" -> "{\"application\": \"" + cluster + "\"}";
            case "snapshots" -> "{\"cluster\": \"" + cluster + "\", \"name\": \"test\"}";
            default -> "{\"cluster\": \"" + cluster + "\"}";
        };
    }

    /** Asks both the gateway and the service behind it, because each must decide by itself. */
    private Set<Integer> portsOf(ApiOperation operation) {
        Ports ports = quickstart.ports();
        return new TreeSet<>(List.of(
                ports.gatewayControl(),
                switch (operation.service()) {
                    case "region-service" -> ports.region();
                    case "health-service" -> ports.health(1);
                    case "failover-service" -> ports.failover();
                    default -> ports.gatewayControl();
                }));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "clusters",
                "nodes",
                "failovers",
                "incidents",
                "availability",
                "silences",
                "journal",
                "journal/stream?after=0",
                "status",
                "status/stream",
                "gateway/nodes"
            })
    void listsAndStreamsHaveTheCallersClusters(String path) throws Exception {
        assertThat(send("GET", path, "", data).body()).containsPattern(data.ownNames());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            201 | clusters/new    | {"labels": {"team": "data"}, "routes": [{"host": "data.example"}]}
            403 | clusters/new    | {}
            403 | clusters/new    | {"labels": {"team": "web"}}
            403 | clusters/sample | {"labels": {"team": "data"}}
            403 | clusters/new    | {"labels": {"team": "data"}, "routes": [{"host": "shop.web.example", "pathPrefix": "/x"}]}
            403 | clusters/new    | {"labels": {"team": "data"}, "routes": [{"host": "*.example"}]}
            403 | clusters/new    | {"labels": {"team": "data"}, "routes": [{"pathPrefix": "/x"}]}
            403 | clusters/new    | {"labels": {"team": "data"}, "mirror": {"cluster": "sample"}}
            403 | clusters/new    | {"labels": {"team": "data"}, "check": {"authorization": "secret-file:other"}}
            403 | clusters/new    | {"labels": {"team": "data"}, "nodes": [{"id": "n", "region": "local", "zone": "a", "address": "NODE"}]}
            403 | clusters/new    | {"labels": {"team": "data"}, "nodes": [{"id": "n", "region": "local", "zone": "a", "address": "AS_IPV6"}]}
            403 | clusters/new    | {"labels": {"team": "data"}, "nodes": [{"id": "node-1", "region": "local", "zone": "a", "address": "a:1"}]}
            403 | clusters/new    | {"labels": {"team": "data"}, "check": {"dependsOn": ["sample"]}}
            422 | clusters/holdfast-store | {"labels": {"team": "data"}}
            403 | clusters/new    | {"labels": {"team": "data"}, "tls": {"clientBundle": "client-other"}}
            403 | nodes/new       | {"cluster": "db", "region": "local", "zone": "a", "address": "STORE", "agent": "a:1"}
            403 | applications/db | {"regions": {"local": {"nodes": 0}}}
            403 | nodes/new         | {"cluster": "sample", "region": "local", "zone": "a", "address": "a:1"}
            403 | nodes/node-1    | {"cluster": "db", "region": "local", "zone": "a", "address": "a:1"}
            """)
    void teamCannotTakeWhatBelongsToAnother(int status, String path, String body) throws Exception {
        String address = control.get("/api/v1/nodes/node-1").at("/spec/address").asString();

        Response response = send(
                "PUT",
                path + "?dryRun=true",
                body.replace("NODE", address)
                        .replace("STORE", "localhost:" + quickstart.ports().postgres())
                        .replace("AS_IPV6", "[::ffff:" + address.replace(":", "]:")),
                data);

        assertThat(response.status()).as(response.body()).isEqualTo(status);
    }

    @Test
    void teamCannotTakeAnotherTeamsPortOrRepository() throws Exception {
        JsonNode stored = control.get("/api/v1/clusters/db").path("spec");
        String cluster = """
            {"type": "POSTGRESQL", "labels": {"team": "web"}, %s, "nodes": [
              {"id": "a", "region": "local", "zone": "a", "address": "a:5432", "agent": "a:8008"},
              {"id": "b", "region": "local", "zone": "b", "address": "b:5432", "agent": "b:8008"},
              {"id": "c", "region": "local", "zone": "b", "address": "c:5432", "agent": "c:8008"}]}""";

        assertThat(send(
                                "PUT",
                                "clusters/new?dryRun=true",
                                cluster.formatted("\"listeners\": " + stored.path("listeners")),
                                web)
                        .body())
                .contains("belongs to another team");
        assertThat(send(
                                "PUT",
                                "clusters/new?dryRun=true",
                                cluster.formatted("\"backup\": {\"repository\": {\"directory\": "
                                        + stored.at("/backup/repository/directory") + "}}"),
                                web)
                        .body())
                .contains("belongs to another team");
        assertThat(send(
                                "PUT",
                                "applications/idle?dryRun=true",
                                "{\"regions\": {\"local\": {\"nodes\": 0, \"environment\": {\"KEY\": \"secret-file:other\"}}}}",
                                web)
                        .status())
                .isEqualTo(403);
        assertThat(send("POST", "restores?dryRun=true", "{\"cluster\": \"sample\", \"source\": \"db\"}", web)
                        .status())
                .isEqualTo(403);
    }

    @Test
    void theIdOfADatabaseStaysWithItsTeamUntilAnAdministratorConfirms() throws Exception {
        String cluster = """
                {"type": "POSTGRESQL", "labels": {"team": "%s"}, "failover": {"onStandbyLoss": "DEGRADE"}, "nodes": [
                  {"id": "orders-1", "region": "local", "zone": "a", "address": "127.0.0.1:1", "agent": "127.0.0.1:2"}]}""";
        String path = "/api/v1/clusters/orders";
        assertThat(send("PUT", "clusters/orders", cluster.formatted("web"), web).status())
                .isEqualTo(201);
        assertThatThrownBy(() -> control.put(path, cluster.formatted("data"))).hasMessageContaining("{team=web}");
        control.delete(path + "?confirm=orders");

        assertThat(send("PUT", "clusters/orders", cluster.formatted("data"), data)
                        .body())
                .contains("used by another team");
        assertThatThrownBy(() -> control.put(path, cluster.formatted("data"))).hasMessageContaining("rotated twice");
        assertThat(send("PUT", "clusters/orders?dryRun=true", cluster.formatted("web"), web)
                        .status())
                .isEqualTo(201);
        control.put(path + "?confirm=orders", cluster.formatted("data"));
        control.delete(path + "?confirm=orders");

        assertThat(send("PUT", "clusters/orders", cluster.formatted("web"), web).status())
                .isEqualTo(403);
        assertThat(send("PUT", "clusters/orders?dryRun=true", cluster.formatted("data"), data)
                        .status())
                .isEqualTo(201);
    }

    @Test
    void recordsDeniedChangesWithTheCallersName() throws Exception {
        long revision = control.latestRevision();
        // 200 groups make a token of more than 8 KB.
        List<String> groups = IntStream.range(0, 200)
                .mapToObj(i -> i == 0 ? "readers" : "department-of-something-or-other-" + i)
                .toList();
        Team reader = new Team(
                "reader",
                issuer.token(Map.of("groups", groups, "preferred_username", "reader")),
                web.ownNames(),
                Map.of());

        assertThat(send("GET", "clusters/db", "", reader).status()).isEqualTo(200);
        assertThat(send("DELETE", "clusters/db", "", reader).status()).isEqualTo(403);
        assertThat(send("DELETE", "clusters/db", "", web).status()).isEqualTo(403);

        assertThat(control.eventsAfter(revision, "ACCESS_DENIED"))
                .extracting(event -> event.path("message").asString())
                .containsExactly(
                        "Denied DELETE /api/v1/clusters/db to oidc:reader",
                        "Denied DELETE /api/v1/clusters/db to oidc:web");
    }

    private record Response(int status, String body) {}

    private Response send(String method, String path, String body, Team caller) throws Exception {
        return send(quickstart.ports().gatewayControl(), method, "/api/v1/" + path, body, caller.token());
    }

    /** Reads a stream for two seconds. */
    private static Response send(int port, String method, String target, String body, String token) throws Exception {
        HttpResponse<InputStream> response = Http.CLIENT.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + target))
                        .timeout(TIMEOUT)
                        .header("Authorization", "Bearer " + token)
                        .header(
                                "Content-Type",
                                target.contains("snapshots/control-plane") ? "application/gzip" : "application/json")
                        .method(method, BodyPublishers.ofString(body))
                        .build(),
                BodyHandlers.ofInputStream());
        try (InputStream content = response.body()) {
            if (!target.contains("/stream") || response.statusCode() != 200) {
                return new Response(response.statusCode(), new String(content.readAllBytes(), StandardCharsets.UTF_8));
            }
            ByteArrayOutputStream received = new ByteArrayOutputStream();
            Thread reader = Thread.ofVirtual().start(() -> {
                try {
                    content.transferTo(received);
                } catch (IOException e) {
                    System.out.println("The stream was closed: " + e.getMessage());
                }
            });
            var _ = reader.join(Duration.ofSeconds(2));
            return new Response(200, received.toString(StandardCharsets.UTF_8));
        }
    }
}
