package dev.holdfast.gateway.forwarding;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.holdfast.model.topology.ClusterSettings;
import dev.holdfast.model.traffic.NodeProtocol;
import dev.holdfast.model.traffic.NodeTls;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import reactor.netty.http.HttpProtocol;
import reactor.netty.http.client.HttpClient;
import reactor.netty.tcp.SslProvider;

/** Provides the upstream HTTP clients for each node protocol. Thread-safe. */
public final class ProtocolClients {

    /** The number of TLS configurations whose clients are cached. Evicted clients are created again. */
    private static final int MAX_TLS_CONFIGURATIONS = 1000;

    private final ConnectionPool pool;

    private final Clients http1;
    private final Clients http2;
    private final LoadingCache<NodeTls, Clients> https;

    /** The clients for one protocol. They differ in the connections that they use; see {@link ConnectionPool}. */
    record Clients(HttpClient forRetryable, HttpClient forNonRetryable, HttpClient unpooled) {

        private Clients with(UnaryOperator<HttpClient> change) {
            return new Clients(change.apply(forRetryable), change.apply(forNonRetryable), change.apply(unpooled));
        }
    }

    /** @param handshakeTimeout timeout of the TLS handshake with a node */
    public ProtocolClients(ConnectionPool pool, Duration handshakeTimeout) {
        this.pool = pool;
        this.http1 = new Clients(pool.retryableClient(), pool.forNonRetryable(), pool.unpooledClient());
        // No client opens a connection per stream, so a recently used connection has to suffice.
        HttpClient recentlyUsed = pool.forNonRetryable().protocol(HttpProtocol.H2C);
        this.http2 = new Clients(pool.retryableClient().protocol(HttpProtocol.H2C), recentlyUsed, recentlyUsed);
        this.https = Caffeine.newBuilder()
                .maximumSize(MAX_TLS_CONFIGURATIONS)
                .executor(Runnable::run)
                .build(tls -> tlsClients(tls, handshakeTimeout));
    }

    /** Returns the clients for a cluster with these settings. */
    Clients of(ClusterSettings settings) {
        return switch (settings.protocol()) {
            case HTTP1 -> http1;
            case HTTPS -> https.get(settings.tls().orElse(NodeTls.DEFAULT));
            case H2C -> http2;
        };
    }

    /** Returns the client for upgrade requests, which always use a new HTTP/1.1 connection. */
    HttpClient forUpgrades(ClusterSettings settings) {
        return (settings.protocol() == NodeProtocol.H2C ? http1 : of(settings)).unpooled();
    }

    /** Returns a client that uses only the given private connections. */
    HttpClient forPrivate(ClusterSettings settings, PrivateConnections privateConnections) {
        HttpClient client = pool.pooledClient(privateConnections.pool());
        return switch (settings.protocol()) {
            case HTTP1 -> client;
            case HTTPS ->
                client.secure(Objects.requireNonNull(
                        of(settings).unpooled().configuration().sslProvider()));
            case H2C -> client.protocol(HttpProtocol.H2C);
        };
    }

    private Clients tlsClients(NodeTls tls, Duration handshakeTimeout) throws SSLException {
        SslContextBuilder context = SslContextBuilder.forClient();
        tls.ca().ifPresent(ca -> context.trustManager(new ByteArrayInputStream(ca.getBytes(StandardCharsets.UTF_8))));
        if (!tls.verify()) {
            context.trustManager(InsecureTrustManagerFactory.INSTANCE);
        }
        SslProvider provider = SslProvider.builder()
                .sslContext(context.build())
                .handshakeTimeout(handshakeTimeout)
                .handlerConfigurator(handler -> {
                    SSLParameters parameters = handler.engine().getSSLParameters();
                    parameters.setEndpointIdentificationAlgorithm(tls.verify() ? "HTTPS" : "");
                    tls.serverName().ifPresent(name -> parameters.setServerNames(List.of(new SNIHostName(name))));
                    handler.engine().setSSLParameters(parameters);
                })
                .build();
        return http1.with(client -> client.secure(provider));
    }
}
