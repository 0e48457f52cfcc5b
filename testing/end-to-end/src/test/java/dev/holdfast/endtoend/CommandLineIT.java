package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The holdfast script against the default quickstart. {@link QuickstartLifecycleIT} runs the slow commands. */
@ExtendWith(DefaultQuickstart.class)
class CommandLineIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final RunningQuickstart quickstart;
    private final HoldfastCommand holdfast;

    CommandLineIT(RunningQuickstart quickstart) {
        this.quickstart = quickstart;
        this.holdfast = new HoldfastCommand(quickstart);
    }

    @Test
    void showsTheBuildVersionOfEveryProcess() throws Exception {
        String version = holdfast.run("version --client", "", 0).out().strip().replace("Client: ", "");
        assertThat(version).matches("\\d+\\.\\d+\\.\\d+.*");

        await().atMost(TIMEOUT).untilAsserted(() -> {
            String out = holdfast.run("version", "", 0).out();
            assertThat(out).contains("Server: " + version).doesNotContain("mixed");
            assertThat(List.of(
                            "region-service",
                            "health-service",
                            "failover-service",
                            "gateway-service",
                            "node-agent +db-1"))
                    .allSatisfy(process -> assertThat(out).containsPattern(process + ".* " + version + " +RUNNING"));
        });
    }

    @Test
    void createsListsAndRevokesAToken() throws Exception {
        String token = holdfast.run(
                        "token create shop-ci --scope admin -l team=shop --allow-port 6000-6099 --expires-in 1d")
                .strip();
        ControlApi team =
                new ControlApi("http://127.0.0.1:" + quickstart.ports().gatewayControl(), token);

        assertThat(team.get("/api/v1/caller").at("/grants/0/allow/ports/0").asString())
                .isEqualTo("6000-6099");
        assertThat(holdfast.run("token list"))
                .containsPattern("shop-ci +ADMIN +team=shop")
                .doesNotContain(token);
        assertThat(holdfast.run("token revoke shop-ci")).contains("token/shop-ci revoked");
        await().untilAsserted(() ->
                assertThatThrownBy(() -> team.get("/api/v1/caller")).hasMessageContaining("401"));
    }

    @Test
    void appliesTheExamples() throws Exception {
        String manifests = readExamples("examples");
        assertThat(holdfast.run("diff -f -", manifests, 1).out()).contains("+++ applied/cluster/web");

        String created = holdfast.run("apply -f -", manifests, 0).out();
        try {
            assertThat(created.lines()).contains("cluster/web created", "alert-rule/REPLICATION_LAG configured");
            assertThat(holdfast.run("diff -f -", manifests, 0).out()).isEmpty();
            await("the example cluster serves")
                    .atMost(TIMEOUT)
                    .until(() -> quickstart.control().isInRotation("web-1"));
        } finally {
            deleteCreated(created);
            quickstart.control().put("/api/v1/alert-rules/REPLICATION_LAG", "{}");
        }
    }

    @Test
    void appliesTheRouteExamplesAndKeepsThemAfterAnInvalidChange() throws Exception {
        String manifests = readExamples("examples/routes");
        String created = holdfast.run("apply -f -", manifests, 0).out();
        try {
            assertThat(holdfast.run("apply -f -", manifests.replace("StripPrefix=1", "StripPrefix=one"), 3)
                            .err())
                    .contains("routes[0].filters[0]", "must be a whole number");
            assertThat(holdfast.run("diff -f -", manifests, 0).out()).isEmpty();
            await().atMost(TIMEOUT).untilAsserted(() -> {
                assertThat(get("printer", "/")).contains("Location: /app/");
                assertThat(get("social", "/streaming")).contains("node-2", "Strict-Transport-Security");
                assertThat(get("api", "/orders")).contains("node-1");
                assertThat(get("api", "/orders?preview=true")).contains("node-2", "private, no-cache");
            });
        } finally {
            deleteCreated(created);
        }
    }

    @Test
    @Tag("system")
    void waitsForParametersAndNamesAnInvalidOne() throws Exception {
        DatabaseControl database = quickstart.databaseControl();
        database.awaitHealthy(TIMEOUT);
        ObjectNode manifest = JsonMapper.shared()
                .readTree(holdfast.run("get cluster db -o json", "", 0).out())
                .asObject()
                .without("version");
        String original = manifest.toString();
        ObjectNode parameters = manifest.withObject("/spec/parameters");
        String apply = "apply -f - --wait --timeout 100s";
        holdfast.run(apply, original, 0);
        long epoch = database.epoch();

        parameters.put("work_mem", "16mb");
        assertThat(holdfast.run(apply, manifest.toString(), 7).err()).contains("PARAMETERS_APPLIED", "work_mem");

        parameters.put("work_mem", "16MB").put("max_connections", 123).put("jit", false);
        holdfast.run(apply, manifest.toString(), 0);
        assertThat(database.epoch()).as("one switchover").isEqualTo(epoch + 1);
        assertOnEveryNode("SELECT current_setting('max_connections') || current_setting('jit')", "123off");
        assertThat(holdfast.run("logs db-1 --lines 1000")).contains("database system is ready to accept");

        holdfast.run(apply, original, 0);
        assertThat(database.epoch())
                .as("a lower limit needs a restart in place")
                .isEqualTo(epoch + 1);
        assertOnEveryNode("SELECT current_setting('max_connections')::int < 123", "t");
    }

    private void assertOnEveryNode(String query, String expected) throws Exception {
        for (String node : List.of("db-1", "db-2", "db-3")) {
            Installation server = new Installation(
                    quickstart.gateway(),
                    quickstart.control(),
                    Objects.requireNonNull(quickstart.database().servers().get(node))
                            .address(),
                    quickstart.secret("database"));
            assertThat(server.query(query)).as(node).isEqualTo(expected);
        }
    }

    @Test
    @Tag("system")
    void prunesARenamedClusterButNoOther() throws Exception {
        String apply = "apply -f - --owner test --prune";
        String blog = """
                {kind: Cluster, id: blog, spec: {routes: [{host: blog.example.com}], check: {type: HTTP, path: /health},
                  nodes: [{id: blog-1, region: local, zone: a, address: "%s"}]}}""".formatted(URI.create(quickstart.node("node-1")).getAuthority());
        holdfast.run(apply, blog, 0);
        await().atMost(TIMEOUT).until(() -> quickstart.control().isInRotation("blog-1"));

        assertThat(holdfast.run(apply, blog.replace("id: blog,", "id: news,"), 0)
                        .out())
                .containsSubsequence("cluster/blog pruned", "cluster/news created");
        await().atMost(TIMEOUT).until(() -> quickstart.control().isInRotation("blog-1"));

        assertThat(holdfast.run(apply, "items: []", 3).err()).contains("cannot prune cluster/news");
        assertThat(holdfast.run(apply + " --confirm news", "items: []", 0).out().lines())
                .filteredOn(line -> line.endsWith(" pruned"))
                .containsExactly("cluster/news pruned");
    }

    /** Returns the response with its headers. The JDK's HTTP client cannot set {@code Host}. */
    private String get(String subdomain, String target) throws IOException {
        URI gateway = URI.create(quickstart.gateway());
        String request = "GET " + target + " HTTP/1.1\r\nHost: " + subdomain + ".example.com\r\n"
                + "X-Channel: beta\r\nConnection: close\r\n\r\n";
        try (Socket socket = new Socket(InetAddress.ofLiteral(gateway.getHost()), gateway.getPort())) {
            socket.setSoTimeout(Math.toIntExact(TIMEOUT.toMillis()));
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private void deleteCreated(String applyOutput) throws Exception {
        for (String line : applyOutput
                .lines()
                .filter(each -> each.endsWith(" created"))
                .toList()
                .reversed()) {
            quickstart
                    .control()
                    .deleteConfirmed("/api/v1/" + line.replace("/", "s/").replace(" created", ""));
        }
    }

    /** Returns the manifests with the ports of this quickstart. */
    private String readExamples(String directory) throws IOException {
        StringJoiner manifests = new StringJoiner("---\n");
        try (Stream<Path> files = Files.list(RunningQuickstart.home().resolve(directory))) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".yaml")).toList()) {
                manifests.add(Files.readString(file));
            }
        }
        return manifests
                .toString()
                .replace("127.0.0.1:8081", URI.create(quickstart.node("node-1")).getAuthority())
                .replace("127.0.0.1:8082", URI.create(quickstart.node("node-2")).getAuthority());
    }

    @Test
    @Tag("system")
    void emptiesAServingClusterOnlyByForceAndThenAlerts() throws Exception {
        ControlApi control = quickstart.control();
        String cluster = "/api/v1/clusters/retired";
        String truncated = "{kind: Cluster, id: retired, spec: {}}";
        String withRoute = "{kind: Cluster, id: retired, spec: {routes: [{host: retired.example.com}]}}";
        control.put(cluster, """
                {"routes": [{"host": "retired.example.com"}], "check": {"path": "/health"},
                 "nodes": [{"id": "retired-1", "region": "local", "zone": "a", "address": "%s"}]}""".formatted(URI.create(quickstart.node("node-1")).getAuthority()));
        try {
            await().atMost(TIMEOUT)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> control.isInRotation("retired-1"));

            // A generated client adds empty lists to a patch.
            assertThatThrownBy(() -> control.patch(cluster, """
                            {"balancing": {"policy": "LEAST_REQUEST"}, "routes": [], "nodes": []}""")).hasMessageContainingAll("409", "last-healthy-node");
            assertThat(holdfast.run("apply -f - --dry-run", truncated, 3).err())
                    .contains("retired-1", "retired.example.com/", "force");
            assertThat(holdfast.run("delete cluster db --dry-run", "", 3).err())
                    .contains("confirm", "ends failover", "db-1, db-2, db-3");
            assertThat(get("retired", "/")).contains("node-1");

            control.put("/api/v1/alert-rules/CLUSTER_DOWN", "{\"pendingPeriod\": \"0s\"}");
            assertThat(holdfast.run("apply -f - --force --reason retired", withRoute, 0)
                            .out())
                    .contains("removed nodes: retired-1");

            await().atMost(TIMEOUT).untilAsserted(() -> {
                assertThat(get("retired", "/")).startsWith("HTTP/1.1 503");
                assertThat(control.get("/api/v1/gateway/traffic")
                                .at("/unforwarded/retired")
                                .asLong(0))
                        .isPositive();
                assertThat(control.get("/api/v1/alerts?rule=CLUSTER_DOWN").findValuesAsString("summary"))
                        .contains("Cluster retired cannot serve requests; it has no nodes.");
            });
        } finally {
            control.deleteConfirmed(cluster);
            control.put("/api/v1/alert-rules/CLUSTER_DOWN", "{}");
        }
        // Other tests expect no alert.
        await().atMost(TIMEOUT)
                .until(() -> control.get("/api/v1/alerts?cluster=retired")
                        .path("items")
                        .isEmpty());
    }

    @Test
    void printsMaskedSecretsThatApplyKeeps() throws Exception {
        String printed = holdfast.run("get cluster sample -o yaml");

        assertThat(printed).contains("***").doesNotContain(quickstart.secret("restart-hook"));
        assertThat(holdfast.run("apply -f -", printed, 0).out()).contains("cluster/sample unchanged");
    }

    /** {@link QuickstartLifecycleIT} covers the kinds of which the default quickstart has no resource. */
    @ParameterizedTest
    @Tag("system")
    @ValueSource(strings = {"region", "cluster", "node", "safety-rule", "dr-plan", "alert-rule"})
    void appliesTheOutputOfGetUnchanged(String kind) throws Exception {
        holdfast.assertOutputAppliesUnchanged(kind);
    }

    @Test
    void showsTheStatusAndExplainsARejection() throws Exception {
        quickstart.databaseControl().awaitHealthy(TIMEOUT);

        assertThat(holdfast.run("status db"))
                .contains("primary " + quickstart.databaseControl().primaryNode())
                .containsPattern("STANDBY .* \\d+ (B|KiB) +reachable\n");
        assertThat(holdfast.run("switchover db --to node-1", "", 3).err()).contains("--to: ", "node-1");
    }
}
