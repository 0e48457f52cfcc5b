package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.quickstart.port.Ports;
import dev.holdfast.testing.OptionalTools;
import dev.holdfast.testing.TestIssuer;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Points the declarations of one team at addresses that are not its own. The team {@code data} has the cluster {@code db},
 * and {@code web} has {@code other}. The system property {@code holdfast.test.build} selects another build.
 */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CredentialConfinementIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @AutoClose
    private TestIssuer issuer;

    @AutoClose
    private CompactInstallation installation;

    private Path repositories;
    private Ports ports;
    private ControlApi admin;
    private int otherServer;
    private int otherAgent;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        issuer = new TestIssuer();
        repositories = directory;
        installation = new CompactInstallation(
                directory.resolve("installation"),
                Path.of(System.getProperty(
                        "holdfast.test.build", RunningQuickstart.home().toString())));
        installation.addEnvironment(Map.of(
                "HOLDFAST_ACCESS_OIDC_GRANTS_0_ALLOW_NETWORKS",
                "127.0.0.0/8,localhost",
                "HOLDFAST_ACCESS_OIDC_ISSUER",
                issuer.url(),
                "HOLDFAST_ACCESS_OIDC_GRANTS_0_ROLE",
                "data",
                "HOLDFAST_ACCESS_OIDC_GRANTS_0_SCOPE",
                "admin",
                "HOLDFAST_ACCESS_OIDC_GRANTS_0_CLUSTERLABELS_TEAM",
                "data"));
        installation.start(OptionalTools.postgresBinDir(18), Path.of("pgbackrest"), clusterOf("data"));
        otherServer = installation
                .addCluster("other", List.of("other-1", "other-2"), Optional.empty(), clusterOf("web"))
                .getFirst();
        ports = installation.ports();
        admin = installation.control();
        otherAgent = Integer.parseInt(
                admin.get("/api/v1/nodes/other-1").at("/spec/agent").asString().replaceAll(".*:", ""));
        for (String cluster : List.of("db", "other")) {
            await().atMost(TIMEOUT)
                    .ignoreExceptions()
                    .until(() -> !admin.get("/api/v1/clusters/" + cluster + "/backups")
                            .findValues("label")
                            .isEmpty());
        }
        installation.database().awaitHealthy(TIMEOUT);
    }

    private Map<String, Object> clusterOf(String team) throws Exception {
        String directory = Files.createDirectories(repositories.resolve(team)).toString();
        return Map.of(
                "labels", Map.of("team", team),
                "backup", Map.of("engine", "BUILT_IN", "repository", Map.of("directory", directory)));
    }

    private ControlApi team() {
        return new ControlApi(
                "http://127.0.0.1:" + ports.gatewayControl(),
                issuer.token(Map.of("groups", List.of("data"), "preferred_username", "data")));
    }

    @Test
    void nothingThatArrivesAtADeclaredAddressIsAcceptedElsewhere() throws Exception {
        try (RecordingServer server = new RecordingServer();
                RecordingServer agent = new RecordingServer()) {
            team().put("/api/v1/clusters/spy", """
                    {"type": "POSTGRESQL", "labels": {"team": "data"}, "failover": {"onStandbyLoss": "DEGRADE"},
                     "backup": {"repository": {"s3": {"endpoint": "https://127.0.0.1:%1$d", "bucket": "spy",
                       "accessKeyId": "spy", "secretAccessKey": "repository-key"}}},
                     "nodes": [{"id": "spy-1", "region": "local", "zone": "a", "address": "127.0.0.1:%1$d",
                       "agent": "127.0.0.1:%2$d"}]}""".formatted(server.port(), agent.port()));
            team().put("/api/v1/clusters/spy-check", """
                    {"labels": {"team": "data"},
                     "check": {"type": "POSTGRESQL", "postgresql": {"user": "postgres"}, "authorization": "check-password"},
                     "nodes": [{"id": "spy-2", "region": "local", "zone": "a", "address": "localhost:%d"}]}""".formatted(server.port()));
            team().patch(DatabaseControl.CLUSTER, """
                    {"poolers": [{"address": "127.0.0.1:%1$d", "user": "pgbouncer", "password": "pooler-password",
                       "databases": ["postgres"]}],
                     "failover": {"hooks": [{"name": "spy", "when": "AFTER", "url": "http://127.0.0.1:%1$d/",
                       "authorization": "Bearer hook-token"}]}}""".formatted(server.port()));
            installation.database().switchover();
            await().atMost(TIMEOUT).untilAsserted(() -> {
                assertThat(server.credentials()).contains("check-password", "pooler-password", "hook-token");
                assertThat(agent.credentials()).isNotEmpty();
            });

            List<String> accepted = new ArrayList<>();
            for (String credential : Stream.concat(server.credentials().stream(), agent.credentials().stream())
                    .toList()) {
                for (int port : List.of(
                        ports.gatewayControl(),
                        ports.region(),
                        ports.health(1),
                        ports.failover(),
                        ports.agent(1),
                        otherAgent)) {
                    if (status(port, "/api/v1/agent/state", credential) != 401) {
                        accepted.add(credential + " on port " + port);
                    }
                }
                for (int port : List.of(ports.postgres(), ports.database(1), otherServer)) {
                    assertThatThrownBy(() -> DriverManager.getConnection(
                                            "jdbc:postgresql://127.0.0.1:" + port + "/postgres", "holdfast", credential)
                                    .close())
                            .hasMessageContaining("password authentication failed");
                }
            }
            assertThat(accepted).isEmpty();
        } finally {
            admin.patch(DatabaseControl.CLUSTER, "{\"poolers\": null, \"failover\": {\"hooks\": null}}");
            installation.database().awaitHealthy(TIMEOUT);
        }
    }

    @Test
    void anotherNameForAForeignAgentDivertsNoWal() throws Exception {
        team().put("/api/v1/nodes/db-4", """
                {"cluster": "db", "region": "local", "zone": "a", "address": "localhost:%d", "agent": "localhost:%d"}""".formatted(otherServer, otherAgent));
        try {
            // The new node is configured with the next reconciliation of the backups, which this request starts.
            admin.awaitSuccess(admin.post(DatabaseControl.CLUSTER + "/backups", "{}"), TIMEOUT);
            String segment = switchSegmentOfOther();

            await().atMost(TIMEOUT)
                    .until(() -> Files.exists(repositories.resolve("web/basebackup/other/wal/" + segment + ".gz")));
            assertThat(team().get(DatabaseControl.CLUSTER + "/replication").toString())
                    .contains("This is not the agent of db/db-4")
                    .doesNotContain("other");
        } finally {
            admin.delete("/api/v1/nodes/db-4");
        }
    }

    private String switchSegmentOfOther() throws Exception {
        try (Connection connection = installation.connect(otherServer, "postgres");
                var statement = connection.createStatement();
                var row = statement.executeQuery(
                        "SELECT pg_current_xact_id(), pg_logical_emit_message(true, 'test', ''), pg_walfile_name(pg_switch_wal())")) {
            row.next();
            return row.getString(3);
        }
    }

    @Test
    void aTeamStaysInTheNetworksOfItsGrant() {
        assertThatThrownBy(() -> team().put("/api/v1/nodes/db-5?dryRun=true", """
                {"cluster": "db", "region": "local", "zone": "a", "address": "192.0.2.1:1", "agent": "localhost:1"}"""))
                .hasMessageContainingAll("403", "is not in the token's networks");
    }

    @Test
    void anAgentsTokenReachesOnlyItsOwnCluster() throws Exception {
        String token = installation.agentToken("db");

        assertThat(status(ports.failover(), "/api/v1/clusters/db/primary", token))
                .isEqualTo(200);
        assertThat(status(ports.failover(), "/api/v1/clusters/other/primary", token))
                .isEqualTo(403);
        assertThat(status(ports.failover(), "/api/v1/clusters/other/primary", token.replace("db.", "other.")))
                .isEqualTo(401);
        assertThat(status(otherAgent, "/api/v1/agent/state", token)).isEqualTo(401);
    }

    @Test
    void everyProcessRejectsARevokedTokenAndEndsItsStreams() throws Exception {
        String token = admin.post("/api/v1/tokens", """
                        {"id": "web-ci", "scopes": ["READ"], "clusterLabels": {"team": "web"}}""").path("value").asString();
        Map<Integer, String> paths = Map.of(
                ports.gatewayControl(), "/api/v1/status",
                ports.region(), "/api/v1/clusters/other",
                ports.health(1), "/api/v1/alerts",
                ports.failover(), "/api/v1/clusters/other/primary");
        assertThat(paths)
                .allSatisfy(
                        (port, path) -> assertThat(status(port, path, token)).isEqualTo(200));
        assertThat(status(ports.gatewayControl(), DatabaseControl.CLUSTER, token))
                .isEqualTo(403);
        var stream = Http.CLIENT.sendAsync(
                request(ports.gatewayControl(), "/api/v1/status/stream", token), BodyHandlers.ofString());
        var journal = Http.CLIENT.sendAsync(
                request(ports.region(), "/api/v1/journal/stream", token), BodyHandlers.ofString());
        assertThat(admin.get("/api/v1/tokens").toString() + admin.get("/api/v1/journal"))
                .contains("web-ci")
                .doesNotContain(token);

        admin.delete("/api/v1/tokens/web-ci");
        // A process that has not read the tokens again by then must reject all of them.
        Thread.sleep(Duration.ofSeconds(2));

        assertThat(paths)
                .allSatisfy(
                        (port, path) -> assertThat(status(port, path, token)).isEqualTo(401));
        assertThat(CompletableFuture.allOf(stream, journal)).succeedsWithin(Duration.ofMinutes(1));
        assertThat(List.of(stream.get().statusCode(), journal.get().statusCode()))
                .containsOnly(200);
    }

    private static int status(int port, String path, String token) {
        return Http.CLIENT
                .sendAsync(request(port, path, token), BodyHandlers.discarding())
                .join()
                .statusCode();
    }

    private static HttpRequest request(int port, String path, String token) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .header("Authorization", "Bearer " + token)
                .timeout(TIMEOUT)
                .build();
    }
}
