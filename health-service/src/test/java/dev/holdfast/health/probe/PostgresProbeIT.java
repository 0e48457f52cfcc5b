package dev.holdfast.health.probe;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.health.ProbeResult;
import dev.holdfast.model.topology.CheckType;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.Endpoint;
import dev.holdfast.model.topology.HealthCheck;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.platform.store.postgres.PostgresForTests;
import dev.holdfast.platform.store.postgres.PostgresServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.scheduler.Schedulers;
import reactor.netty.resources.LoopResources;

/** Checks of a real PostgreSQL, and of servers that are none. */
class PostgresProbeIT {

    private static final LoopResources LOOPS = LoopResources.create("test-probes", 1, true);

    /** For servers that never answer. */
    private static final Duration SHORT = Duration.ofMillis(400);

    /** For servers that do, on a machine that is busy. */
    private static final Duration LONG = Duration.ofSeconds(20);

    private static final ScheduledThreadPoolExecutor TIMERS = new ScheduledThreadPoolExecutor(1);

    static {
        TIMERS.setRemoveOnCancelPolicy(true);
    }

    private final NettyProber prober = new NettyProber(
            LOOPS, Schedulers.fromExecutorService(TIMERS), System::nanoTime, Clock.systemUTC(), Map::of);

    @AfterAll
    static void disposeLoops() {
        TIMERS.shutdownNow();
        LOOPS.dispose();
    }

    @Test
    void aServerIsHealthyAsLongAsItsPostmasterTakesConnections(@TempDir Path folder) throws Exception {
        Path data = folder.resolve("pg");
        try (PostgresServer server = PostgresServer.create(data)) {
            server.configure("max_connections = 1\nsuperuser_reserved_connections = 0\nreserved_connections = 0");
            server.start();
            Endpoint address = Endpoint.parse(server.address());
            String log = log(data);

            for (int i = 0; i < 3; i++) {
                assertThat(probe(address, CheckType.POSTGRESQL, LONG)).isEqualTo("SUCCESS: PostgreSQL answered");
            }
            assertThat(log(data)).as("checks leave no trace").isEqualTo(log);
            PostgresForTests.Database database = server.database("postgres");
            try (Connection last =
                    DriverManager.getConnection(database.url(), database.username(), database.password())) {
                assertThat(last.isValid(10)).isTrue();
                assertThat(probe(address, CheckType.POSTGRESQL, LONG))
                        .as("with its one connection taken")
                        .startsWith("SUCCESS");

                server.signalPostmaster("STOP");
                assertThat(probe(address, CheckType.POSTGRESQL, SHORT)).isEqualTo("TIMEOUT: no answer within 400 ms");
                assertThat(probe(address, CheckType.TCP, LONG))
                        .as("what this check is for")
                        .startsWith("SUCCESS");
                server.signalPostmaster("CONT");
                assertThat(probe(address, CheckType.POSTGRESQL, LONG)).startsWith("SUCCESS");
            }
            server.kill();
            assertThat(probe(address, CheckType.POSTGRESQL, LONG)).isEqualTo("REFUSED: connection refused");
        }
    }

    @Test
    void aServerIsAskedInSqlForWhatIsDeclared(@TempDir Path folder) throws Exception {
        try (PostgresServer primary = PostgresServer.create(folder.resolve("pg"))) {
            primary.start();
            primary.stop();
            try (PostgresServer standby = primary.cloneAsStandby(folder.resolve("copy"))) {
                primary.start();
                standby.start();

                assertThat(sql(primary, "'role': 'PRIMARY'", LONG)).isEqualTo("SUCCESS: PostgreSQL is a primary");
                assertThat(sql(primary, "'role': 'STANDBY'", LONG))
                        .isEqualTo("UNEXPECTED_ANSWER: PostgreSQL is a primary, not a standby");
                await().atMost(Duration.ofSeconds(60))
                        .untilAsserted(() -> assertThat(sql(standby, "'role': 'STANDBY', 'maximumLag': 16777216", LONG))
                                .matches("SUCCESS: PostgreSQL is a standby, \\d+ bytes behind"));

                assertThat(sql(primary, "'query': 'SELECT 1 + 1', 'expected': '2'", LONG))
                        .isEqualTo("SUCCESS: PostgreSQL is a primary; its query returned \"2\"");
                assertThat(sql(primary, "'query': 'SELECT 1 + 1', 'expected': '3'", LONG))
                        .endsWith("; its query returned \"2\", not \"3\"");
                assertThat(sql(primary, "'query': 'SELECT 1 WHERE false', 'expected': '1'", LONG))
                        .endsWith("; its query returned nothing, not \"1\"");
                assertThat(sql(primary, "'query': 'SELECT lo_create(0)'", LONG))
                        .startsWith("UNEXPECTED_ANSWER")
                        .contains("read-only transaction");
                assertThat(sql(primary, "'query': 'SELECT pg_sleep(600)'", SHORT))
                        .startsWith("UNEXPECTED_ANSWER");
                assertThat(sql(primary, "'user': 'nobody'", LONG))
                        .startsWith("UNEXPECTED_ANSWER: PostgreSQL answered: \"FATAL: role \"nobody\" does not exist");

                String sessions = "'query': 'SELECT count(*) FROM pg_stat_activity WHERE application_name = $$%s$$'"
                        .formatted("holdfast-health-check");
                await().atMost(Duration.ofSeconds(60))
                        .untilAsserted(() -> assertThat(sql(primary, sessions, LONG))
                                .as("one session is kept, and none that was given up")
                                .endsWith("returned \"1\""));
                await().untilAsserted(() -> assertThat(TIMERS.getQueue())
                        .as("what closes that session when no check comes any more")
                        .hasSize(1));

                primary.stop();
                assertThat(sql(primary, "'role': 'ANY'", LONG)).isEqualTo("REFUSED: connection refused");
                primary.start();
                assertThat(sql(primary, sessions, LONG))
                        .as("a restart costs no check")
                        .startsWith("SUCCESS");
            }
        }
    }

    private String sql(PostgresServer server, String members, Duration timeout) {
        String user = members.contains("'user'") ? "" : "'user': 'postgres', ";
        String check = "{'type': 'POSTGRESQL', 'timeout': '%dms', 'postgresql': {%s%s}}"
                .formatted(timeout.toMillis(), user, members);
        return probe(
                Endpoint.parse(server.address()),
                HoldfastJson.jsonMapper().readValue(check.replace('\'', '"'), HealthCheck.class));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "N | SUCCESS: PostgreSQL answered",
                "G | SUCCESS: PostgreSQL answered",
                "Efork failed: no memory\0 | UNEXPECTED_ANSWER: PostgreSQL answered with an error: \"fork failed: no memory\"",
                "E | UNEXPECTED_ANSWER: PostgreSQL answered with an error: \"\"",
                "HTTP/1.1 400 Bad\u0007 | UNEXPECTED_ANSWER: answered, but not as PostgreSQL does: \"HTTP/1.1 400 Bad\"",
                "S | UNEXPECTED_ANSWER: answered, but not as PostgreSQL does: \"S\"",
                "'' | UNEXPECTED_ANSWER: accepted, and then closed the connection without an answer"
            })
    void whatComesIsToldAndOnlyTheRightByteIsASuccess(String answer, String told) throws IOException {
        try (ServerSocket server = speak(socket -> {
            byte[] asked = socket.getInputStream().readNBytes(8);
            assertThat(asked).containsExactly(0, 0, 0, 8, 0x04, 0xd2, 0x16, 0x30);
            socket.getOutputStream().write(answer.getBytes(ISO_8859_1));
        })) {
            assertThat(probe(at(server), CheckType.POSTGRESQL, LONG)).isEqualTo(told);
        }
    }

    @Test
    void aServerThatResetsTheConnectionProvesThatThePathWorks() throws IOException {
        try (ServerSocket server = speak(socket -> {
            socket.getInputStream().read();
            socket.setSoLinger(true, 0);
        })) {
            assertThat(probe(at(server), CheckType.POSTGRESQL, LONG))
                    .startsWith("UNEXPECTED_ANSWER: accepted, and then");
        }
    }

    @Test
    void aServerThatSaysNothingTimesOutAndIsHungUpOn() throws Exception {
        CountDownLatch hungUp = new CountDownLatch(1);
        try (ServerSocket server = speak(socket -> {
            socket.getInputStream().readAllBytes();
            hungUp.countDown();
        })) {
            assertThat(probe(at(server), CheckType.POSTGRESQL, SHORT)).isEqualTo("TIMEOUT: no answer within 400 ms");
            assertThat(hungUp.await(LONG.toSeconds(), TimeUnit.SECONDS)).isTrue();
        }
    }

    private String probe(Endpoint address, CheckType type, Duration timeout) {
        HealthCheck check = new HealthCheck(
                type, "/", "200", Optional.empty(), true, Duration.ofSeconds(60), Optional.empty(), timeout, 2, 3, 0.0);
        return probe(address, check);
    }

    private String probe(Endpoint address, HealthCheck check) {
        ProbeResult result = prober.probe(new CheckTarget(new NodeId("pg-1"), new ClusterId("orders"), address, check))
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

    private interface Talk {
        void with(Socket socket) throws IOException;
    }

    /** A server that says what it is told to on one connection and then closes it. */
    private static ServerSocket speak(Talk talk) throws IOException {
        ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(() -> {
            try (Socket socket = server.accept()) {
                talk.with(socket);
            } catch (IOException closed) {
                // Whatever the prober made of the connection is its own account, which the test compares.
                return;
            }
        });
        return server;
    }
}
