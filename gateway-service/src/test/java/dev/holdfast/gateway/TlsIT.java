package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.gateway.http.tls.PlainHttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

class TlsIT {

    private static final RawNode node = new RawNode();

    @SuppressWarnings("NullAway.Init") // Filled before all tests.
    private static Path keys;

    @SuppressWarnings("NullAway.Init") // Started before all tests.
    private static TestGateway gateway;

    @BeforeAll
    static void start(@TempDir Path gatewayDirectory, @TempDir Path keysDirectory) throws Exception {
        keys = keysDirectory;
        createKey("first");
        createKey("second");
        TestKeys.createFor(keys.resolve("wildcard"), "wildcard", "*.W.test", "w.test", "second.example");
        TestKeys.createFor(keys.resolve("exact"), "exact", "a.w.test", "before.test");
        TestKeys.createExpired(keys.resolve("expired"), "old.w.test", "old.test");
        gateway = TestGateway.start(
                gatewayDirectory,
                bundle("first", "location=" + keys.resolve("first")),
                bundle("first", "type=PKCS12"),
                bundle("first", "password=" + TestKeys.PASSWORD),
                bundle("second", "location=" + keys.resolve("second")),
                bundle("second", "type=PKCS12"),
                bundle("second", "password=" + TestKeys.PASSWORD),
                bundle("wildcard", "location=" + keys.resolve("wildcard")),
                bundle("wildcard", "password=" + TestKeys.PASSWORD),
                bundle("exact", "location=" + keys.resolve("exact")),
                bundle("exact", "password=" + TestKeys.PASSWORD),
                bundle("expired", "location=" + keys.resolve("expired")),
                bundle("expired", "password=" + TestKeys.PASSWORD),
                "--spring.ssl.bundle.jks.exact.reload-on-update=true",
                "--spring.ssl.bundle.jks.first.reload-on-update=true",
                "--spring.ssl.bundle.watch.file.quiet-period=10ms",
                "--holdfast.gateway.access-log.enabled=true",
                "--holdfast.gateway.access-log.file=" + keys.resolve("access.log"),
                "--holdfast.gateway.tls.bundle=first",
                "--holdfast.gateway.tls.server-name-bundles[0].bundle=expired",
                "--holdfast.gateway.tls.server-name-bundles[1].bundle=wildcard",
                "--holdfast.gateway.tls.server-name-bundles[2].bundle=exact",
                "--holdfast.gateway.tls.server-name-bundles[3].server-name=second.example",
                "--holdfast.gateway.tls.server-name-bundles[3].bundle=second",
                "--holdfast.gateway.tls.server-name-bundles[4].server-name=*.Second.example",
                "--holdfast.gateway.tls.server-name-bundles[4].bundle=second",
                "--holdfast.gateway.tls.redirect-port=0");
        gateway.declare(TestSettings.withLongTimeouts(false), List.of());
        gateway.addNode("raw", node.address());
    }

    private static String bundle(String name, String setting) {
        return "--spring.ssl.bundle.jks." + name + ".keystore." + setting;
    }

    @AfterAll
    static void stop() {
        gateway.close();
        node.close();
    }

    @AfterEach
    void resetNode() {
        node.reset();
    }

    private static void createKey(String name) throws Exception {
        TestKeys.create(keys.resolve(name), name);
    }

    private static SSLSocket connect(String serverName, String... protocols) throws Exception {
        SSLContext trusting = SSLContext.getInstance("TLS");
        trusting.init(null, new TrustManager[] {new TrustAllManager()}, null);
        SSLSocket socket = (SSLSocket) trusting.getSocketFactory()
                .createSocket(
                        InetAddress.getLoopbackAddress(), gateway.process().dataPort());
        socket.setSoTimeout(10_000);
        SSLParameters parameters = socket.getSSLParameters();
        if (!serverName.isEmpty()) {
            parameters.setServerNames(List.of(new SNIHostName(serverName)));
        }
        if (protocols.length > 0) {
            parameters.setProtocols(protocols);
        }
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }

    private static String subject(SSLSocket socket) throws IOException {
        X509Certificate certificate = (X509Certificate) socket.getSession().getPeerCertificates()[0];
        return certificate.getSubjectX500Principal().getName();
    }

    /** Sends a request and returns the status line of the response. */
    private static String sendRequest(Socket socket) throws IOException {
        socket.getOutputStream()
                .write("GET /a HTTP/1.1\r\nHost: first.example\r\n\r\n".getBytes(StandardCharsets.ISO_8859_1));
        InputStream in = socket.getInputStream();
        StringBuilder response = new StringBuilder();
        while (response.lastIndexOf("\r\n\r\nok") < 0) {
            int next = in.read();
            assertThat(next).as("after " + response).isNotNegative();
            response.append((char) next);
        }
        return response.substring(0, response.indexOf("\r\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void supportsBothTlsVersionsAndSetsForwardedProto(String version) throws Exception {
        try (SSLSocket socket = connect("", version)) {
            assertThat(socket.getSession().getProtocol()).isEqualTo(version);
            assertThat(sendRequest(socket)).isEqualTo("HTTP/1.1 200 OK");
        }
        RawNode.Request request = node.requests().getFirst();
        assertThat(request.header("X-Forwarded-Proto")).containsExactly("https");
        assertThat(request.header("X-Forwarded-Port")).containsExactly("443");
    }

    @Test
    void negotiatesHttp2() throws Exception {
        SSLContext trusting = SSLContext.getInstance("TLS");
        trusting.init(null, new TrustManager[] {new TrustAllManager()}, null);
        try (HttpClient client = HttpClient.newBuilder().sslContext(trusting).build()) {
            URI url = URI.create("https://localhost:" + gateway.process().dataPort() + "/a");
            HttpResponse<String> response =
                    client.send(HttpRequest.newBuilder(url).build(), HttpResponse.BodyHandlers.ofString());
            assertThat(response.version()).isEqualTo(HttpClient.Version.HTTP_2);
            assertThat(response.body()).isEqualTo("ok");
        }
        assertThat(node.requests().getFirst().header("X-Forwarded-Proto")).containsExactly("https");
    }

    @Test
    void selectsCertificateBySni() throws Exception {
        for (String name : List.of("", "first.example", "second.example")) {
            try (SSLSocket socket = connect(name)) {
                assertThat(subject(socket)).isEqualTo(name.startsWith("second") ? "CN=second" : "CN=first");
            }
        }
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        b.w.test,         wildcard
        B.W.Test,         wildcard
        w.test,           wildcard
        a.w.test,         exact
        c.b.w.test,       first
        bw.test,          first
        a.second.example, second
        old.w.test,       wildcard
        old.test,         expired
        """)
    void selectsCertificateByItsNames(String serverName, String commonName) throws Exception {
        try (SSLSocket socket = connect(serverName)) {
            assertThat(subject(socket)).isEqualTo("CN=" + commonName);
            assertThat(sendRequest(socket)).isEqualTo("HTTP/1.1 200 OK");
        }
    }

    @Test
    void selectsRenewedCertificateByItsNewNames() throws Exception {
        awaitSubject("before.test", "CN=exact");
        TestKeys.createFor(keys.resolve("next"), "exact", "a.w.test", "*.after.test");

        Files.move(keys.resolve("next"), keys.resolve("exact"), StandardCopyOption.ATOMIC_MOVE);

        awaitSubject("a.after.test", "CN=exact");
        awaitSubject("before.test", "CN=first");
    }

    @Test
    void reloadsCertificateWithoutClosingConnections() throws Exception {
        Path before = Files.copy(keys.resolve("first"), keys.resolve("before"));
        createKey("renewed");
        try (SSLSocket old = connect("")) {
            sendRequest(old);
            Files.move(keys.resolve("renewed"), keys.resolve("first"), StandardCopyOption.ATOMIC_MOVE);
            awaitSubject("", "CN=renewed");
            assertThat(sendRequest(old)).isEqualTo("HTTP/1.1 200 OK");
        } finally {
            Files.move(before, keys.resolve("first"), StandardCopyOption.ATOMIC_MOVE);
            awaitSubject("", "CN=first");
        }
    }

    private static void awaitSubject(String serverName, String expected) {
        await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            try (SSLSocket socket = connect(serverName)) {
                assertThat(subject(socket)).isEqualTo(expected);
            }
        });
    }

    /** Netty 4.2.18 reports such a request with a dump of its bytes, which can include credentials. */
    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void closesPlainHttpConnectionWithoutLogging(CapturedOutput output) throws Exception {
        try (RawClient client = new RawClient(gateway)) {
            client.send("GET / HTTP/1.1\r\nHost: shop.example\r\n\r\n");
            assertThat(client.readAll()).doesNotContain("200 OK");
        }
        try (SSLSocket socket = connect("")) {
            assertThat(sendRequest(socket)).isEqualTo("HTTP/1.1 200 OK");
        }
        assertThat(output).doesNotContain("WARN", "ERROR");
    }

    @Test
    void redirectsHttpToHttps() {
        int port = gateway.process().dataPlane().getBean(PlainHttpServer.class).port();
        try (RawClient client = new RawClient(port, "127.0.0.1")) {
            client.send("POST /a?b=c HTTP/1.1\r\nHost: shop.example:8080\r\nConnection: close\r\n\r\n");
            assertThat(client.readAll())
                    .startsWith("HTTP/1.1 308 ")
                    .containsIgnoringCase("location: https://shop.example/a?b=c\r\n");
        }
        await().untilAsserted(
                        () -> assertThat(keys.resolve("access.log")).content().contains("\"status\":308"));
        assertThat(node.requests()).isEmpty();
    }
}
