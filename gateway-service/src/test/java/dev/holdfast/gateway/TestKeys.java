package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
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
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString()));
        command.addAll(List.of(arguments));
        command.addAll(List.of("-storetype", "PKCS12", "-keystore", store.toString(), "-storepass", PASSWORD));
        Process keytool = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String output = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        assertThat(keytool.waitFor()).isZero();
        return output;
    }
}
