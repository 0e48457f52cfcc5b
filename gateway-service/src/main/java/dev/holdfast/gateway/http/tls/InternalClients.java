package dev.holdfast.gateway.http.tls;

import dev.holdfast.model.network.Endpoint;
import dev.holdfast.platform.client.Credentials;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslHandler;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import reactor.netty.http.client.HttpClient;

/** Configures the Reactor Netty clients that call control services and agents. */
public final class InternalClients {

    /** A frozen server still accepts connections, and Reactor Netty would wait 10 s for its handshake. */
    private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(3);

    private InternalClients() {}

    /** Returns {@code client} with this process's certificate and authorities, if TLS is enabled, and short DNS TTLs. */
    public static HttpClient configure(HttpClient client, Credentials credentials) {
        HttpClient resolving = client.resolver(dns -> dns.cacheMaxTimeToLive(Endpoint.MAX_DNS_TTL));
        return credentials.tls().map(tls -> secure(resolving, tls.context())).orElse(resolving);
    }

    private static HttpClient secure(HttpClient client, SSLContext context) {
        JdkSslContext netty = new JdkSslContext(
                context,
                true,
                null,
                IdentityCipherSuiteFilter.INSTANCE,
                ApplicationProtocolConfig.DISABLED,
                ClientAuth.NONE,
                null,
                false);
        return client.secure(tls -> tls.sslContext(netty)
                .handshakeTimeout(HANDSHAKE_TIMEOUT)
                .handlerConfigurator(InternalClients::verifyHostName));
    }

    /** Netty verifies host names by default only with the contexts that its own builder creates. */
    private static void verifyHostName(SslHandler handler) {
        SSLParameters parameters = handler.engine().getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        handler.engine().setSSLParameters(parameters);
    }
}
