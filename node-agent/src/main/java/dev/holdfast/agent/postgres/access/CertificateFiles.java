package dev.holdfast.agent.postgres.access;

import dev.holdfast.agent.disk.DurableFile;
import dev.holdfast.agent.postgres.CertificateSettings;
import dev.holdfast.agent.postgres.InternalRole;
import dev.holdfast.agent.postgres.PostgresBinaries;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.platform.tls.CommonName;
import dev.holdfast.platform.tls.PemSocketFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.X509TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ssl.pem.PemContent;

/**
 * Copies the node's certificate files for PostgreSQL, which refuses to start with an invalid file or with a key that
 * others can read. Only a consistent set of files is copied, so a failed renewal leaves the previous one in use. Not
 * thread-safe.
 */
public final class CertificateFiles {

    private static final Logger log = LoggerFactory.getLogger(CertificateFiles.class);

    private static final Duration MAX_EXPIRY_WARNING = Duration.ofDays(14);

    private final CertificateSettings settings;
    private final PostgresBinaries binaries;
    private final InstantSource clock;

    public CertificateFiles(CertificateSettings settings, PostgresBinaries binaries, InstantSource clock) {
        this.settings = settings;
        this.binaries = binaries;
        this.clock = clock;
    }

    /** Returns whether PostgreSQL has files to start with, even if they are outdated. */
    public boolean hasCopies() {
        return Files.exists(settings.identityCopy()) && Files.exists(settings.authoritiesCopy());
    }

    /**
     * Updates the copies, and returns whether they changed.
     *
     * @throws PostgresException if the user's files are unreadable or invalid, in which case the copies keep their
     *     content, or if a copy cannot be written
     */
    public boolean update() throws PostgresException {
        try {
            restrictKey();
            String chain = Files.readString(settings.certificate());
            String key = Files.readString(settings.key());
            String authorities = Files.readString(settings.authorities());
            String identity = chain + "\n" + key;
            if (DurableFile.readIfExists(settings.identityCopy()).equals(Optional.of(identity))
                    && DurableFile.readIfExists(settings.authoritiesCopy()).equals(Optional.of(authorities))) {
                return false;
            }
            X509Certificate certificate = validate(chain, key, authorities);
            if (!Files.isDirectory(settings.directory())) {
                binaries.createDirectory(settings.directory());
            }
            DurableFile.write(settings.authoritiesCopy(), authorities);
            DurableFile.write(settings.identityCopy(), identity);
            log.info(
                    "Installed the PostgreSQL certificate {}, which is valid until {}",
                    certificate.getSerialNumber().toString(16),
                    certificate.getNotAfter().toInstant());
            return true;
        } catch (IOException | GeneralSecurityException | IllegalStateException e) {
            throw new PostgresException(
                    "holdfast.agent.postgres.ssl-cert (" + settings.certificate()
                            + "), ssl-key and ssl-root-cert must be a valid certificate, its key and its authority: "
                            + e,
                    e);
        }
    }

    /**
     * Checks that the certificate in use is not in the last tenth of its validity, or its last 14 days if that is less.
     *
     * @throws PostgresException if it is, or if the copy cannot be read
     */
    public void requireNotExpiring() throws PostgresException {
        X509Certificate certificate;
        try {
            certificate =
                    PemContent.load(settings.identityCopy()).getCertificates().getFirst();
        } catch (IOException | IllegalStateException e) {
            throw new PostgresException("Cannot read " + settings.identityCopy() + ": " + e, e);
        }
        Instant end = certificate.getNotAfter().toInstant();
        Duration tenth =
                Duration.between(certificate.getNotBefore().toInstant(), end).dividedBy(10);
        if (clock.instant().isAfter(end.minus(tenth.compareTo(MAX_EXPIRY_WARNING) < 0 ? tenth : MAX_EXPIRY_WARNING))) {
            throw new PostgresException("the certificate is valid only until " + end
                    + ", after which standbys cannot connect. Replace " + settings.certificate());
        }
    }

    /** Kubernetes makes all files of a volume group-writable when it applies {@code fsGroup}. */
    private void restrictKey() throws IOException {
        Path copy = settings.identityCopy();
        if (Files.isRegularFile(copy, LinkOption.NOFOLLOW_LINKS)
                && !PosixFilePermissions.toString(Files.getPosixFilePermissions(copy))
                        .endsWith("------")) {
            Files.getFileAttributeView(copy, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                    .setPermissions(PosixFilePermissions.fromString("rw-------"));
        }
    }

    /** Checks what the other nodes will check, except the host name. */
    private X509Certificate validate(String chainText, String key, String authorities) throws GeneralSecurityException {
        X509Certificate[] chain = PemContent.of(chainText).getCertificates().toArray(X509Certificate[]::new);
        X509Certificate certificate = chain[0];
        requireMatchingKey(
                certificate, Objects.requireNonNull(PemContent.of(key).getPrivateKey()));
        if (clock.instant().isAfter(certificate.getNotAfter().toInstant())) {
            throw new CertificateException(
                    "the certificate expired at " + certificate.getNotAfter().toInstant());
        }
        // Unlike Java, OpenSSL does not accept an intermediate certificate as a trust anchor.
        if (PemContent.of(authorities).getCertificates().stream()
                .noneMatch(
                        authority -> authority.getSubjectX500Principal().equals(authority.getIssuerX500Principal()))) {
            throw new CertificateException("ssl-root-cert has no root certificate");
        }
        var trust = (X509TrustManager) PemSocketFactory.bundle(chainText, key, authorities)
                .getManagers()
                .getTrustManagers()[0];
        // The JDK uses this authentication type for TLS 1.3.
        trust.checkServerTrusted(chain, "UNKNOWN");
        trust.checkClientTrusted(chain, "UNKNOWN");
        List<String> allowed = settings.commonNamesOf(InternalRole.AGENT);
        if (CommonName.of(certificate).filter(allowed::contains).isEmpty()) {
            throw new CertificateException("the common name must be one of common-names.nodes, " + allowed + " (got "
                    + certificate.getSubjectX500Principal() + ")");
        }
        return certificate;
    }

    private static void requireMatchingKey(X509Certificate certificate, PrivateKey key)
            throws GeneralSecurityException {
        String algorithm = switch (key.getAlgorithm()) {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            default -> key.getAlgorithm();
        };
        Signature signer = Signature.getInstance(algorithm);
        signer.initSign(key);
        signer.update(certificate.getEncoded());
        Signature verifier = Signature.getInstance(algorithm);
        verifier.initVerify(certificate.getPublicKey());
        verifier.update(certificate.getEncoded());
        if (!verifier.verify(signer.sign())) {
            throw new CertificateException("the key does not match the certificate");
        }
    }
}
