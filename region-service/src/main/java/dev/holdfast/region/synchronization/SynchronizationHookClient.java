package dev.holdfast.region.synchronization;

import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.traffic.NodeTls;
import dev.holdfast.platform.tls.ClientBundles;
import dev.holdfast.platform.tls.ClientBundles.ResolvedTls;
import dev.holdfast.region.synchronization.JoiningNode.HookRequest;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.springframework.boot.ssl.NoSuchSslBundleException;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;
import org.springframework.stereotype.Component;

/** Calls the synchronization hook of nodes. Ignores response bodies. Thread-safe. */
@Component
final class SynchronizationHookClient implements AutoCloseable {

    /** The result of one hook call. */
    record Result(boolean isSynchronized, String detail) {}

    private static final int OK = 200;

    /** The timeout of the hook also applies to connecting, if it is shorter. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    /**
     * One client, with its own thread, is cached per TLS configuration. The cache is cleared at this size, which takes
     * many configuration changes.
     */
    private static final int MAX_CACHED_CLIENTS = 100;

    private final Map<ResolvedTls, HttpClient> clients = new ConcurrentHashMap<>();
    private final ClientBundles bundles;

    SynchronizationHookClient(ClientBundles bundles) {
        this.bundles = bundles;
    }

    /** Calls the hook once, within its timeout. Failures are returned as a result, not thrown. */
    Result call(HookRequest hook) throws InterruptedException {
        try {
            HttpRequest request = HttpRequest.newBuilder(hook.uriAt(connectAddress(hook)))
                    .timeout(hook.timeout())
                    .header("User-Agent", "holdfast-synchronization")
                    .build();
            HttpResponse<InputStream> response = clientFor(
                            bundles.resolve(hook.tls().orElse(NodeTls.DEFAULT)))
                    .send(request, HttpResponse.BodyHandlers.ofInputStream());
            // Closing the stream early discards a body that can be long or endless.
            response.body().close();
            return new Result(response.statusCode() == OK, response.statusCode() + " from GET " + hook.uri());
        } catch (HttpTimeoutException e) {
            return new Result(false, "no response from GET " + hook.uri() + " within " + hook.timeout());
        } catch (IllegalArgumentException | IllegalStateException | NoSuchSslBundleException e) {
            return new Result(false, "cannot send GET " + hook.uri() + ": " + e.getMessage());
        } catch (IOException e) {
            return new Result(
                    false,
                    "no response from GET " + hook.uri() + ": " + e.getClass().getSimpleName());
        }
    }

    @Override
    public void close() {
        clients.values().forEach(HttpClient::shutdownNow);
    }

    /**
     * The JDK client uses the configured server name only if the URL contains no host name, so the address is resolved
     * to an IP literal.
     */
    private static Endpoint connectAddress(HookRequest hook) throws UnknownHostException {
        Endpoint address = hook.address();
        return hook.tls().flatMap(NodeTls::serverName).isPresent()
                ? new Endpoint(InetAddress.getByName(address.host()).getHostAddress(), address.port())
                : address;
    }

    private HttpClient clientFor(ResolvedTls tls) {
        if (clients.size() >= MAX_CACHED_CLIENTS && !clients.containsKey(tls)) {
            // In-flight calls retain their client, and each client shuts down when it is no longer referenced.
            clients.clear();
        }
        return clients.computeIfAbsent(tls, SynchronizationHookClient::newClient);
    }

    private static HttpClient newClient(ResolvedTls tls) {
        SSLContext context = newContext(tls);
        SSLParameters parameters = context.getDefaultSSLParameters();
        tls.settings().serverName().ifPresent(name -> parameters.setServerNames(List.of(new SNIHostName(name))));
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                .connectTimeout(CONNECT_TIMEOUT)
                .sslContext(context)
                .sslParameters(parameters)
                .build();
    }

    private static TrustManager[] trustManagers(Optional<String> ca) {
        SslStoreBundle trusted = ca.<SslStoreBundle>map(
                        pem -> new PemSslStoreBundle(null, PemSslStoreDetails.forCertificate(pem)))
                .orElse(SslStoreBundle.NONE);
        return SslBundle.of(trusted).getManagers().getTrustManagers();
    }

    private static SSLContext newContext(ResolvedTls tls) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    tls.keys().map(KeyManagerFactory::getKeyManagers).orElse(null),
                    tls.settings().verify()
                            ? trustManagers(tls.settings().ca())
                            : new TrustManager[] {new TrustAllManager()},
                    null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("TLS is not available in this JVM", e);
        }
    }

    /** For clusters that disable certificate verification. An extended manager also skips host name checks. */
    private static final class TrustAllManager extends X509ExtendedTrustManager {

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
