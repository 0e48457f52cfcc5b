package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.traffic.NodeProtocol;
import dev.holdfast.model.traffic.NodeTls;
import dev.holdfast.testing.TestCertificate;
import io.netty.channel.Channel;
import io.netty.handler.codec.http2.Http2StreamChannel;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.ssl.SslBundle;
import reactor.core.publisher.Mono;
import reactor.netty.Connection;
import reactor.netty.DisposableServer;
import reactor.netty.http.Http2SslContextSpec;
import reactor.netty.http.HttpProtocol;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.server.HttpServer;
import reactor.netty.resources.LoopResources;

/** Tests HTTP/1.1 and HTTP/2 over TLS toward a node that requires a client certificate. */
class ClientCertificateIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final LoopResources THREADS = LoopResources.create("mutual-tls-node", 1, true);

    @Test
    void presentsAndRenewsTheCertificateWithBothProtocols(@TempDir Path directory) throws Exception {
        TestCertificate server = TestCertificate.generate("node", "ip:127.0.0.1");
        TestCertificate first = TestCertificate.generate("first", "dns:gateway");
        TestCertificate renewed = TestCertificate.generate("renewed", "dns:gateway");
        Path file = Files.writeString(directory.resolve("client.pem"), first.certificate() + first.privateKey());
        DisposableServer node = startNode(server.bundleTrusting(first, renewed));
        try (TestGateway gateway = TestGateway.start(
                directory,
                "--spring.ssl.bundle.watch.file.quiet-period=200ms",
                "--spring.ssl.bundle.pem.client-shop.reload-on-update=true",
                "--spring.ssl.bundle.pem.client-shop.keystore.certificate=" + file,
                "--spring.ssl.bundle.pem.client-shop.keystore.private-key=" + file,
                "--spring.ssl.bundle.pem.web.keystore.certificate=" + file,
                "--spring.ssl.bundle.pem.web.keystore.private-key=" + file)) {
            gateway.declare(settings(NodeProtocol.HTTPS, server, "client-shop"), List.of());
            gateway.addNode("secure", new Endpoint("127.0.0.1", node.port()));
            assertThat(gateway.get("/").body()).isEqualTo("HTTP/1.1 CN=first");

            gateway.redeclare(settings(NodeProtocol.H2, server, "client-shop"));
            assertThat(gateway.get("/").body()).isEqualTo("HTTP/2.0 CN=first");
            assertThat(gateway.post("/", "order").body()).isEqualTo("HTTP/2.0 CN=first");
            assertThat(HttpClient.newConnection()
                            .websocket()
                            .uri(gateway.url("/socket"))
                            .handle((in, out) -> in.receive().asString())
                            .blockFirst(TIMEOUT))
                    .isEqualTo("HTTP/1.1 CN=first");

            Files.writeString(file, renewed.certificate() + renewed.privateKey());
            await().atMost(TIMEOUT).until(() -> gateway.get("/").body().equals("HTTP/2.0 CN=renewed"));

            gateway.redeclare(settings(NodeProtocol.H2, server, "web"));
            assertThat(gateway.get("/").body()).contains("tls.clientBundle web is not configured");
            await().until(() ->
                    gateway.activity().nodeView(new NodeId("secure")).outstanding() == 0);
            gateway.redeclare(settings(NodeProtocol.H2, server, null));
            assertThat(gateway.get("/").statusCode())
                    .as("without a client certificate")
                    .isEqualTo(502);
            gateway.redeclare(settings(NodeProtocol.H2, first, "client-shop"));
            assertThat(gateway.get("/").statusCode())
                    .as("with an untrusted node")
                    .isEqualTo(502);
        } finally {
            node.disposeNow();
        }
    }

    private static HttpClusterSpec settings(NodeProtocol protocol, TestCertificate trusted, @Nullable String bundle) {
        NodeTls tls =
                new NodeTls(Optional.empty(), true, Optional.of(trusted.certificate()), Optional.ofNullable(bundle));
        return TestSettings.withLongTimeouts(true).withProtocol(protocol).withTls(Optional.of(tls));
    }

    private static DisposableServer startNode(SslBundle bundle) throws SSLException {
        SslContext tls = Http2SslContextSpec.forServer(bundle.getManagers().getKeyManagerFactory())
                .configure(context -> context.clientAuth(ClientAuth.REQUIRE)
                        .trustManager(bundle.getManagers().getTrustManagerFactory()))
                .sslContext();
        return HttpServer.create()
                .runOn(THREADS)
                .host("127.0.0.1")
                .protocol(HttpProtocol.H2, HttpProtocol.HTTP11)
                .secure(secured -> secured.sslContext(tls))
                .handle((request, response) -> {
                    Channel channel = ((Connection) request).channel();
                    SslHandler handler = (channel instanceof Http2StreamChannel ? channel.parent() : channel)
                            .pipeline()
                            .get(SslHandler.class);
                    Mono<String> peer = Mono.fromCallable(() -> request.protocol() + " "
                            + handler.engine().getSession().getPeerPrincipal());
                    return request.uri().equals("/socket")
                            ? response.sendWebsocket((in, out) -> out.sendString(peer))
                            : response.sendString(request.receive().asString().then(peer));
                })
                .bindNow();
    }
}
