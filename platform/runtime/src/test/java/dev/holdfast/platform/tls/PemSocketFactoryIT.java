package dev.holdfast.platform.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.testing.TestCertificate;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.springframework.boot.ssl.SslBundle;

class PemSocketFactoryIT {

    @Test
    void acceptsAFileThatHasTheCertificateAndTheKeyTwice() throws Exception {
        TestCertificate own = TestCertificate.generate("node", "ip:127.0.0.1");
        String combined = own.certificate() + "\n" + own.privateKey() + "\n";

        SslBundle bundle = PemSocketFactory.bundle(combined + combined, combined + combined, own.certificate());

        assertThat(Objects.requireNonNull(bundle.getStores().getKeyStore()).getCertificateChain("ssl"))
                .hasSize(1);
    }
}
