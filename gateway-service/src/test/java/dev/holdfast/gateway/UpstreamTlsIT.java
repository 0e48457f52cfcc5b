package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.traffic.NodeProtocol;
import dev.holdfast.model.traffic.NodeTls;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import java.io.InputStream;
import java.net.URI;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.KeyManagerFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.resources.LoopResources;

/** Tests a node that uses TLS with a self-signed certificate for shop.internal. */
class UpstreamTlsIT {

    private static final String NAME = "shop.internal";

    private static final LoopResources THREADS = LoopResources.create("secure-node", 1, true);

    @SuppressWarnings("NullAway.Init") // Started before all tests.
    private static DisposableServer node;

    @SuppressWarnings("NullAway.Init") // Started before all tests.
    private static TestGateway gateway;

    @SuppressWarnings("NullAway.Init") // Created before all tests.
    private static String certificate;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        Path store = directory.resolve("node");
        TestKeys.create(store, NAME);
        certificate = TestKeys.certificate(store);
        SslContext tls = SslContextBuilder.forServer(keys(store)).build();
        node = HttpServer.create()
                .runOn(THREADS)
                .host("127.0.0.1")
                .port(0)
                .secure(secured -> secured.sslContext(tls))
                .handle((request, response) -> {
                    Mono<String> serverNames = Mono.just(requestedServerNames(request));
                    return request.uri().equals("/socket")
                            ? response.sendWebsocket((in, out) -> out.sendString(serverNames))
                            : response.sendString(serverNames);
                })
                .bindNow(Duration.ofSeconds(5));
        gateway = TestGateway.start(directory);
        gateway.declare(TestSettings.withLongTimeouts(false), List.of());
        gateway.addNode("secure", new Endpoint("127.0.0.1", node.port()));
    }

    private static KeyManagerFactory keys(Path store) throws Exception {
        KeyStore stored = KeyStore.getInstance("PKCS12");
        try (InputStream file = Files.newInputStream(store)) {
            stored.load(file, TestKeys.PASSWORD.toCharArray());
        }
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(stored, TestKeys.PASSWORD.toCharArray());
        return keys;
    }

    private static String requestedServerNames(HttpServerRequest request) {
        AtomicReference<String> names = new AtomicReference<>("");
        request.withConnection(connection -> {
            SslHandler tls = connection.channel().pipeline().get(SslHandler.class);
            ExtendedSSLSession session = (ExtendedSSLSession) tls.engine().getSession();
            names.set(session.getRequestedServerNames().toString());
        });
        return names.get();
    }

    @AfterAll
    static void stop() {
        gateway.close();
        node.disposeNow(Duration.ofSeconds(5));
    }

    private static void declare(NodeTls tls) {
        gateway.redeclare(TestSettings.withLongTimeouts(false)
                .with()
                .protocol(NodeProtocol.HTTPS)
                .tls(Optional.of(tls))
                .build());
    }

    @Test
    void sendsSniAndVerifiesAgainstConfiguredCa() {
        declare(new NodeTls(Optional.of(NAME), true, Optional.of(certificate)));
        assertThat(gateway.get("/").body()).contains(NAME);
        assertThat(gateway.post("/", "two apples").body()).contains(NAME);
        assertThat(receiveWebSocketMessage()).contains(NAME);
    }

    private static String receiveWebSocketMessage() {
        CompletableFuture<String> message = new CompletableFuture<>();
        WebSocket socket = gateway.client()
                .newWebSocketBuilder()
                .buildAsync(
                        URI.create("ws://127.0.0.1:" + gateway.process().dataPort() + "/socket"),
                        new WebSocket.Listener() {
                            @Override
                            public @Nullable CompletionStage<?> onText(
                                    WebSocket from, CharSequence data, boolean last) {
                                message.complete(data.toString());
                                return null;
                            }
                        })
                .orTimeout(10, TimeUnit.SECONDS)
                .join();
        try {
            return message.orTimeout(10, TimeUnit.SECONDS).join();
        } finally {
            socket.abort();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "shop.internal, true, false, 502",
        "other.internal, true, true, 502",
        ", true, true, 502",
        ", false, false, 200"
    })
    void returns502WhenCertificateVerificationFails(
            @Nullable String name, boolean verify, boolean trusted, int status) {
        declare(new NodeTls(Optional.ofNullable(name), verify, trusted ? Optional.of(certificate) : Optional.empty()));
        assertThat(gateway.get("/").statusCode()).isEqualTo(status);
    }
}
