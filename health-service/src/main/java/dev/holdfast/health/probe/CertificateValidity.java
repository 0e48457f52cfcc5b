package dev.holdfast.health.probe;

import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import javax.security.auth.x500.X500Principal;

/** The validity period of the certificate in a node's chain that expires first. */
record CertificateValidity(Instant from, Instant until) {

    /** The threshold of {@code CERTIFICATE_EXPIRING} applies unchanged to this lifetime and longer ones. */
    private static final Duration REFERENCE_LIFETIME = Duration.ofDays(90);

    /** Loaded on first use. */
    private static final class PublicAuthorities {

        static final Set<X500Principal> NAMES = load();

        private static Set<X500Principal> load() {
            try {
                TrustManagerFactory factory =
                        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
                factory.init((KeyStore) null);
                return Stream.of(((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers())
                        .map(X509Certificate::getSubjectX500Principal)
                        .collect(Collectors.toUnmodifiableSet());
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("Cannot read the JVM's certificate authorities", e);
            }
        }
    }

    /**
     * Follows the issuers from the node's certificate to an authority that the JVM trusts. A server may also send
     * certificates that no client needs, such as an old cross-signature of that authority.
     *
     * @param presented the node's certificate first
     */
    static CertificateValidity ofChain(List<X509Certificate> presented) {
        List<X509Certificate> remaining = new ArrayList<>(presented);
        X509Certificate earliest = remaining.removeFirst();
        X500Principal issuer = earliest.getIssuerX500Principal();
        while (!remaining.isEmpty() && !PublicAuthorities.NAMES.contains(issuer)) {
            X500Principal subject = issuer;
            Optional<X509Certificate> next = remaining.stream()
                    .filter(certificate -> certificate.getSubjectX500Principal().equals(subject))
                    .max(Comparator.comparing(CertificateValidity::expiryOf));
            if (next.isEmpty()) {
                break;
            }
            remaining.removeIf(
                    certificate -> certificate.getSubjectX500Principal().equals(subject));
            earliest = expiryOf(next.get()).isBefore(expiryOf(earliest)) ? next.get() : earliest;
            issuer = next.get().getIssuerX500Principal();
        }
        return new CertificateValidity(earliest.getNotBefore().toInstant(), expiryOf(earliest));
    }

    private static Instant expiryOf(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }

    /** Returns the days left, scaled up for a lifetime below 90 days: a 6-day certificate with a day left has 15. */
    long scaledDaysLeft(Instant now) {
        double scale = Math.max(
                1,
                (double) REFERENCE_LIFETIME.toSeconds()
                        / Math.max(1, Duration.between(from, until).toSeconds()));
        return (long) (Duration.between(now, until).toSeconds()
                * scale
                / Duration.ofDays(1).toSeconds());
    }
}
