package dev.holdfast.health.probe;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.check.CheckType;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.check.HealthCheckBuilder;
import dev.holdfast.model.health.ProbeResult;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.traffic.NodeTls;
import dev.holdfast.platform.postgres.PostgresForTests;
import dev.holdfast.platform.postgres.PostgresServer;
import dev.holdfast.platform.tls.ClientBundles;
import dev.holdfast.testing.TestCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.scheduler.Schedulers;
import reactor.netty.resources.LoopResources;

/** Checks a real PostgreSQL server, and servers that are not PostgreSQL. */
class PostgresProbeIT {

    private static final LoopResources LOOPS = LoopResources.create("test-probes", 1, true);

    /** Timeout for servers that never respond. */
    private static final Duration SHORT_TIMEOUT = Duration.ofMillis(400);

    /** Timeout for servers that respond, allowing for a busy machine. */
    private static final Duration LONG_TIMEOUT = Duration.ofSeconds(20);

    private static final ScheduledThreadPoolExecutor TIMERS = new ScheduledThreadPoolExecutor(1);

    static {
        TIMERS.setRemoveOnCancelPolicy(true);
    }

    private NettyProber prober = newProber(MonitorRoleSettings.NONE);
    private boolean isConfined;

    @AfterAll
    static void disposeLoops() {
        TIMERS.shutdownNow();
        LOOPS.dispose();
    }

    @Test
    void succeedsWhilePostmasterAcceptsConnections(@TempDir Path directory) throws Exception {
        Path data = directory.resolve("pg");
        try (PostgresServer server = PostgresServer.create(data)) {
            server.configure("max_connections = 1\nsuperuser_reserved_connections = 0\nreserved_connections = 0");
            server.start();
            Endpoint address = Endpoint.parse(server.address());
            String log = log(data);

            for (int i = 0; i < 3; i++) {
                assertThat(probe(address, CheckType.POSTGRESQL, LONG_TIMEOUT))
                        .isEqualTo("SUCCESS: PostgreSQL responded");
            }
            assertThat(log(data)).as("checks write nothing to the server log").isEqualTo(log);
            PostgresForTests.Database database = server.database("postgres");
            try (Connection last =
                    DriverManager.getConnection(database.url(), database.username(), database.password())) {
                assertThat(last.isValid(10)).isTrue();
                assertThat(probe(address, CheckType.POSTGRESQL, LONG_TIMEOUT))
                        .as("with its only connection in use")
                        .startsWith("SUCCESS");

                server.signalPostmaster("STOP");
                assertThat(probe(address, CheckType.POSTGRESQL, SHORT_TIMEOUT))
                        .isEqualTo("TIMEOUT: no response within 400 ms");
                assertThat(probe(address, CheckType.TCP, LONG_TIMEOUT))
                        .as("a TCP check does not detect the frozen postmaster")
                        .startsWith("SUCCESS");
                server.signalPostmaster("CONT");
                assertThat(probe(address, CheckType.POSTGRESQL, LONG_TIMEOUT)).startsWith("SUCCESS");
            }
            server.kill();
            assertThat(probe(address, CheckType.POSTGRESQL, LONG_TIMEOUT)).isEqualTo("REFUSED: connection refused");
        }
    }

    @Test
    void learnsTheTimeoutOfADistantServerFromItsLateResponses() throws Exception {
        try (ServerSocket distant = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < 20; i++) {
                var _ = threads.submit(() -> {
                    try (Socket client = distant.accept()) {
                        client.getInputStream().readNBytes(8);
                        Thread.sleep(300);
                        client.getOutputStream().write('N');
                    }
                    return true;
                });
            }
            Endpoint address = new Endpoint("127.0.0.1", distant.getLocalPort());
            Duration timeout = HealthCheck.POSTGRESQL.timeout();
            try {
                assertThat(probe(address, CheckType.POSTGRESQL, timeout))
                        .isEqualTo("TIMEOUT: no response within 200 ms");
                await().until(() ->
                        probe(address, CheckType.POSTGRESQL, timeout).startsWith("SUCCESS"));
            } finally {
                threads.shutdownNow();
            }
        }
    }

    @Test
    void checksDeclaredRoleLagAndQuery(@TempDir Path directory) throws Exception {
        try (PostgresServer primary = PostgresServer.create(directory.resolve("pg"))) {
            primary.start();
            primary.stop();
            try (PostgresServer standby = primary.cloneAsStandby(directory.resolve("copy"))) {
                primary.start();
                standby.start();

                assertThat(sql(primary, "'role': 'PRIMARY'", LONG_TIMEOUT))
                        .isEqualTo("SUCCESS: PostgreSQL is a primary");
                assertThat(sql(primary, "'role': 'STANDBY'", LONG_TIMEOUT))
                        .isEqualTo("UNEXPECTED_RESPONSE: PostgreSQL is a primary, not a standby");
                await().atMost(Duration.ofSeconds(60))
                        .untilAsserted(() -> assertThat(
                                        sql(standby, "'role': 'STANDBY', 'maximumLag': 16777216", LONG_TIMEOUT))
                                .matches("SUCCESS: PostgreSQL is a standby, \\d+ bytes behind"));

                assertThat(sql(primary, "'query': 'SELECT 1 + 1', 'expected': '2'", LONG_TIMEOUT))
                        .isEqualTo("SUCCESS: PostgreSQL is a primary; its query returned \"2\"");
                assertThat(sql(primary, "'query': 'SELECT 1 + 1', 'expected': '3'", LONG_TIMEOUT))
                        .endsWith("; its query returned \"2\", not \"3\"");
                assertThat(sql(primary, "'query': 'SELECT 1 WHERE false', 'expected': '1'", LONG_TIMEOUT))
                        .endsWith("; its query returned nothing, not \"1\"");
                assertThat(sql(primary, "'query': 'SELECT lo_create(0)'", LONG_TIMEOUT))
                        .startsWith("UNEXPECTED_RESPONSE")
                        .contains("read-only transaction");
                assertThat(sql(primary, "'query': 'SELECT pg_sleep(600)'", SHORT_TIMEOUT))
                        .startsWith("UNEXPECTED_RESPONSE");
                assertThat(sql(primary, "'user': 'nobody'", LONG_TIMEOUT))
                        .startsWith("UNEXPECTED_RESPONSE: SQL check failed: \"FATAL: role \"nobody\" does not exist");

                String sessions = "'query': 'SELECT count(*) FROM pg_stat_activity WHERE application_name = $$%s$$'"
                        .formatted("holdfast-health-check");
                await().atMost(Duration.ofSeconds(60))
                        .untilAsserted(() -> assertThat(sql(primary, sessions, LONG_TIMEOUT))
                                .as("one session is cached, and timed-out sessions are closed")
                                .endsWith("returned \"1\""));
                await().untilAsserted(() -> assertThat(TIMERS.getQueue())
                        .as("the idle timer of the cached session")
                        .hasSize(1));

                primary.stop();
                assertThat(sql(primary, "'role': 'ANY'", LONG_TIMEOUT)).isEqualTo("REFUSED: connection refused");
                primary.start();
                assertThat(sql(primary, sessions, LONG_TIMEOUT))
                        .as("a server restart does not fail a check")
                        .startsWith("SUCCESS");
            }
        }
    }

    @Test
    void logsInAsTheMonitorRoleWithItsCertificate(@TempDir Path directory) throws Exception {
        TestCertificate identity = TestCertificate.generate("holdfast_monitor", "ip:127.0.0.1");
        Path data = directory.resolve("pg");
        try (PostgresServer server = PostgresServer.create(data)) {
            String certificate = Files.writeString(data.resolve("server.crt"), identity.certificate())
                    .toString();
            Path key = Files.writeString(data.resolve("server.key"), identity.privateKey());
            Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
            Files.writeString(data.resolve("pg_hba.conf"), "host all postgres all trust\nhostssl all all all cert\n");
            server.configure("ssl = on\nssl_ca_file = 'server.crt'");
            server.start();
            try (Connection connection = DriverManager.getConnection(
                            server.database("postgres").url(), "postgres", "");
                    Statement statement = connection.createStatement()) {
                statement.execute("CREATE ROLE holdfast_monitor LOGIN");
            }
            String user = "'user': 'holdfast_monitor'";
            assertThat(sql(server, user, LONG_TIMEOUT)).contains("requires a valid client certificate");

            prober = newProber(new MonitorRoleSettings(certificate, key.toString(), certificate));

            // The failing query closes the session, whose idle timer another test would count.
            assertThat(sql(server, user + ", 'query': 'SELECT 1 / 0'", LONG_TIMEOUT))
                    .contains("division by zero");

            isConfined = true;
            for (String cluster : List.of("other", "orders")) {
                server.stop();
                server.configure("holdfast.cluster = '" + cluster + "'");
                server.start();
                assertThat(sql(server, user + ", 'query': 'SELECT 1 / 0'", LONG_TIMEOUT))
                        .contains(cluster.equals("orders") ? "division by zero" : "is not a node of cluster orders");
            }
        }
    }

    private static NettyProber newProber(MonitorRoleSettings monitorRole) {
        return new NettyProber(
                LOOPS,
                Schedulers.fromExecutorService(TIMERS),
                System::nanoTime,
                Clock.systemUTC(),
                Map::of,
                ClientBundles.NONE,
                monitorRole);
    }

    private String sql(PostgresServer server, String fields, Duration timeout) {
        String user = fields.contains("'user'") ? "" : "'user': 'postgres', ";
        String check = "{'type': 'POSTGRESQL', 'timeout': '%dms', 'postgresql': {%s%s}}"
                .formatted(timeout.toMillis(), user, fields);
        return probe(
                Endpoint.parse(server.address()),
                HoldfastJson.jsonMapper().readValue(check.replace('\'', '"'), HealthCheck.class));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "N | SUCCESS: PostgreSQL responded",
                "G | SUCCESS: PostgreSQL responded",
                "Efork failed: no memory\0 | UNEXPECTED_RESPONSE: PostgreSQL returned an error: \"fork failed: no memory\"",
                "E | UNEXPECTED_RESPONSE: PostgreSQL returned an error: \"\"",
                "HTTP/1.1 400 Bad\u0007 | UNEXPECTED_RESPONSE: not a PostgreSQL response: \"HTTP/1.1 400 Bad\"",
                "S | UNEXPECTED_RESPONSE: not a PostgreSQL response: \"S\"",
                "'' | UNEXPECTED_RESPONSE: connection accepted and then closed without a response"
            })
    void acceptsOnlyValidHandshakeByteAndQuotesOtherResponses(String response, String expected) throws IOException {
        try (ServerSocket server = serveRaw(socket -> {
            byte[] request = socket.getInputStream().readNBytes(8);
            assertThat(request).containsExactly(0, 0, 0, 8, 0x04, 0xd2, 0x16, 0x30);
            socket.getOutputStream().write(response.getBytes(ISO_8859_1));
        })) {
            assertThat(probe(at(server), CheckType.POSTGRESQL, LONG_TIMEOUT)).isEqualTo(expected);
        }
    }

    @Test
    void connectionResetIsUnexpectedResponse() throws IOException {
        try (ServerSocket server = serveRaw(socket -> {
            socket.getInputStream().read();
            socket.setSoLinger(true, 0);
        })) {
            assertThat(probe(at(server), CheckType.POSTGRESQL, LONG_TIMEOUT))
                    .startsWith("UNEXPECTED_RESPONSE: connection accepted and then");
        }
    }

    @Test
    void timesOutAndDisconnectsFromUnresponsiveServer() throws Exception {
        CountDownLatch disconnected = new CountDownLatch(1);
        try (ServerSocket server = serveRaw(socket -> {
            socket.getInputStream().readAllBytes();
            disconnected.countDown();
        })) {
            assertThat(probe(at(server), CheckType.POSTGRESQL, SHORT_TIMEOUT))
                    .isEqualTo("TIMEOUT: no response within 400 ms");
            assertThat(disconnected.await(LONG_TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                    .isTrue();
        }
    }

    private String probe(Endpoint address, CheckType type, Duration timeout) {
        HealthCheck check = HealthCheckBuilder.builder()
                .type(type)
                .path(Optional.of("/"))
                .expectedStatus(Optional.of("200"))
                .tlsVerify(Optional.of(true))
                .interval(Duration.ofSeconds(60))
                .timeout(timeout)
                .rise(2)
                .fall(3)
                .jitter(0.0)
                .build();
        return probe(address, check);
    }

    private String probe(Endpoint address, HealthCheck check) {
        ProbeResult result = prober.probe(new CheckTarget(
                        new NodeId("pg-1"), new ClusterId("orders"), address, check, NodeTls.DEFAULT, isConfined))
                .blockOptional()
                .orElseThrow();
        return result.outcome() + ": " + result.detail();
    }

    private static String log(Path data) throws IOException {
        return Files.readString(data.resolveSibling(data.getFileName() + ".log"));
    }

    private static Endpoint at(ServerSocket server) {
        return new Endpoint("127.0.0.1", server.getLocalPort());
    }

    private interface SocketHandler {
        void handle(Socket socket) throws IOException;
    }

    /** Starts a server that runs the handler on one connection and then closes it. */
    private static ServerSocket serveRaw(SocketHandler handler) throws IOException {
        ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(() -> {
            try (Socket socket = server.accept()) {
                handler.handle(socket);
            } catch (IOException closed) {
                // The test asserts on the prober's result, so this error can be ignored.
                return;
            }
        });
        return server;
    }
}
