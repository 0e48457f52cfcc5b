package dev.holdfast.platform.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.platform.authentication.TokenDirectory;
import dev.holdfast.testing.TestCertificate;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslStoreBundle;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/** Runs the web layer on Tomcat with TLS and required client certificates. */
class ServerTlsIT {

    private static final String PROTECTED = "/actuator/info";

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Service {}

    @SuppressWarnings("NullAway.Init") // Known once the service has started.
    private URI url;

    @Test
    void requiresTrustedCertificatesAndReloadsThemWithTheTokens(@TempDir Path directory) throws Exception {
        TestCertificate first = TestCertificate.generate("first", "ip:127.0.0.1");
        TestCertificate second = TestCertificate.generate("second", "ip:127.0.0.1");
        Path hash = Files.writeString(directory.resolve("hash"), TokenDirectory.sha256("old"));
        try (ConfigurableApplicationContext service = new SpringApplicationBuilder(Service.class)
                .properties(Map.copyOf(first.install(directory, first)))
                .run(
                        "--spring.application.name=tls-test",
                        "--spring.config.import=classpath:holdfast-defaults.yaml",
                        "--server.port=0",
                        "--holdfast.tls.require-client-certificate=true",
                        "--holdfast.access.tokens[0].name=alice",
                        "--holdfast.access.tokens[0].sha256-file=" + hash,
                        "--holdfast.access.tokens[0].scopes=read")) {
            url = URI.create("https://127.0.0.1:" + service.getEnvironment().getProperty("local.server.port"));
            SslBundle trusted = first.bundleTrusting(first, second);
            SslBundle anonymous = SslBundle.of(
                    SslStoreBundle.of(null, null, trusted.getStores().getTrustStore()));

            assertThat(get(trusted, PROTECTED, "old")).startsWith("200");
            assertThat(get(trusted, PROTECTED, "")).startsWith("401");
            assertThat(get(anonymous, "/actuator/health/liveness", "")).startsWith("200");
            assertThat(get(anonymous, PROTECTED, "")).startsWith("401");
            assertThat(get(anonymous, PROTECTED, "old")).startsWith("403").contains("client certificate");
            assertThat(get(second.bundleTrusting(first), PROTECTED, "old")).startsWith("403");

            second.install(directory, second);
            Files.writeString(hash, TokenDirectory.sha256("new"));

            SslBundle renewed = second.bundleTrusting(second);
            await().atMost(Duration.ofMinutes(1))
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .untilAsserted(
                            () -> assertThat(get(renewed, PROTECTED, "new")).startsWith("200"));
            assertThat(get(renewed, PROTECTED, "old")).startsWith("401");
            assertThat(get(trusted, PROTECTED, "new")).startsWith("403");
        }
    }

    @Test
    void limitsTheTokensThatAgentsKnowToTheCertificateOfTheirSender(@TempDir Path directory) throws Exception {
        TestCertificate failover = TestCertificate.generate("failover", "ip:127.0.0.1");
        TestCertificate orders = TestCertificate.generate("pg-orders", "ip:127.0.0.1");
        try (ConfigurableApplicationContext service = new SpringApplicationBuilder(Service.class)
                .properties(Map.copyOf(failover.install(directory, failover, orders)))
                .run(
                        "--spring.application.name=tls-test",
                        "--spring.config.import=classpath:holdfast-defaults.yaml",
                        "--server.port=0",
                        "--holdfast.tls.node-control-common-names=failover",
                        "--holdfast.tls.agent-common-names=pg-{cluster}",
                        "--holdfast.access.tokens[0].name=agent",
                        "--holdfast.access.tokens[0].sha256=" + TokenDirectory.sha256("agent"),
                        "--holdfast.access.tokens[0].scopes=agent",
                        "--holdfast.access.tokens[1].name=control",
                        "--holdfast.access.tokens[1].sha256=" + TokenDirectory.sha256("control"),
                        "--holdfast.access.tokens[1].scopes=node-control")) {
            url = URI.create("https://127.0.0.1:" + service.getEnvironment().getProperty("local.server.port"));
            SslBundle agent = orders.bundleTrusting(failover);
            SslBundle anonymous =
                    SslBundle.of(SslStoreBundle.of(null, null, agent.getStores().getTrustStore()));

            // This service has no handlers, so an authorized request is not found.
            assertThat(get(agent, "/api/v1/clusters/orders/primary", "agent")).startsWith("404");
            assertThat(get(agent, "/api/v1/clusters/billing/primary", "agent"))
                    .startsWith("403")
                    .contains("[pg-billing] (got pg-orders)");
            assertThat(get(agent, "/api/v1/clusters/%62illing/primary", "agent"))
                    .startsWith("403");
            assertThat(get(failover.bundleTrusting(failover), "/api/v1/agent/state", "control"))
                    .startsWith("404");
            assertThat(get(agent, "/api/v1/agent/state", "control")).startsWith("403");
            assertThat(get(anonymous, "/api/v1/agent/state", "control")).startsWith("403");
            assertThat(get(anonymous, "/actuator/health/liveness", "")).startsWith("200");
        }
    }

    /** Returns the status and the body of a request on a new connection. */
    private String get(SslBundle bundle, String path, String token) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(url.resolve(path));
        if (!token.isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        }
        try (HttpClient client =
                HttpClient.newBuilder().sslContext(bundle.createSslContext()).build()) {
            HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
            return response.statusCode() + " " + response.body();
        }
    }
}
