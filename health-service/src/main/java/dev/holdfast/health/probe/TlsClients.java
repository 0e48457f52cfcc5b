package dev.holdfast.health.probe;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.traffic.NodeTls;
import dev.holdfast.platform.tls.ClientBundles;
import dev.holdfast.platform.tls.ClientBundles.ResolvedTls;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ApplicationProtocolNegotiator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSessionContext;
import reactor.netty.tcp.SslProvider.GenericSslContextSpec;
import reactor.netty.tcp.SslProvider.SslContextSpec;

/**
 * Creates the TLS clients for one protocol. A client either accepts any certificate, or requires a trusted one for the
 * node's name. That name is the one that the check declares, or else the node's address or the name that gateways use.
 * Thread-safe.
 */
final class TlsClients<C> {

    /** The cache is cleared when it reaches this size, which takes many declaration changes. */
    private static final int MAX_CACHED_CONTEXTS = 1000;

    private final Function<Consumer<SslContextSpec>, C> clientFactory;
    private final Supplier<GenericSslContextSpec<SslContextBuilder>> spec;
    private final ClientBundles bundles;
    private final Map<ContextKey, SslContext> contextCache = new ConcurrentHashMap<>();
    private final SslContext trusted;
    private final SslContext insecure;
    private final C verifying;
    private final C unverifying;

    private record ContextKey(ResolvedTls tls, boolean verify) {}

    /**
     * @param clientFactory creates a client with the given TLS configuration
     * @param spec supplies a new TLS specification for the protocol on each call
     */
    TlsClients(
            Function<Consumer<SslContextSpec>, C> clientFactory,
            Supplier<GenericSslContextSpec<SslContextBuilder>> spec,
            ClientBundles bundles) {
        this.bundles = bundles;
        this.clientFactory = clientFactory;
        this.spec = spec;
        this.trusted = buildContext(spec.get());
        this.insecure = buildContext(
                spec.get().configure(context -> context.trustManager(InsecureTrustManagerFactory.INSTANCE)));
        this.verifying = newClient(trusted, true, Optional.empty());
        this.unverifying = newClient(insecure, false, Optional.empty());
    }

    /** Returns the client for the check. Settings that the check omits default to those that gateways use. */
    C forTarget(CheckTarget target) {
        HealthCheck check = target.check();
        NodeTls existing = target.tls();
        boolean verify = check.verifiesTls();
        if (check.serverName().isEmpty() && existing.equals(NodeTls.DEFAULT)) {
            return verify ? verifying : unverifying;
        }
        SslContext context = contextFor(existing, verify);
        return check.serverName()
                .map(name -> newClient(new ServerNameContext(context, name), verify, check.serverName()))
                .orElseGet(() -> newClient(context, verify, existing.serverName()));
    }

    /** @param name the SNI name; the certificate may match it or the peer name that {@code context} uses */
    private C newClient(SslContext context, boolean verify, Optional<String> name) {
        return clientFactory.apply(tls -> tls.sslContext(context).handlerConfigurator(handler -> {
            SSLParameters parameters = handler.engine().getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm(verify ? "HTTPS" : "");
            name.ifPresent(given -> parameters.setServerNames(List.of(new SNIHostName(given))));
            handler.engine().setSSLParameters(parameters);
        }));
    }

    /** A resumed session skips certificate verification, so each distinct configuration needs its own session cache. */
    private SslContext contextFor(NodeTls tls, boolean verify) {
        if (tls.equals(NodeTls.DEFAULT)) {
            return verify ? trusted : insecure;
        }
        ContextKey key = new ContextKey(bundles.resolve(tls), verify);
        SslContext existing = contextCache.get(key);
        if (existing != null) {
            return existing;
        }
        if (contextCache.size() >= MAX_CACHED_CONTEXTS) {
            contextCache.clear();
        }
        return contextCache.computeIfAbsent(
                key,
                absent -> buildContext(spec.get().configure(context -> {
                    key.tls().keys().ifPresent(context::keyManager);
                    if (verify) {
                        tls.ca().ifPresent(ca -> context.trustManager(new ByteArrayInputStream(ca.getBytes(UTF_8))));
                    } else {
                        context.trustManager(InsecureTrustManagerFactory.INSTANCE);
                    }
                })));
    }

    private static SslContext buildContext(GenericSslContextSpec<SslContextBuilder> spec) {
        try {
            return spec.sslContext();
        } catch (SSLException e) {
            throw new IllegalStateException("could not create a TLS context", e);
        }
    }

    /** Verifies the certificate against a fixed server name instead of the node's address. */
    @SuppressWarnings("deprecation") // Netty has no other type for the negotiator.
    private static final class ServerNameContext extends SslContext {

        private final SslContext context;
        private final String name;

        ServerNameContext(SslContext context, String name) {
            this.context = context;
            this.name = name;
        }

        @Override
        public boolean isClient() {
            return true;
        }

        @Override
        public List<String> cipherSuites() {
            return context.cipherSuites();
        }

        @Override
        public ApplicationProtocolNegotiator applicationProtocolNegotiator() {
            return context.applicationProtocolNegotiator();
        }

        @Override
        public SSLEngine newEngine(ByteBufAllocator buffers) {
            return context.newEngine(buffers, name, 0);
        }

        /** Sessions are resumed by name and port, which nodes may share, so a hash replaces the port. */
        @Override
        public SSLEngine newEngine(ByteBufAllocator buffers, String host, int port) {
            return context.newEngine(buffers, name, Objects.hash(host, port));
        }

        @Override
        public SSLSessionContext sessionContext() {
            return context.sessionContext();
        }
    }
}
