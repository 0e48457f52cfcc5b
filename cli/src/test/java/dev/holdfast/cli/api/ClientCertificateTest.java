package dev.holdfast.cli.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.Arrays;
import java.util.Base64;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientCertificateTest {

    /** @param offset where the PKCS #1 or SEC 1 key starts in the JDK's PKCS #8 encoding */
    @ParameterizedTest
    @CsvSource({"EC, 256, EC PRIVATE KEY, 28", "RSA, 2048, RSA PRIVATE KEY, 26", "EC, 256, PRIVATE KEY, 0"})
    void readsEachKeyFormat(String algorithm, int bits, String label, int offset) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(bits);
        KeyPair pair = generator.generateKeyPair();
        byte[] pkcs8 = pair.getPrivate().getEncoded();
        String body = Base64.getMimeEncoder().encodeToString(Arrays.copyOfRange(pkcs8, offset, pkcs8.length));
        String pem = "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n";

        assertThat(ClientCertificate.parseKey(pem, pair.getPublic())).isEqualTo(pair.getPrivate());
    }
}
