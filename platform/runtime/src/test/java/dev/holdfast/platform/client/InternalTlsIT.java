package dev.holdfast.platform.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.api.access.Scope;
import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.model.deployment.HostId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.platform.tls.InternalTls;
import dev.holdfast.platform.tls.ServerNames;
import dev.holdfast.testing.TestCertificate;
import dev.holdfast.testing.TlsServer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;
import org.springframework.web.client.RestClient;
import org.springframework.web.service.annotation.GetExchange;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class InternalTlsIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final ServerNames REGION_PODS = (_, _) -> Optional.of("region.example");

    interface Api {
        @GetExchange("/ping")
        String ping();
    }

    private TestCertificate client;
    private TestCertificate byAddress;
    private TestCertificate byName;

    @BeforeAll
    void generateCertificates() throws Exception {
        client = TestCertificate.generate("client", "dns:client.example");
        byAddress = TestCertificate.generate("by-address", "ip:127.0.0.1,dns:*.example");
        byName = TestCertificate.generate("by-name", "dns:region.example");
    }

    @Test
    void verifiesTheHostOfTheUrl() throws Exception {
        var bundles = new DefaultSslBundleRegistry("internal", client.bundleTrusting(byAddress, byName));
        HttpClients clients = clients(bundles, ServerNames.NONE);

        assertThat(call(clients, byAddress))
                .containsExactly("CN=client /ping Bearer " + Scope.HOST_CONTROL.deriveToken("app-1", "secret"));
        assertThatThrownBy(() -> call(clients, byName)).hasStackTraceContaining("IP address 127.0.0.1");
    }

    @Test
    void verifiesADiscoveredPodAgainstTheExactNameOfItsService() throws Exception {
        var bundles = new DefaultSslBundleRegistry("internal", client.bundleTrusting(byAddress, byName));
        HttpClients clients = clients(bundles, REGION_PODS);

        assertThat(call(clients, byName)).hasSize(1);
        assertThatThrownBy(() -> call(clients, byAddress))
                .hasRootCauseMessage("The certificate of CN=by-address must have the DNS name region.example");
    }

    @Test
    void rejectsTheRightNameFromAnUnknownAuthority() {
        HttpClients clients =
                clients(new DefaultSslBundleRegistry("internal", client.bundleTrusting(client)), REGION_PODS);

        assertThatThrownBy(() -> call(clients, byName)).hasCauseInstanceOf(SSLHandshakeException.class);
    }

    @Test
    void existingClientsFollowAReload() throws Exception {
        var bundles = new DefaultSslBundleRegistry("internal", client.bundleTrusting(byAddress));
        HttpClients clients = clients(bundles, ServerNames.NONE);

        bundles.updateBundle("internal", byName.bundleTrusting(byAddress));
        assertThat(call(clients, byAddress))
                .containsExactly("CN=by-name /ping Bearer " + Scope.HOST_CONTROL.deriveToken("app-1", "secret"));

        bundles.updateBundle("internal", client.bundleTrusting(client));
        assertThatThrownBy(() -> call(clients, byAddress)).hasCauseInstanceOf(SSLHandshakeException.class);
    }

    @Test
    void namesTheSettingOfAnUnusableBundle() {
        PemSslStoreDetails certificate = PemSslStoreDetails.forCertificate(client.certificate());
        var bundles = new DefaultSslBundleRegistry();
        bundles.registerBundle("no-key", SslBundle.of(new PemSslStoreBundle(certificate, certificate)));
        bundles.registerBundle(
                "no-trust", SslBundle.of(new PemSslStoreBundle(certificate.withPrivateKey(client.privateKey()), null)));

        Map.of("typo", "(got typo)", "no-key", "private key", "no-trust", "truststore")
                .forEach((name, reason) -> assertThatThrownBy(() -> new InternalTls(bundles, name, ServerNames.NONE))
                        .hasMessageContainingAll("holdfast.tls.bundle", reason));
    }

    private static HttpClients clients(DefaultSslBundleRegistry bundles, ServerNames names) {
        InternalTls tls = new InternalTls(bundles, "internal", names);
        return new HttpClients(
                RestClient.builder(), TIMEOUT, new Credentials(() -> Optional.of("secret"), Optional.of(tls)));
    }

    /** Calls a new server with this certificate, and returns the requests that it received. */
    private List<String> call(HttpClients clients, TestCertificate certificate) throws IOException {
        try (TlsServer server = new TlsServer(certificate.bundleTrusting(client, byName), "{}")) {
            clients.agentClients(Api.class, TIMEOUT)
                    .apply(new AgentAddress.OfHost(
                            new HostId("app-1"),
                            new Endpoint("127.0.0.1", server.url().getPort())))
                    .ping();
            return server.requests();
        }
    }
}
