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

    /** Returns the certificate in PEM format. */
    static String certificate(Path store) throws IOException, InterruptedException {
        return keytool(store, "-exportcert", "-rfc");
    }

    private static String keytool(Path store, String... arguments) throws IOException, InterruptedException {
        return Keytool.run(store, PASSWORD, List.of(arguments));
    }
}
