package dev.holdfast.gateway.forwarding;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.holdfast.api.feed.HttpRouting;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.traffic.NodeTls;
import dev.holdfast.platform.tls.ClientBundles;
import dev.holdfast.platform.tls.ClientBundles.ResolvedTls;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import org.springframework.boot.ssl.NoSuchSslBundleException;
import reactor.netty.http.Http11SslContextSpec;
import reactor.netty.http.Http2SslContextSpec;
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
    private final ClientBundles bundles;
    private final LoadingCache<TlsKey, Clients> secure;

    private record TlsKey(ResolvedTls tls, boolean http2) {}

    /** The clients for one protocol. They differ in the connections that they use; see {@link ConnectionPool}. */
    record Clients(HttpClient forRetryable, HttpClient forNonRetryable, HttpClient unpooled) {

        private Clients with(UnaryOperator<HttpClient> change) {
            return new Clients(change.apply(forRetryable), change.apply(forNonRetryable), change.apply(unpooled));
        }
    }

    /** @param handshakeTimeout timeout of the TLS handshake with a node */
    public ProtocolClients(ConnectionPool pool, Duration handshakeTimeout, ClientBundles bundles) {
        this.bundles = bundles;
        this.pool = pool;
        this.http1 = new Clients(pool.retryableClient(), pool.forNonRetryable(), pool.unpooledClient());
        // No client opens a connection per stream, so a recently used connection has to suffice.
        HttpClient recentlyUsed = pool.forNonRetryable().protocol(HttpProtocol.H2C);
        this.http2 = new Clients(pool.retryableClient().protocol(HttpProtocol.H2C), recentlyUsed, recentlyUsed);
        this.secure = Caffeine.newBuilder()
                .maximumSize(MAX_TLS_CONFIGURATIONS)
                .executor(Runnable::run)
                .build(key -> newTlsClients(key, handshakeTimeout));
    }

    /**
     * Returns the clients for a cluster with these settings.
     *
     * @throws ProblemException if this gateway lacks the cluster's client certificate
     */
    Clients of(HttpRouting settings) {
        return of(settings, settings.protocol().isHttp2());
    }

    private Clients of(HttpRouting settings, boolean useHttp2) {
        if (!settings.protocol().usesTls()) {
            return useHttp2 ? http2 : http1;
        }
        try {
            return secure.get(new TlsKey(bundles.resolve(settings.tls()), useHttp2));
        } catch (NoSuchSslBundleException e) {
            throw new ProblemException(ProblemCode.BAD_GATEWAY, "The cluster's " + e.getMessage() + ".");
        }
    }

    /** Returns the client for upgrade requests, which always use a new HTTP/1.1 connection. */
    HttpClient forUpgrades(HttpRouting settings) {
        return of(settings, false).unpooled();
    }

    /** Returns a client that uses only the given private connections. */
    HttpClient forPrivate(HttpRouting settings, PrivateConnections privateConnections) {
        var shared = of(settings).unpooled().configuration();
        HttpClient client = pool.pooledClient(privateConnections.pool()).protocol(shared.protocols());
        SslProvider tls = shared.sslProvider();
        return tls == null ? client : client.secure(tls);
    }

    private static SslContext newContext(TlsKey key) throws SSLException {
        NodeTls tls = key.tls().settings();
        SslProvider.GenericSslContextSpec<SslContextBuilder> spec =
                key.http2() ? Http2SslContextSpec.forClient() : Http11SslContextSpec.forClient();
        return spec.configure(context -> {
                    key.tls().keys().ifPresent(context::keyManager);
                    tls.ca()
                            .ifPresent(ca -> context.trustManager(
                                    new ByteArrayInputStream(ca.getBytes(StandardCharsets.UTF_8))));
                    if (!tls.verify()) {
                        context.trustManager(InsecureTrustManagerFactory.INSTANCE);
                    }
                })
                .sslContext();
    }

    private Clients newTlsClients(TlsKey key, Duration handshakeTimeout) throws SSLException {
        NodeTls tls = key.tls().settings();
        SslProvider provider = SslProvider.builder()
                .sslContext(newContext(key))
                .handshakeTimeout(handshakeTimeout)
                .handlerConfigurator(handler -> {
                    SSLParameters parameters = handler.engine().getSSLParameters();
                    parameters.setEndpointIdentificationAlgorithm(tls.verify() ? "HTTPS" : "");
                    tls.serverName().ifPresent(name -> parameters.setServerNames(List.of(new SNIHostName(name))));
                    handler.engine().setSSLParameters(parameters);
                })
                .build();
        return key.http2()
                ? http2.with(client -> client.protocol(HttpProtocol.H2).secure(provider))
                : http1.with(client -> client.secure(provider));
    }
}
