package dev.holdfast.health.probe;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsServer;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.health.ProbeResult;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.traffic.NodeTls;
import dev.holdfast.platform.tls.ClientBundles;
import dev.holdfast.testing.MutualTlsServer;
import dev.holdfast.testing.TestCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;
import reactor.core.scheduler.Schedulers;
import reactor.netty.Connection;
import reactor.netty.resources.LoopResources;
import reactor.netty.tcp.TcpClient;
import reactor.netty.tcp.TcpSslContextSpec;

/** Connects by address to a server whose trusted certificate is valid only for shop.example.com. */
@Tag("system")
class TlsClientsIT {

    private static final LoopResources LOOPS = LoopResources.create("test-tls", 1, true);

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** The SNI names of each handshake. The list is empty if the client sent none. */
    private final BlockingQueue<List<String>> requestedNames = new LinkedBlockingQueue<>();

    private SSLServerSocket server;
    private TestKeys keys;
    private TcpClient plain;
    private TlsClients<TcpClient> clients;

    @BeforeEach
    void serve(@TempDir Path directory) throws Exception {
        keys = TestKeys.of("shop.example.com", directory);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.keys().getKeyManagers(), null, null);
        server = (SSLServerSocket)
                context.getServerSocketFactory().createServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(this::accept);
        plain = TcpClient.newConnection().runOn(LOOPS).host("127.0.0.1").port(server.getLocalPort());
        clients = new TlsClients<>(
                plain::secure,
                () -> TcpSslContextSpec.forClient().configure(tls -> tls.trustManager(keys.certificate())),
                ClientBundles.NONE);
    }

    private void accept() {
        while (!server.isClosed()) {
            try (SSLSocket socket = (SSLSocket) server.accept()) {
                socket.startHandshake();
                requestedNames.add(((ExtendedSSLSession) socket.getSession())
                        .getRequestedServerNames().stream()
                                .map(name -> ((SNIHostName) name).getAsciiName())
                                .toList());
                socket.getInputStream().read();
            } catch (IOException _) {
                // The client rejected the certificate, or the test has finished.
            }
        }
    }

    @AfterEach
    void close() throws IOException {
        server.close();
    }

    @AfterAll
    static void disposeLoops() {
        LOOPS.dispose();
    }

    @Test
    void sendsAndVerifiesDeclaredServerName() throws Exception {
        assertThat(accepts("'serverName': 'shop.example.com'")).isTrue();
        assertThat(requestedNames.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).containsExactly("shop.example.com");
        assertThat(accepts("'serverName': 'other.example.com'")).isFalse();
        assertThat(accepts("'timeout': '1s'")).as("by its address").isFalse();
    }

    @Test
    void sendsServerNameWithoutVerification() throws Exception {
        assertThat(accepts("'tlsVerify': false, 'serverName': 'other.example.com'"))
                .isTrue();
        assertThat(requestedNames.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).containsExactly("other.example.com");
        assertThat(accepts("'tlsVerify': false")).isTrue();
        assertThat(requestedNames.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isEmpty();
    }

    @Test
    void defaultsToGatewayTlsSettings() throws Exception {
        clients = new TlsClients<>(plain::secure, TcpSslContextSpec::forClient, ClientBundles.NONE);
        String encoded =
                Base64.getMimeEncoder().encodeToString(keys.certificate().getEncoded());
        Optional<String> ca = Optional.of("-----BEGIN CERTIFICATE-----\n" + encoded + "\n-----END CERTIFICATE-----\n");
        Optional<String> name = Optional.of("shop.example.com");

        assertThat(accepts("'timeout': '1s'", new NodeTls(name, true, ca))).isTrue();
        assertThat(requestedNames.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).containsExactly("shop.example.com");
        assertThat(accepts("'serverName': 'shop.example.com'", new NodeTls(Optional.empty(), true, ca)))
                .isTrue();
        assertThat(accepts("'serverName': 'other.example.com'", new NodeTls(name, true, ca)))
                .isFalse();
        assertThat(accepts("'timeout': '1s'", new NodeTls(Optional.empty(), true, ca)))
                .as("by its address")
                .isFalse();
        assertThat(accepts("'timeout': '1s'", new NodeTls(name, true, Optional.empty())))
                .as("untrusted certificate")
                .isFalse();
    }

    @Test
    void presentsTheClientCertificateOfTheCluster() throws Exception {
        TestCertificate certificate = TestCertificate.generate("observer", "dns:observer");
        SslBundle bundle = certificate.bundleTrusting(certificate);
        HttpsServer node = MutualTlsServer.start(bundle);
        NettyProber prober = new NettyProber(
                LOOPS,
                Schedulers.parallel(),
                System::nanoTime,
                Clock.systemUTC(),
                Map::of,
                new ClientBundles(new DefaultSslBundleRegistry("client-shop", bundle)),
                MonitorRoleSettings.NONE);
        HealthCheck check =
                HoldfastJson.yamlMapper().readValue("{type: HTTPS, tlsVerify: false, timeout: 20s}", HealthCheck.class);
        Function<Optional<String>, ProbeResult> probe = name -> prober.probeOnNewConnection(new CheckTarget(
                        new NodeId("shop-1"),
                        new ClusterId("shop"),
                        new Endpoint("127.0.0.1", node.getAddress().getPort()),
                        check,
                        new NodeTls(Optional.empty(), true, Optional.empty(), name)))
                .blockOptional(TIMEOUT)
                .orElseThrow();
        try {
            assertThat(probe.apply(Optional.of("client-shop")).outcome().isSuccess())
                    .isTrue();
            assertThat(probe.apply(Optional.empty()).outcome().isSuccess()).isFalse();
            assertThat(probe.apply(Optional.of("client-other")).detail())
                    .startsWith("TLS failed: tls.clientBundle client-other");
        } finally {
            node.stop(0);
        }
    }

    private boolean accepts(String fields) {
        return accepts(fields, NodeTls.DEFAULT);
    }

    private boolean accepts(String fields, NodeTls tls) {
        HealthCheck check = HoldfastJson.jsonMapper()
                .readValue(("{'type': 'TLS', " + fields + "}").replace('\'', '"'), HealthCheck.class);
        Endpoint address = new Endpoint("127.0.0.1", server.getLocalPort());
        return clients.forTarget(new CheckTarget(new NodeId("shop-1"), new ClusterId("shop"), address, check, tls))
                .connect()
                .doOnNext(Connection::dispose)
                .map(connection -> true)
                .onErrorReturn(SSLException.class, false)
                .blockOptional(TIMEOUT)
                .orElseThrow();
    }
}
