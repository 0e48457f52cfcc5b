package dev.holdfast.health.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.Test;
import org.mockito.Mockito;

class CertificateValidityTest {

    private static final Instant NOW = Instant.parse("2026-03-01T00:00:00Z");

    private static X509Certificate certificate(String subject, String issuer, int daysLeft) {
        X509Certificate certificate = Mockito.mock(X509Certificate.class);
        Mockito.when(certificate.getSubjectX500Principal()).thenReturn(new X500Principal("CN=" + subject));
        Mockito.when(certificate.getIssuerX500Principal()).thenReturn(new X500Principal("CN=" + issuer));
        Mockito.when(certificate.getNotBefore()).thenReturn(Date.from(NOW.minus(Duration.ofDays(300))));
        Mockito.when(certificate.getNotAfter()).thenReturn(Date.from(NOW.plus(Duration.ofDays(daysLeft))));
        return certificate;
    }

    @Test
    void usesTheIntermediateThatExpiresFirstButNoUnrelatedCertificate() {
        CertificateValidity validity = CertificateValidity.ofChain(List.of(
                certificate("node", "intermediate", 365),
                certificate("unrelated", "root", 1),
                certificate("intermediate", "root", 2)));

        assertThat(validity.scaledDaysLeft(NOW)).isEqualTo(2);
    }

    @Test
    void scalesTheDaysLeftOfAShortLivedCertificate() {
        CertificateValidity sixDays = new CertificateValidity(NOW, NOW.plus(Duration.ofDays(6)));

        assertThat(sixDays.scaledDaysLeft(NOW)).isEqualTo(90);
        assertThat(sixDays.scaledDaysLeft(NOW.plus(Duration.ofDays(5)))).isEqualTo(15);
    }
}
