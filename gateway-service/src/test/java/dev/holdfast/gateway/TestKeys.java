package dev.holdfast.gateway;

import dev.holdfast.testing.Keytool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Creates PKCS 12 key stores with a self-signed certificate. */
final class TestKeys {

    static final String PASSWORD = "for-this-test";

    private TestKeys() {}

    /**
     * Creates a key store.
     *
     * @param name the certificate's common name and DNS name
     */
    static void create(Path store, String name) throws IOException, InterruptedException {
        keytool(store, "-genkeypair", "-keyalg", "EC", "-dname", "CN=" + name, "-ext", "san=dns:" + name);
    }

    /** Creates a key store whose certificate has a common name and is for other DNS names. */
    static void createFor(Path store, String commonName, String... dnsNames) throws IOException, InterruptedException {
        String names = "san=dns:" + String.join(",dns:", dnsNames);
        keytool(store, "-genkeypair", "-keyalg", "EC", "-dname", "CN=" + commonName, "-ext", names);
    }

    /** Creates a key store whose certificate has expired. */
    static void createExpired(Path store, String... dnsNames) throws IOException, InterruptedException {
        String names = "san=dns:" + String.join(",dns:", dnsNames);
        keytool(store, "-genkeypair", "-keyalg", "EC", "-dname", "CN=expired", "-ext", names, "-startdate", "-1y");
    }

    /** Returns the certificate in PEM format. */
    static String certificate(Path store) throws IOException, InterruptedException {
        return keytool(store, "-exportcert", "-rfc");
    }

    private static String keytool(Path store, String... arguments) throws IOException, InterruptedException {
        return Keytool.run(store, PASSWORD, List.of(arguments));
    }
}
