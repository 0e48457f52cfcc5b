package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.gateway.balancing.hints.HintSender;
import dev.holdfast.gateway.http.tls.InternalClients;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.platform.authentication.TokenDirectory;
import dev.holdfast.platform.client.Credentials;
import dev.holdfast.platform.discovery.ServiceDirectory;
import dev.holdfast.platform.discovery.ServiceId;
import dev.holdfast.platform.tls.InternalTls;
import dev.holdfast.testing.TestCertificate;
import dev.holdfast.testing.TlsServer;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;

/** Checks the control port, and each of the gateway's clients for control services and agents, with TLS enabled. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class InternalTlsIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private TestCertificate own;
    private TestCertificate service;
    private TestCertificate otherHost;

    @BeforeAll
    void generateCertificates() throws Exception {
        own = TestCertificate.generate("gateway", "ip:127.0.0.1");
        service = TestCertificate.generate("service", "ip:127.0.0.1");
        otherHost = TestCertificate.generate("other", "dns:other.example");
    }

    @Test
    void presentsItsCertificateAndSendsNothingToTheWrongHost(@TempDir Path directory) throws Exception {
        try (TlsServer genuine = new TlsServer(service.bundleTrusting(own), "{}");
                TlsServer wrong = new TlsServer(otherHost.bundleTrusting(own), "{}");
                RunningGateway gateway = start(directory, wrong.url() + "," + genuine.url());
                HttpClient operator = HttpClient.newBuilder()
                        .sslContext(service.bundleTrusting(own).createSslContext())
                        .build()) {
            HttpRequest write = HttpRequest.newBuilder(
                            URI.create("https://127.0.0.1:" + gateway.controlPort() + "/api/v1/regions/west"))
                    .header("Authorization", "Bearer admin")
                    .DELETE()
                    .build();
            // Replicas take turns, and even a write moves on to the next one after a failed handshake.
            for (int attempt = 0; attempt < 2; attempt++) {
                assertThat(operator.send(write, HttpResponse.BodyHandlers.ofString())
                                .statusCode())
                        .isEqualTo(200);
            }
            await().atMost(TIMEOUT).untilAsserted(() -> {
                gateway.shared().getBean(HintSender.class).reportFailure(new NodeId("web-1"), "refused");
                assertThat(genuine.requests())
                        .contains(
                                "CN=gateway /api/v1/regions/west Bearer admin",
                                "CN=gateway /api/v1/routing-feed Bearer own",
                                "CN=gateway /api/v1/nodes/web-1/hints Bearer own");
            });
            assertThat(wrong.requests()).isEmpty();
            assertThat(gateway.shared()
                            .getBean(ServiceDirectory.class)
                            .addresses(ServiceId.GATEWAYS)
                            .get())
                    .containsExactly(URI.create("https://127.0.0.1:9000"));
            assertThat(gateway.shared()
                            .getBean(MeterRegistry.class)
                            .find("ssl.chain.expiry")
                            .gauges())
                    .isNotEmpty();
            HttpRequest traffic = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + gateway.dataPort()))
                    .build();
            assertThat(operator.send(traffic, HttpResponse.BodyHandlers.ofString())
                            .body())
                    .contains("\"code\"");
        }
    }

    @Test
    void verifiesADiscoveredPodAgainstTheNameOfItsService() throws Exception {
        var bundles = new DefaultSslBundleRegistry("internal", own.bundleTrusting(service, otherHost));
        var tls = new InternalTls(bundles, "internal", (_, _) -> Optional.of("other.example"));
        var netty = InternalClients.configure(
                reactor.netty.http.client.HttpClient.newConnection(),
                new Credentials(Optional::empty, Optional.of(tls)));
        try (TlsServer named = new TlsServer(otherHost.bundleTrusting(own), "{}");
                TlsServer unnamed = new TlsServer(service.bundleTrusting(own), "{}")) {
            netty.get().uri(named.url()).response().block(TIMEOUT);
            assertThatThrownBy(() -> netty.get().uri(unnamed.url()).response().block(TIMEOUT))
                    .hasCauseInstanceOf(SSLHandshakeException.class);
            assertThat(status(named, tls)).isEqualTo(200);
            assertThatThrownBy(() -> status(unnamed, tls)).isInstanceOf(SSLHandshakeException.class);
            assertThat(named.requests()).hasSize(2);
        }
    }

    @Test
    void rejectsAPlainHttpServiceAtStartup(@TempDir Path directory) {
        assertThatThrownBy(() -> start(directory, "http://control-1:9101"))
                .rootCause()
                .hasMessageContainingAll("holdfast.services.", "must contain https URLs");
    }

    /** Connects as the routing feed does. */
    private static int status(TlsServer server, InternalTls tls) throws IOException {
        var connection = (HttpsURLConnection) server.url().toURL().openConnection();
        connection.setSSLSocketFactory(tls.socketFactory());
        return connection.getResponseCode();
    }

    private RunningGateway start(Path directory, String replicas) throws IOException {
        List<String> settings = new ArrayList<>(List.of(
                "--holdfast.gateway.data-port=0",
                "--holdfast.gateway.control-port=0",
                "--holdfast.gateway.warm-up-duration=0s",
                "--holdfast.gateway.snapshot-file=" + directory.resolve("snapshot.json"),
                "--holdfast.access.service-token=own",
                "--holdfast.access.tokens[0].name=admin",
                "--holdfast.access.tokens[0].sha256=" + TokenDirectory.sha256("admin"),
                "--holdfast.access.tokens[0].scopes=admin",
                "--holdfast.services.failover=",
                "--holdfast.services.region=" + replicas,
                "--holdfast.services.health=" + replicas));
        own.install(directory, service, otherHost).forEach((name, value) -> settings.add("--" + name + "=" + value));
        return GatewayServiceApplication.start(UnaryOperator.identity(), settings.toArray(String[]::new));
    }
}
