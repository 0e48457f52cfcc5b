package dev.holdfast.gateway.forwarding;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.holdfast.model.topology.ClusterSettings;
import dev.holdfast.model.topology.NodeProtocol;
import dev.holdfast.model.topology.NodeTls;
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

/** The clients that ask nodes, for each protocol that clusters declare. Safe for use by many threads. */
final class ProtocolClients {

    /** Declarations of TLS that clients are kept for; for others they are made anew. */
    private static final int MOST_DECLARATIONS = 1000;

    private final KeptConnections connections;

    private final Clients http1;
    private final Clients http2;
    private final LoadingCache<NodeTls, Clients> https;

    /** They differ in the connections that they take, as {@link KeptConnections} has them. */
    record Clients(HttpClient forRepeatable, HttpClient forUnrepeatable, HttpClient onNewOnes) {

        private Clients with(UnaryOperator<HttpClient> change) {
            return new Clients(change.apply(forRepeatable), change.apply(forUnrepeatable), change.apply(onNewOnes));
        }
    }

    /** @param handshakeTimeout how long a node may take to agree on TLS */
    ProtocolClients(KeptConnections connections, Duration handshakeTimeout) {
        this.connections = connections;
        this.http1 = new Clients(connections.forRepeatable(), connections.forUnrepeatable(), connections.onNewOnes());
        // No client can be had that opens a connection for each stream; one that was used a moment ago has to do.
        HttpClient onYoungOnes = connections.forUnrepeatable().protocol(HttpProtocol.H2C);
        this.http2 = new Clients(connections.forRepeatable().protocol(HttpProtocol.H2C), onYoungOnes, onYoungOnes);
        this.https = Caffeine.newBuilder()
                .maximumSize(MOST_DECLARATIONS)
                .executor(Runnable::run)
                .build(tls -> secured(tls, handshakeTimeout));
    }

    /** Those for the nodes of such a cluster. */
    Clients of(ClusterSettings settings) {
        return switch (settings.protocol()) {
            case HTTP1 -> http1;
            case HTTPS -> https.get(settings.tls().orElse(NodeTls.DEFAULT));
            case H2C -> http2;
        };
    }

    /** Returns the client for upgrade requests, which always use a new HTTP/1.1 connection. */
    HttpClient forUpgrades(ClusterSettings settings) {
        return (settings.protocol() == NodeProtocol.H2C ? http1 : of(settings)).onNewOnes();
    }

    /** Returns a client that uses only the given private connections. */
    HttpClient forPrivate(ClusterSettings settings, PrivateConnections own) {
        HttpClient client = connections.keeping(own.pool());
        return switch (settings.protocol()) {
            case HTTP1 -> client;
            case HTTPS ->
                client.secure(Objects.requireNonNull(
                        of(settings).onNewOnes().configuration().sslProvider()));
            case H2C -> client.protocol(HttpProtocol.H2C);
        };
    }

    private Clients secured(NodeTls tls, Duration handshakeTimeout) throws SSLException {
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
