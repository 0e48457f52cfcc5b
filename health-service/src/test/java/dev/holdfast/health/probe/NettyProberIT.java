package dev.holdfast.health.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.holdfast.api.VisibleText;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.check.CheckType;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.check.HealthCheckBuilder;
import dev.holdfast.model.health.ProbeOutcome;
import dev.holdfast.model.health.ProbeResult;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.traffic.NodeTls;
import dev.holdfast.platform.tls.ClientBundles;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.GZIPOutputStream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.scheduler.Schedulers;
import reactor.netty.resources.LoopResources;

/** Checks real servers on the loopback interface. */
class NettyProberIT {

    private static final LoopResources LOOPS = LoopResources.create("test-probes", 1, true);

    /** Timeout for servers that never respond. */
    private static final Duration SHORT_TIMEOUT = Duration.ofMillis(400);

    /** Timeout for servers that respond, allowing for a busy machine. */
    private static final Duration LONG_TIMEOUT = Duration.ofSeconds(20);

    private final NettyProber prober = new NettyProber(
            LOOPS,
            Schedulers.parallel(),
            System::nanoTime,
            Clock.systemUTC(),
            Map::of,
            ClientBundles.NONE,
            MonitorRoleSettings.NONE);

    @TempDir
    private Path directory;

    private final List<AutoCloseable> opened = new ArrayList<>();
    private final CountDownLatch done = new CountDownLatch(1);

    @AfterEach
    void close() throws Exception {
        done.countDown();
        for (AutoCloseable resource : opened) {
            resource.close();
        }
    }

    @AfterAll
    static void disposeLoops() {
        LOOPS.dispose();
    }

    @Test
    void expectedStatusIsSuccess() throws IOException {
        ProbeResult result = probe(serve(respondWith(204, "")), http("/health", "200-299"));
        assertThat(result.outcome()).isEqualTo(ProbeOutcome.SUCCESS);
        assertThat(result.detail()).isEqualTo("204 from GET /health");
        assertThat(result.latency()).isPositive();
    }

    @Test
    void otherStatusIsUnexpectedResponse() throws IOException {
        ProbeResult result = probe(serve(respondWith(503, "no")), http("/", "200"));
        assertThat(result.outcome()).isEqualTo(ProbeOutcome.UNEXPECTED_RESPONSE);
        assertThat(result.detail()).isEqualTo("503 from GET /, but expectedStatus is 200");
        assertThat(probe(serve(respondWith(503, "yes")), http("/", "503")).outcome())
                .isEqualTo(ProbeOutcome.SUCCESS);
    }

    @Test
    void acceptsStatusListsAndRanges() throws IOException {
        int port = serve(respondWith(302, ""));
        for (String expected : List.of("302", "200,301-302", "200-204, 302", "302-303,200")) {
            assertThat(probe(port, http("/", expected)).outcome()).as(expected).isEqualTo(ProbeOutcome.SUCCESS);
        }
        assertThat(probe(port, http("/", "200-301,303")).outcome()).isEqualTo(ProbeOutcome.UNEXPECTED_RESPONSE);
    }

    @Test
    void doesNotFollowRedirect() throws IOException {
        AtomicInteger requests = new AtomicInteger();
        int port = serve(exchange -> {
            requests.incrementAndGet();
            exchange.getResponseHeaders().add("Location", "/elsewhere");
            respondWith(302, "").handle(exchange);
        });
        assertThat(probe(port, http("/", "200")).outcome()).isEqualTo(ProbeOutcome.UNEXPECTED_RESPONSE);
        assertThat(requests).hasValue(1);
    }

    @Test
    void closedPortIsRefused() throws IOException {
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        assertThat(probe(port, http("/", "200")).outcome()).isEqualTo(ProbeOutcome.REFUSED);
        assertThat(probe(port, check(CheckType.TCP, "/", "200", true)).outcome())
                .isEqualTo(ProbeOutcome.REFUSED);
    }

    @Test
    void timesOutWhenServerAcceptsButDoesNotRespond() throws IOException {
        ServerSocket silent = open(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()));
        long before = System.nanoTime();
        ProbeResult result = probe(silent.getLocalPort(), check(CheckType.HTTP, "/", "200", true, SHORT_TIMEOUT));
        assertThat(result.outcome()).isEqualTo(ProbeOutcome.TIMEOUT);
        assertThat(result.detail()).isEqualTo("no response within 400 ms");
        assertThat(Duration.ofNanos(System.nanoTime() - before)).isLessThan(Duration.ofSeconds(10));
        assertThat(probe(silent.getLocalPort(), check(CheckType.TCP, "/", "200", true))
                        .outcome())
                .isEqualTo(ProbeOutcome.SUCCESS);
    }

    @Test
    void reportsTheStatusOfAStalledBody() throws IOException {
        int port = serve(exchange -> {
            exchange.sendResponseHeaders(200, 100);
            exchange.getResponseBody().write(1);
            exchange.getResponseBody().flush();
            await(done);
        });
        ProbeResult result = probe(port, check(CheckType.HTTP, "/", "200", true, SHORT_TIMEOUT));
        assertThat(result.outcome()).isEqualTo(ProbeOutcome.UNEXPECTED_RESPONSE);
        assertThat(result.detail()).contains("200", "body");
    }

    @Test
    void matchesTheTextOfACompressedBody() throws IOException {
        int port = serve(exchange -> {
            exchange.getResponseHeaders().set("Content-Encoding", "gzip");
            exchange.sendResponseHeaders(200, 0);
            try (OutputStream body = new GZIPOutputStream(exchange.getResponseBody())) {
                body.write("status: UP".getBytes(StandardCharsets.UTF_8));
            }
        });
        HealthCheck check = HoldfastJson.yamlMapper()
                .readValue("{timeout: 20s, interval: 30s, http: {expectedText: UP}}", HealthCheck.class);

        assertThat(probe(port, check).outcome()).isEqualTo(ProbeOutcome.SUCCESS);
    }

    @Test
    void readsEndlessBodyOnlyUpToLimit() throws IOException {
        int port = serve(exchange -> {
            exchange.sendResponseHeaders(200, 0);
            try (OutputStream body = exchange.getResponseBody()) {
                while (done.getCount() > 0) {
                    body.write(new byte[8192]);
                }
            } catch (IOException closed) {
                done.countDown();
            }
        });
        assertThat(probe(port, http("/", "200")).outcome()).isEqualTo(ProbeOutcome.SUCCESS);
        await(done);
    }

    /** A TCP proxy without a backend behaves like this. */
    @Test
    void closeAfterAcceptIsUnexpectedResponse() throws IOException {
        int port = serveRaw(socket -> {});
        for (CheckType type : List.of(CheckType.HTTP, CheckType.HTTPS)) {
            ProbeResult result = probe(port, check(type, "/", "200", false));
            assertThat(result.outcome()).as(result.detail()).isEqualTo(ProbeOutcome.UNEXPECTED_RESPONSE);
        }
    }

    @Test
    void resetAfterAcceptIsUnexpectedResponse() throws IOException {
        int port = serveRaw(socket -> {
            socket.getInputStream().read();
            socket.setSoLinger(true, 0);
        });
        for (CheckType type : List.of(CheckType.HTTP, CheckType.HTTPS)) {
            ProbeResult result = probe(port, check(type, "/", "200", false));
            assertThat(result.outcome()).as(result.detail()).isEqualTo(ProbeOutcome.UNEXPECTED_RESPONSE);
        }
    }

    @Test
    void truncatedBodyIsUnexpectedResponse() throws IOException {
        int port = serveRaw(socket -> {
            socket.getInputStream().read();
            socket.getOutputStream()
                    .write("HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nhalf".getBytes(StandardCharsets.US_ASCII));
        });
        ProbeResult result = probe(port, http("/", "200"));
        assertThat(result.outcome()).as(result.detail()).isEqualTo(ProbeOutcome.UNEXPECTED_RESPONSE);
    }

    /** The operating system itself rejects a connection to 255.255.255.255, so no node has responded. */
    @Test
    void localConnectFailureIsUnreachable() {
        for (CheckType type : List.of(CheckType.HTTP, CheckType.TCP)) {
            CheckTarget target = new CheckTarget(
                    new NodeId("shop-1"),
                    new ClusterId("shop"),
                    new Endpoint("255.255.255.255", 80),
                    check(type, "/", "200", true),
                    NodeTls.DEFAULT);
            ProbeResult result = prober.probe(target).blockOptional().orElseThrow();
            assertThat(result.outcome()).as(result.detail()).isEqualTo(ProbeOutcome.UNREACHABLE);
        }
    }

    @Test
    void nonHttpDataIsUnexpectedResponse() throws IOException {
        int port = serveRaw(socket -> {
            socket.getInputStream().read();
            socket.getOutputStream().write("SSH-2.0-OpenSSH_9.2\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            socket.getOutputStream().flush();
            await(done);
        });
        ProbeResult result = probe(port, http("/", "200"));
        assertThat(result.outcome()).as(result.detail()).isEqualTo(ProbeOutcome.UNEXPECTED_RESPONSE);
    }

    @Test
    void sanitizesQuotedResponse() throws IOException {
        int port = serveRaw(socket -> {
            readRequest(socket);
            write(socket, "HTTP/1.1 20\0 OK\r\n\r\n");
        });
        ProbeResult result = probe(port, http("/", "200"));
        assertThat(result.outcome()).as(result.detail()).isEqualTo(ProbeOutcome.UNEXPECTED_RESPONSE);
        assertThat(result.detail()).contains("20").matches(VisibleText::isVisible);
    }

    @Test
    void unresolvableHostIsUnreachable() {
        CheckTarget target = new CheckTarget(
                new NodeId("shop-1"),
                new ClusterId("shop"),
                new Endpoint("no-such-host.invalid", 80),
                http("/", "200"),
                NodeTls.DEFAULT);
        assertThat(prober.probe(target).blockOptional().orElseThrow().outcome()).isEqualTo(ProbeOutcome.UNREACHABLE);
    }

    @Test
    void acceptsSelfSignedCertificateOnlyWithoutVerification() throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(TestKeys.selfSigned(directory).getKeyManagers(), null, null);
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 50);
        server.setHttpsConfigurator(new HttpsConfigurator(context));
        int port = start(server, respondWith(200, "ok"));

        ProbeResult verified = probe(port, check(CheckType.HTTPS, "/", "200", true));
        assertThat(verified.outcome()).isEqualTo(ProbeOutcome.UNEXPECTED_RESPONSE);
        assertThat(verified.detail()).startsWith("TLS failed");
        ProbeResult unverified = probe(port, check(CheckType.HTTPS, "/", "200", false));
        assertThat(unverified.outcome()).as(unverified.detail()).isEqualTo(ProbeOutcome.SUCCESS);
    }

    @Test
    @Tag("system")
    void plainHttpOnTlsCheckIsUnexpectedResponse() throws IOException {
        int port = serve(respondWith(200, "ok"));
        assertThat(probe(port, check(CheckType.HTTPS, "/", "200", false)).outcome())
                .isEqualTo(ProbeOutcome.UNEXPECTED_RESPONSE);
    }

    @Test
    void reusesKeepAliveConnection() throws IOException {
        AtomicInteger connections = new AtomicInteger();
        int port = serveRaw(socket -> {
            connections.incrementAndGet();
            while (readRequest(socket)) {
                write(socket, "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok");
            }
        });
        for (int i = 0; i < 3; i++) {
            assertThat(probe(port, http("/", "200")).outcome()).isEqualTo(ProbeOutcome.SUCCESS);
        }
        assertThat(connections).as("for the same check").hasValue(1);
        assertThat(probe(port, http("/other", "200")).outcome()).isEqualTo(ProbeOutcome.SUCCESS);
        assertThat(connections).as("for another check").hasValue(2);
        assertThat(prober.probeOnNewConnection(target(port, http("/other", "200")))
                        .blockOptional()
                        .orElseThrow()
                        .outcome())
                .isEqualTo(ProbeOutcome.SUCCESS);
        assertThat(connections).as("for a check that requires a new connection").hasValue(3);
    }

    /** Covers each way in which servers close an idle connection. */
    @ParameterizedTest
    @ValueSource(strings = {"", "HTTP/1.1 408 Request Timeout\r\nContent-Length: 0\r\n\r\n"})
    void retriesOnNewConnectionWhenNodeClosesIdleOne(String closingResponse) throws IOException {
        AtomicInteger connections = new AtomicInteger();
        int port = serveRaw(socket -> {
            connections.incrementAndGet();
            readRequest(socket);
            write(socket, "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n");
            readRequest(socket);
            write(socket, closingResponse);
        });
        for (int i = 0; i < 3; i++) {
            ProbeResult result = probe(port, http("/", "200"));
            assertThat(result.outcome()).as(result.detail()).isEqualTo(ProbeOutcome.SUCCESS);
        }
        assertThat(connections).hasValue(3);
    }

    @Test
    void nodeStoppedSinceLastCheckIsRefused() throws IOException {
        ServerSocket server = open(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()));
        Thread.ofVirtual().start(() -> {
            try (Socket socket = server.accept()) {
                readRequest(socket);
                write(socket, "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n");
                readRequest(socket);
                server.close();
            } catch (IOException closed) {
                done.countDown();
            }
        });
        assertThat(probe(server.getLocalPort(), http("/", "200")).outcome()).isEqualTo(ProbeOutcome.SUCCESS);
        assertThat(probe(server.getLocalPort(), http("/", "200")).outcome()).isEqualTo(ProbeOutcome.REFUSED);
    }

    @Test
    void honorsConnectionCloseHeader() throws IOException {
        AtomicInteger closed = new AtomicInteger();
        int port = serveRaw(socket -> {
            readRequest(socket);
            write(socket, "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: 0\r\n\r\n");
            if (!readRequest(socket)) {
                closed.incrementAndGet();
                done.countDown();
            }
        });
        assertThat(probe(port, http("/", "200")).outcome()).isEqualTo(ProbeOutcome.SUCCESS);
        await(done);
        assertThat(closed).hasValue(1);
    }

    /** Reads a complete request. Returns false if the connection was closed instead. */
    private static boolean readRequest(Socket socket) throws IOException {
        int line = 0;
        for (int next = socket.getInputStream().read();
                next >= 0;
                next = socket.getInputStream().read()) {
            if (next == '\n') {
                if (line == 0) {
                    return true;
                }
                line = 0;
            } else if (next != '\r') {
                line++;
            }
        }
        return false;
    }

    private static void write(Socket socket, String data) throws IOException {
        socket.getOutputStream().write(data.getBytes(StandardCharsets.US_ASCII));
    }

    private ProbeResult probe(int port, HealthCheck check) {
        return prober.probe(target(port, check)).blockOptional().orElseThrow();
    }

    private static CheckTarget target(int port, HealthCheck check) {
        return new CheckTarget(
                new NodeId("shop-1"), new ClusterId("shop"), new Endpoint("127.0.0.1", port), check, NodeTls.DEFAULT);
    }

    private static HealthCheck http(String path, String expected) {
        return check(CheckType.HTTP, path, expected, true);
    }

    private static HealthCheck check(CheckType type, String path, String expected, boolean verify) {
        return check(type, path, expected, verify, LONG_TIMEOUT);
    }

    private static HealthCheck check(CheckType type, String path, String expected, boolean verify, Duration timeout) {
        return HealthCheckBuilder.builder()
                .type(type)
                .path(Optional.of(path))
                .expectedStatus(Optional.of(expected))
                .tlsVerify(Optional.of(verify))
                .interval(Duration.ofSeconds(60))
                .timeout(timeout)
                .rise(2)
                .fall(3)
                .jitter(0.0)
                .build();
    }

    private int serve(HttpHandler handler) throws IOException {
        return start(HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 50), handler);
    }

    private int start(HttpServer server, HttpHandler handler) {
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        server.setExecutor(threads);
        server.createContext("/", handler);
        server.start();
        opened.add(threads::shutdownNow);
        opened.add(() -> server.stop(0));
        return server.getAddress().getPort();
    }

    private static HttpHandler respondWith(int status, String body) {
        return exchange -> {
            byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
            try (OutputStream out = exchange.getResponseBody()) {
                out.write(bytes);
            }
        };
    }

    private interface SocketHandler {
        void handle(Socket socket) throws IOException;
    }

    /** Starts a server that runs the handler on every connection and then closes it. */
    private int serveRaw(SocketHandler handler) throws IOException {
        ServerSocket server = open(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()));
        Thread.ofVirtual().start(() -> {
            while (!server.isClosed()) {
                try {
                    Socket socket = server.accept();
                    Thread.ofVirtual().start(() -> {
                        try (socket) {
                            handler.handle(socket);
                        } catch (IOException closed) {
                            done.countDown();
                        }
                    });
                } catch (IOException closed) {
                    return;
                }
            }
        });
        return server.getLocalPort();
    }

    private <T extends AutoCloseable> T open(T resource) {
        opened.add(resource);
        return resource;
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
