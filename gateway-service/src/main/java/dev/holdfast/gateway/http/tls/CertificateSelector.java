package dev.holdfast.gateway.http.tls;

import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.reactor.netty.NettyServerCustomizer;
import org.springframework.boot.reactor.netty.SslServerCustomizer;
import org.springframework.boot.ssl.NoSuchSslBundleException;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.web.server.Http2;
import org.springframework.boot.web.server.Ssl;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import reactor.netty.http.server.HttpServer;
import reactor.netty.tcp.SslProvider;

/**
 * Selects the certificate of a TLS connection by the server name that the client requests (RFC 6066, section 3).
 * Spring Boot's own selection knows only the exact names in its configuration. Thread-safe.
 *
 * <p>Names are compared without regard to case, and a wildcard stands for one label (RFC 9525, section 6.3). Among the
 * certificates that match, the first criterion that differs decides: one that is currently valid, an exact name, a
 * configured {@code server-name}, and the order of the settings, with the default certificate last.
 */
public final class CertificateSelector implements NettyServerCustomizer {

    private static final Logger log = LoggerFactory.getLogger(CertificateSelector.class);

    /** The tag of {@code dNSName} in a {@code GeneralName} (RFC 5280, section 4.2.1.6). */
    private static final Integer DNS_NAME = 2;

    private final TlsSettings settings;
    private final SslBundles bundles;
    private final @Nullable Http2 http2;
    private final InstantSource clock;

    /** By bundle name, in order of preference. Guarded by this. */
    private final Map<String, Identity> identities = new LinkedHashMap<>();

    private volatile Index index;

    /** @param certificates the leaf certificates; a key store can have one for each key algorithm */
    private record Identity(SslProvider provider, List<X509Certificate> certificates, Set<String> names) {

        boolean isValidAt(Instant now) {
            return certificates.stream()
                    .anyMatch(certificate ->
                            !now.isBefore(certificate.getNotBefore().toInstant())
                                    && !now.isAfter(certificate.getNotAfter().toInstant()));
        }
    }

    /** @param byName the candidates in order of preference, for each lower-case name or {@code *.domain} */
    private record Index(Map<String, List<Identity>> byName, Identity fallback) {}

    /**
     * Loads the certificates, and follows their renewals.
     *
     * @throws NoSuchSslBundleException if the settings name a bundle that does not exist
     */
    public CertificateSelector(TlsSettings settings, SslBundles bundles, @Nullable Http2 http2, InstantSource clock) {
        this.settings = settings;
        this.bundles = bundles;
        this.http2 = http2;
        this.clock = clock;
        List<String> names = Stream.concat(
                        settings.serverNameBundles().stream().map(TlsSettings.ServerNameBundle::bundle),
                        Stream.of(settings.bundle()))
                .distinct()
                .toList();
        synchronized (this) {
            for (String name : names) {
                bundles.addBundleUpdateHandler(name, renewed -> reload(name));
                identities.put(name, load(name));
            }
            index = buildIndex();
        }
    }

    /** Leaves a server without TLS unchanged, because the plain HTTP port shares the customizers of the data port. */
    @Override
    public HttpServer apply(HttpServer server) {
        return server.configuration().isSecure()
                ? server.secure(
                        tls -> tls.sslContext(index.fallback().provider().getSslContext())
                                .setSniAsyncMappings((name, result) ->
                                        result.setSuccess(select(name).provider())))
                : server;
    }

    private Identity select(@Nullable String serverName) {
        Index current = index;
        if (serverName == null) {
            return current.fallback();
        }
        String name = serverName.toLowerCase(Locale.ROOT);
        List<Identity> candidates = new ArrayList<>(current.byName().getOrDefault(name, List.of()));
        int dot = name.indexOf('.');
        if (dot > 0) {
            candidates.addAll(current.byName().getOrDefault("*" + name.substring(dot), List.of()));
        }
        Instant now = clock.instant();
        return candidates.stream()
                .filter(candidate -> candidate.isValidAt(now))
                .findFirst()
                .orElse(candidates.isEmpty() ? current.fallback() : candidates.getFirst());
    }

    private synchronized void reload(String bundle) {
        identities.put(bundle, load(bundle));
        index = buildIndex();
    }

    private Index buildIndex() {
        MultiValueMap<String, Identity> byName = new LinkedMultiValueMap<>();
        for (TlsSettings.ServerNameBundle entry : settings.serverNameBundles()) {
            Identity identity = Objects.requireNonNull(identities.get(entry.bundle()));
            if (!entry.serverName().isEmpty()) {
                byName.add(entry.serverName().toLowerCase(Locale.ROOT), identity);
            } else if (identity.names().isEmpty()) {
                log.warn("The certificate of SSL bundle {} has no DNS names; set a server-name for it", entry.bundle());
            }
        }
        identities.values().forEach(identity -> identity.names().forEach(name -> byName.add(name, identity)));
        return new Index(byName, Objects.requireNonNull(identities.get(settings.bundle())));
    }

    private Identity load(String name) {
        SslBundle bundle = bundles.getBundle(name);
        // Spring Boot applies the bundle's protocols and ciphers, and offers HTTP/2 if it is enabled.
        HttpServer configured =
                new SslServerCustomizer(http2, Ssl.ClientAuth.NONE, bundle, Map.of()).apply(HttpServer.create());
        try {
            List<X509Certificate> certificates = leafCertificates(bundle);
            return new Identity(
                    Objects.requireNonNull(configured.configuration().sslProvider()),
                    certificates,
                    dnsNames(certificates));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Cannot read the certificate of SSL bundle " + name, e);
        }
    }

    private static List<X509Certificate> leafCertificates(SslBundle bundle) throws KeyStoreException {
        KeyStore keys = bundle.getStores().getKeyStore();
        if (keys == null) {
            throw new KeyStoreException("the bundle has no keystore");
        }
        String selected = bundle.getKey().getAlias();
        List<X509Certificate> certificates = new ArrayList<>();
        for (String alias : selected == null ? Collections.list(keys.aliases()) : List.of(selected)) {
            if (keys.isKeyEntry(alias) && keys.getCertificate(alias) instanceof X509Certificate certificate) {
                certificates.add(certificate);
            }
        }
        return certificates;
    }

    private static Set<String> dnsNames(List<X509Certificate> certificates) throws CertificateParsingException {
        Set<String> names = new HashSet<>();
        for (X509Certificate certificate : certificates) {
            for (List<?> name :
                    Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(), List.<List<?>>of())) {
                if (DNS_NAME.equals(name.getFirst()) && name.get(1) instanceof String dnsName) {
                    names.add(dnsName.toLowerCase(Locale.ROOT));
                }
            }
        }
        return names;
    }
}
