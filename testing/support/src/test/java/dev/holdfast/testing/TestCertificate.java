package dev.holdfast.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;

/** A self-signed certificate and its private key, both in PEM format. */
public record TestCertificate(String certificate, String privateKey) {

    private static final String PASSWORD = "for-this-test";

    /**
     * Generates a certificate that is valid for 90 days.
     *
     * @param names the subject alternative names in keytool's notation, such as {@code ip:127.0.0.1,dns:localhost}
     */
    public static TestCertificate generate(String commonName, String names)
            throws IOException, InterruptedException, GeneralSecurityException {
        Path directory = Files.createTempDirectory("holdfast-certificate");
        Path store = directory.resolve("keys.p12");
        try {
            List<String> arguments = new ArrayList<>(
                    List.of("-genkeypair -keyalg EC -groupname secp256r1 -alias key -validity 90".split(" ")));
            arguments.addAll(List.of("-dname", "CN=" + commonName, "-ext", "san=" + names));
            Keytool.run(store, PASSWORD, arguments);
            KeyStore keys = KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray());
            return new TestCertificate(
                    pem("CERTIFICATE", keys.getCertificate("key").getEncoded()),
                    pem(
                            "PRIVATE KEY",
                            keys.getKey("key", PASSWORD.toCharArray()).getEncoded()));
        } finally {
            Files.deleteIfExists(store);
            Files.delete(directory);
        }
    }

    /** Returns a bundle that presents this certificate and trusts the given ones. */
    public SslBundle bundleTrusting(TestCertificate... trusted) {
        return SslBundle.of(new PemSslStoreBundle(
                PemSslStoreDetails.forCertificate(certificate).withPrivateKey(privateKey),
                PemSslStoreDetails.forCertificate(concatenate(trusted))));
    }

    /** Writes the files of the bundle, and returns the settings that make it the reloaded bundle of internal TLS. */
    public Map<String, String> install(Path directory, TestCertificate... trusted) throws IOException {
        String prefix = "spring.ssl.bundle.pem.internal.";
        return Map.of(
                "holdfast.tls.bundle",
                "internal",
                "spring.ssl.bundle.watch.file.quiet-period",
                "500ms",
                prefix + "keystore.verify-keys",
                "true",
                prefix + "reload-on-update",
                "true",
                prefix + "keystore.certificate",
                write(directory.resolve("tls.crt"), certificate),
                prefix + "keystore.private-key",
                write(directory.resolve("tls.key"), privateKey),
                prefix + "truststore.certificate",
                write(directory.resolve("ca.crt"), concatenate(trusted)));
    }

    private static String write(Path file, String text) throws IOException {
        return Files.writeString(file, text).toString();
    }

    private static String concatenate(TestCertificate... certificates) {
        return Stream.of(certificates).map(TestCertificate::certificate).collect(Collectors.joining());
    }

    private static String pem(String label, byte[] der) {
        return "-----BEGIN " + label + "-----\n" + Base64.getMimeEncoder().encodeToString(der) + "\n-----END " + label
                + "-----\n";
    }
}
