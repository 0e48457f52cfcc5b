package dev.holdfast.region.synchronization;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.traffic.NodeTls;
import dev.holdfast.platform.tls.ClientBundles;
import dev.holdfast.testing.Keytool;
import dev.holdfast.testing.MutualTlsServer;
import dev.holdfast.testing.TestCertificate;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;

/** Uses a synchronized node that serves TLS with a self-signed certificate for shop.internal. */
class SynchronizationHookClientIT {

    private static final String PASSWORD = "for-this-test";

    private SynchronizationHookClient hooks = new SynchronizationHookClient(ClientBundles.NONE);

    @SuppressWarnings("NullAway.Init") // Initialized before each test.
    private HttpsServer node;

    @SuppressWarnings("NullAway.Init") // Initialized before each test.
    private String certificate;

    @BeforeEach
    void serve(@TempDir Path directory) throws Exception {
        KeyStore stored = keys(directory.resolve("keys.p12"));
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(stored, PASSWORD.toCharArray());
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        node = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        node.setHttpsConfigurator(new HttpsConfigurator(tls));
        node.createContext("/ready", exchange -> {
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        node.start();
        String encoded = Base64.getMimeEncoder()
                .encodeToString(stored.getCertificate("node").getEncoded());
        certificate = "-----BEGIN CERTIFICATE-----\n" + encoded + "\n-----END CERTIFICATE-----\n";
    }

    private static KeyStore keys(Path file) throws Exception {
        Keytool.run(
                file,
                PASSWORD,
                List.of("-genkeypair -alias node -keyalg EC -dname CN=node -ext san=dns:shop.internal".split(" ")));
        return KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
    }

    @AfterEach
    void close() {
        hooks.close();
        node.stop(0);
    }

    @Test
    void verifiesNodeWithConfiguredServerNameAndCa() throws Exception {
        Optional<String> name = Optional.of("shop.internal");
        Optional<String> ca = Optional.of(certificate);

        assertThat(callHook("127.0.0.1", new NodeTls(name, true, ca)).isSynchronized())
                .isTrue();
        assertThat(callHook("localhost", new NodeTls(name, true, ca)).isSynchronized())
                .isTrue();
        assertThat(callHook("127.0.0.1", new NodeTls(Optional.empty(), true, ca))
                        .isSynchronized())
                .isFalse();
        assertThat(callHook("127.0.0.1", new NodeTls(name, true, Optional.empty()))
                        .isSynchronized())
                .isFalse();
        assertThat(callHook("127.0.0.1", new NodeTls(Optional.empty(), false, Optional.empty()))
                        .isSynchronized())
                .isTrue();
    }

    @Test
    void presentsTheClientCertificateOfTheCluster() throws Exception {
        TestCertificate own = TestCertificate.generate("client", "ip:127.0.0.1");
        SslBundle bundle = own.bundleTrusting(own);
        node.stop(0);
        node = MutualTlsServer.start(bundle);
        NodeTls tls = new NodeTls(Optional.empty(), true, Optional.of(own.certificate()), Optional.of("client-shop"));
        assertThat(callHook("127.0.0.1", tls).detail()).contains("client-shop is not configured");

        hooks.close();
        hooks = new SynchronizationHookClient(new ClientBundles(new DefaultSslBundleRegistry("client-shop", bundle)));

        assertThat(callHook("127.0.0.1", tls).isSynchronized()).isTrue();
    }

    private SynchronizationHookClient.Result callHook(String host, NodeTls tls) throws InterruptedException {
        return hooks.call(new JoiningNode.HookRequest(
                new Endpoint(host, node.getAddress().getPort()),
                "/ready",
                Optional.of(tls),
                Duration.ofSeconds(1),
                Duration.ofSeconds(30)));
    }
}
