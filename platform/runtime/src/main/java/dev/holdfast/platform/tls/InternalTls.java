package dev.holdfast.platform.tls;

import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;

/**
 * The client side of TLS to other Holdfast processes. After the SSL bundle is reloaded, new connections use its new
 * certificate and authorities. Thread-safe.
 */
public final class InternalTls {

    private static final Logger log = LoggerFactory.getLogger(InternalTls.class);

    private record Loaded(SSLContext context, SSLSocketFactory sockets, Instant expiresAt) {}

    private volatile Loaded current;
    private final SSLContext context;

    /**
     * Loads the bundle, and follows its updates.
     *
     * @throws IllegalArgumentException if the bundle does not exist, or lacks a private key or a trust store
     */
    public InternalTls(SslBundles bundles, String name, ServerNames serverNames) {
        if (!bundles.getBundleNames().contains(name)) {
            throw new IllegalArgumentException("holdfast.tls.bundle must name a bundle under spring.ssl.bundle, one of "
                    + bundles.getBundleNames() + " (got " + name + ")");
        }
        current = load(name, bundles.getBundle(name), serverNames);
        context = new ForwardingSslContext(() -> current.context());
        bundles.addBundleUpdateHandler(name, bundle -> {
            current = load(name, bundle, serverNames);
            log.info("Reloaded the SSL bundle {}; its certificate is valid until {}", name, current.expiresAt());
        });
    }

    /** Returns the context for clients that create an {@code SSLEngine} for each connection. */
    public SSLContext context() {
        return context;
    }

    /** Returns the same factory until the next reload, because {@code HttpsURLConnection} pools by its identity. */
    public SSLSocketFactory socketFactory() {
        return current.sockets();
    }

    /** Returns when this process's certificate expires. */
    public Instant expiresAt() {
        return current.expiresAt();
    }

    private static Loaded load(String name, SslBundle bundle, ServerNames serverNames) {
        try {
            // Without a trust store, any public certificate authority could vouch for a client or server.
            if (bundle.getStores().getTrustStore() == null) {
                throw new IllegalArgumentException("The SSL bundle " + name + " of holdfast.tls.bundle must have a"
                        + " truststore with the certificate authority of the other processes");
            }
            Instant expiresAt = earliestExpiry(bundle.getStores().getKeyStore())
                    .orElseThrow(() -> new IllegalArgumentException("The SSL bundle " + name
                            + " of holdfast.tls.bundle must have a keystore with a certificate and its private key"));
            var authorities = (X509ExtendedTrustManager) bundle.getManagers().getTrustManagers()[0];
            SSLContext context = SSLContext.getInstance(bundle.getProtocol());
            context.init(
                    bundle.getManagers().getKeyManagers(),
                    new TrustManager[] {new ServerNameTrustManager(authorities, serverNames)},
                    null);
            return new Loaded(context, context.getSocketFactory(), expiresAt);
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("Cannot load the SSL bundle " + name + ": " + e.getMessage(), e);
        }
    }

    private static Optional<Instant> earliestExpiry(@Nullable KeyStore keys) throws GeneralSecurityException {
        if (keys == null) {
            return Optional.empty();
        }
        List<Instant> expiries = new ArrayList<>();
        for (String alias : Collections.list(keys.aliases())) {
            if (keys.isKeyEntry(alias) && keys.getCertificate(alias) instanceof X509Certificate certificate) {
                expiries.add(certificate.getNotAfter().toInstant());
            }
        }
        return expiries.stream().min(Comparator.naturalOrder());
    }
}
