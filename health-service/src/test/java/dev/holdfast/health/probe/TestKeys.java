package dev.holdfast.health.probe;

import dev.holdfast.testing.Keytool;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;

/**
 * Server keys for tests.
 *
 * @param certificate self-signed and valid for 90 days
 */
record TestKeys(KeyManagerFactory keys, X509Certificate certificate) {

    private static final String PASSWORD = "for-this-test";

    private static final String ALIAS = "mykey";

    /** Generates a key with an untrusted certificate for an unrelated name. */
    static KeyManagerFactory selfSigned(Path directory) throws Exception {
        return generate(directory, List.of()).keys();
    }

    /** Generates a key with a certificate for only this host name. */
    static TestKeys of(String name, Path directory) throws Exception {
        return generate(directory, List.of("-ext", "san=dns:" + name));
    }

    private static TestKeys generate(Path directory, List<String> extraArguments) throws Exception {
        Path file = directory.resolve("keys.p12");
        List<String> arguments = new ArrayList<>(List.of(
                "-genkeypair", "-alias", ALIAS, "-keyalg", "EC", "-dname", "CN=somebody-else", "-validity", "90"));
        arguments.addAll(extraArguments);
        Keytool.run(file, PASSWORD, arguments);
        KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, PASSWORD.toCharArray());
        return new TestKeys(keys, (X509Certificate) store.getCertificate(ALIAS));
    }
}
