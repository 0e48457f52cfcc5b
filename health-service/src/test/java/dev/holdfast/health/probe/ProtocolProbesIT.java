package dev.holdfast.health.probe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.health.ProbeResult;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.traffic.NodeTls;
import dev.holdfast.platform.tls.ClientBundles;
import dev.holdfast.testing.FreePort;
import dev.holdfast.testing.OptionalTools;
import io.grpc.Server;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import java.io.IOException;
import java.io.Writer;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import reactor.core.scheduler.Schedulers;
import reactor.netty.resources.LoopResources;

/**
 * Runs each check type against real servers on the loopback interface. Checks are written as in a cluster declaration.
 */
class ProtocolProbesIT {

    private static final LoopResources LOOPS = LoopResources.create("test-protocols", 1, true);

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final NettyProber prober = new NettyProber(
            LOOPS,
            Schedulers.parallel(),
            System::nanoTime,
            Clock.systemUTC(),
            Map::of,
            ClientBundles.NONE,
            MonitorRoleSettings.NONE);

    private final List<AutoCloseable> opened = new ArrayList<>();

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable resource : opened) {
            resource.close();
        }
    }

    @AfterAll
    static void disposeLoops() {
        LOOPS.dispose();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    {'expectedHeaders': {'X-Ready': 'yes'}}                     | SUCCESS: 200 from GET /health
                    {'expectedHeaders': {'x-ready': 'no'}}                      | UNEXPECTED_RESPONSE: 200 from GET /health, but x-ready is "yes"
                    {'expectedHeaders': {'X-Other': 'yes'}}                     | UNEXPECTED_RESPONSE: 200 from GET /health, but header X-Other is missing
                    {'expectedText': 'UP'}                                      | SUCCESS: 200 from GET /health
                    {'expectedText': 'DOWN'}                                    | UNEXPECTED_RESPONSE: 200 from GET /health, but the body does not contain the expected text: "{"status": "UP", "workers": [{"busy": 3}]}"
                    {'expectedPattern': 'busy.: [0-9]\\b'}                      | SUCCESS: 200 from GET /health
                    {'expectedPattern': '^busy'}                                | UNEXPECTED_RESPONSE: 200 from GET /health, but the body does not match the expected pattern: "{"status": "UP", "workers": [{"busy": 3}]}"
                    {'expectedJson': {'$.status': 'UP', '$.workers[0].busy': '3'}} | SUCCESS: 200 from GET /health
                    {'expectedJson': {'$.workers[0].busy': '4'}}                | UNEXPECTED_RESPONSE: 200 from GET /health, but $.workers[0].busy is "3"
                    {'expectedJson': {'$.none': '4'}}                           | UNEXPECTED_RESPONSE: 200 from GET /health, but the body has no field $.none
                    {'method': 'HEAD'}                                          | SUCCESS: 200 from HEAD /health
                    """)
    void evaluatesHttpExpectations(String http, String expected) throws IOException {
        int port = serve(
                HttpServer.create(),
                exchange -> respond(exchange, "{\"status\": \"UP\", \"workers\": [{\"busy\": 3}]}"));
        assertThat(probe(port, "'path': '/health', 'http': " + http)).isEqualTo(expected);
    }

    @Test
    void rejectsNonJsonBodyAndAvoidsCatastrophicBacktracking() throws IOException {
        int port = serve(HttpServer.create(), exchange -> respond(exchange, "a".repeat(60_000)));
        assertThat(probe(port, "'http': {'expectedJson': {'$.status': 'UP'}}"))
                .startsWith("UNEXPECTED_RESPONSE: 200 from GET /, but the body is not JSON: \"aaa");
        assertThat(probe(port, "'http': {'expectedPattern': '(a+)+b'}"))
                .startsWith("UNEXPECTED_RESPONSE: 200 from GET /, but the body does not match");
    }

    @Test
    void sendsHeadersAndAuthorization() throws IOException {
        int port = serve(HttpServer.create(), exchange -> {
            respond(
                    exchange,
                    exchange.getRequestHeaders().getFirst("Host") + " "
                            + exchange.getRequestHeaders().getFirst("Authorization"));
        });
        assertThat(
                        probe(
                                port,
                                "'authorization': 'Bearer me', 'http': {'headers': {'Host': 'shop.example.com'}, 'expectedText': 'shop.example.com Bearer me'}"))
                .isEqualTo("SUCCESS: 200 from GET /");
    }

    @Test
    void slowSuccessIsDegraded() throws IOException {
        int port = serve(HttpServer.create(), exchange -> respond(exchange, ""));
        // Every response takes more than a nanosecond. Real clusters cannot declare less than a millisecond.
        assertThat(probe(port, "'degradedAfter': 'PT0.000000001S'")).matches("DEGRADED: 200 from GET /, after \\d+ ms");
        assertThat(probe(port, "'degradedAfter': '20s'")).startsWith("SUCCESS");
    }

    @Test
    void evaluatesTcpSendAndExpect() throws IOException {
        int port = serveTcp("ready\r\n", "PING\r\n", "+PONG\r\n");
        assertThat(probe(port, "'type': 'TCP', 'tcp': {'expect': 'ready'}")).isEqualTo("SUCCESS: received \"ready\"");
        assertThat(probe(port, "'type': 'TCP', 'tcp': {'send': 'PING\\r\\n', 'expect': 'PONG'}"))
                .isEqualTo("SUCCESS: received \"ready +PONG\"");
        assertThat(probe(port, "'type': 'TCP', 'tcp': {'send': 'PING\\r\\n', 'expect': 'other'}, 'timeout': '400ms'"))
                .isEqualTo(
                        "UNEXPECTED_RESPONSE: received \"ready +PONG\", but not the expected response within 400 ms");
    }

    @Test
    void expiringCertificateDegradesOrFailsCheck(@TempDir Path directory) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(TestKeys.selfSigned(directory).getKeyManagers(), null, null);
        HttpsServer server = HttpsServer.create();
        server.setHttpsConfigurator(new HttpsConfigurator(context));
        int port = serve(server, exchange -> respond(exchange, ""));
        for (String type : List.of("HTTPS", "TLS")) {
            String check = "'type': '" + type + "', 'tlsVerify': false, 'certificate': ";
            assertThat(probe(port, check + "{'degradedBefore': '80d', 'failedBefore': '1d'}"))
                    .startsWith("SUCCESS");
            assertThat(probe(port, check + "{'degradedBefore': '100d', 'failedBefore': '1d'}"))
                    .startsWith("DEGRADED")
                    .contains("the certificate expires on 20");
            assertThat(probe(port, check + "{'failedBefore': '100d'}"))
                    .startsWith("UNEXPECTED_RESPONSE")
                    .contains("the certificate expires on 20");
        }
        assertThat(probe(port, "'type': 'TLS'")).startsWith("UNEXPECTED_RESPONSE: TLS failed");
    }

    @Test
    void checksGrpcServiceHealth(@TempDir Path directory) throws Exception {
        HealthStatusManager health = new HealthStatusManager();
        health.setStatus("", ServingStatus.SERVING);
        health.setStatus("shop.Orders", ServingStatus.NOT_SERVING);
        int plain = start(NettyServerBuilder.forAddress(new InetSocketAddress(LOOPBACK, 0))
                .addService(health.getHealthService())
                .build());
        int secure = start(NettyServerBuilder.forAddress(new InetSocketAddress(LOOPBACK, 0))
                .sslContext(GrpcSslContexts.configure(SslContextBuilder.forServer(TestKeys.selfSigned(directory)))
                        .build())
                .addService(health.getHealthService())
                .build());

        assertThat(probe(plain, "'type': 'GRPC'")).isEqualTo("SUCCESS: gRPC health is SERVING");
        assertThat(probe(plain, "'type': 'GRPC', 'grpc': {'service': 'shop.Orders'}"))
                .isEqualTo("UNEXPECTED_RESPONSE: gRPC health is NOT_SERVING");
        assertThat(probe(plain, "'type': 'GRPC', 'grpc': {'service': '" + "x".repeat(200) + "'}"))
                .startsWith("UNEXPECTED_RESPONSE: gRPC health check failed with status 5");
        assertThat(probe(secure, "'type': 'GRPC', 'tlsVerify': false, 'grpc': {'tls': true}"))
                .isEqualTo("SUCCESS: gRPC health is SERVING");
        assertThat(
                        probe(
                                secure,
                                "'type': 'GRPC', 'tlsVerify': false, 'grpc': {'tls': true}, 'certificate': {'failedBefore': '100d'}"))
                .startsWith("UNEXPECTED_RESPONSE: gRPC health is SERVING; the certificate expires on");
        assertThat(probe(secure, "'type': 'GRPC', 'grpc': {'tls': true}"))
                .startsWith("UNEXPECTED_RESPONSE: TLS failed");

        int http = serve(HttpServer.create(), exchange -> respond(exchange, ""));
        assertThat(probe(http, "'type': 'GRPC'")).startsWith("UNEXPECTED_RESPONSE");
    }

    @Test
    void checksRedisPingAndRole() throws IOException {
        Path program = OptionalTools.require(
                OptionalTools.onPath("redis-server").findFirst(), "Redis; run apt-get install redis-server");
        int port = FreePort.find();
        Process redis = new ProcessBuilder(program.toString(), "-")
                .redirectErrorStream(true)
                .start();
        opened.add(redis::destroyForcibly);
        try (Writer configuration = redis.outputWriter()) {
            configuration.write("bind 127.0.0.1\nport " + port + "\nsave ''\nrequirepass secret\n");
        }
        assertThat(redis.inputReader().lines().anyMatch(line -> line.contains("Ready to accept connections")))
                .as("Redis has started")
                .isTrue();

        assertThat(probe(port, "'type': 'REDIS', 'authorization': 'secret'")).isEqualTo("SUCCESS: Redis returned PONG");
        assertThat(probe(port, "'type': 'REDIS', 'authorization': 'secret', 'redis': {'role': 'MASTER'}"))
                .isEqualTo("SUCCESS: Redis returned PONG and is a master");
        assertThat(probe(port, "'type': 'REDIS', 'authorization': 'secret', 'redis': {'role': 'REPLICA'}"))
                .isEqualTo("UNEXPECTED_RESPONSE: Redis returned PONG and is a master, not a replica");
        assertThat(probe(port, "'type': 'REDIS', 'authorization': 'wrong'"))
                .startsWith("UNEXPECTED_RESPONSE: Redis rejected the password: \"-WRONGPASS");
        assertThat(probe(port, "'type': 'REDIS'")).startsWith("UNEXPECTED_RESPONSE: PING returned \"-NOAUTH");
    }

    @Test
    void queriesDnsServer() throws IOException {
        int port = serveDns("shop.example.com.", "10.0.0.7");
        assertThat(probe(port, "'type': 'DNS', 'dns': {'name': 'shop.example.com'}"))
                .isEqualTo("SUCCESS: A shop.example.com is \"10.0.0.7\"");
        assertThat(probe(port, "'type': 'DNS', 'dns': {'name': 'shop.example.com', 'recordType': 'MX'}"))
                .isEqualTo("UNEXPECTED_RESPONSE: received no record for MX shop.example.com");
        assertThat(probe(port, "'type': 'DNS', 'dns': {'name': 'other.example.com'}"))
                .isEqualTo("UNEXPECTED_RESPONSE: received NXDOMAIN for A other.example.com");
        assertThat(probe(FreePort.find(), "'type': 'DNS', 'dns': {'name': 'shop.example.com'}"))
                .startsWith("REFUSED");
    }

    /** Returns the outcome and the evidence. The default timeout is long, because the machine may be busy. */
    private String probe(int port, String fields) {
        String defaultTimeout = fields.contains("'timeout'") ? "" : ", 'timeout': '20s'";
        HealthCheck check = HoldfastJson.jsonMapper()
                .readValue(
                        ("{" + fields + defaultTimeout + "}").replace('\'', '"').replace("\\b", "\\\\b"),
                        HealthCheck.class);
        CheckTarget target = new CheckTarget(
                new NodeId("shop-1"), new ClusterId("shop"), new Endpoint("127.0.0.1", port), check, NodeTls.DEFAULT);
        ProbeResult result = prober.probe(target).blockOptional().orElseThrow();
        return result.outcome() + ": " + result.detail();
    }

    private interface Handler {
        void respond(HttpExchange exchange) throws IOException;
    }

    private int serve(HttpServer server, Handler handler) throws IOException {
        server.bind(new InetSocketAddress(LOOPBACK, 0), 50);
        server.createContext("/", handler::respond);
        server.start();
        opened.add(() -> server.stop(0));
        return server.getAddress().getPort();
    }

    private static void respond(HttpExchange exchange, String body) throws IOException {
        exchange.getResponseHeaders().add("X-Ready", "yes");
        byte[] bytes = body.getBytes(UTF_8);
        boolean empty = bytes.length == 0 || exchange.getRequestMethod().equals("HEAD");
        exchange.sendResponseHeaders(200, empty ? -1 : bytes.length);
        if (!empty) {
            exchange.getResponseBody().write(bytes);
        }
        exchange.close();
    }

    private int start(Server server) throws IOException {
        server.start();
        opened.add(server::shutdownNow);
        return server.getPort();
    }

    /** Starts a server that sends a greeting and responds to one request. */
    private int serveTcp(String greeting, String question, String response) throws IOException {
        ServerSocket server = new ServerSocket(0, 50, LOOPBACK);
        opened.add(server);
        Thread.ofVirtual().start(() -> {
            while (!server.isClosed()) {
                try {
                    Socket socket = server.accept();
                    opened.add(socket);
                    socket.getOutputStream().write(greeting.getBytes(UTF_8));
                    Thread.ofVirtual().start(() -> {
                        try {
                            byte[] request = socket.getInputStream().readNBytes(question.length());
                            if (Arrays.equals(request, question.getBytes(UTF_8))) {
                                socket.getOutputStream().write(response.getBytes(UTF_8));
                            }
                        } catch (IOException _) {
                            // The check has already disconnected.
                        }
                    });
                } catch (IOException _) {
                    return;
                }
            }
        });
        return server.getLocalPort();
    }

    /** Starts a DNS server that has one name. */
    private int serveDns(String name, String address) throws IOException {
        DatagramSocket server = new DatagramSocket(new InetSocketAddress(LOOPBACK, 0));
        opened.add(server);
        Thread.ofVirtual().start(() -> {
            byte[] buffer = new byte[512];
            while (!server.isClosed()) {
                try {
                    DatagramPacket request = new DatagramPacket(buffer, buffer.length);
                    server.receive(request);
                    byte[] response = respond(Arrays.copyOf(buffer, request.getLength()), name, address);
                    server.send(new DatagramPacket(response, response.length, request.getSocketAddress()));
                } catch (IOException _) {
                    return;
                }
            }
        });
        return server.getLocalPort();
    }

    private static byte[] respond(byte[] query, String name, String address) throws IOException {
        Message request = new Message(query);
        Message response = new Message(request.getHeader().getID());
        response.getHeader().setFlag(Flags.QR);
        Record question = request.getQuestion();
        response.addRecord(question, Section.QUESTION);
        if (!question.getName().toString().equals(name)) {
            response.getHeader().setRcode(Rcode.NXDOMAIN);
        } else if (question.getType() == org.xbill.DNS.Type.A) {
            response.addRecord(
                    new org.xbill.DNS.ARecord(
                            question.getName(), org.xbill.DNS.DClass.IN, 60, InetAddress.getByName(address)),
                    Section.ANSWER);
        }
        return response.toWire();
    }
}
