package dev.holdfast.failover.publication.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class PublicationSettingsTest {

    private static final String DNS = "holdfast.failover.dns";

    @Test
    void hasExpectedDefaults() {
        assertThat(bind("holdfast.failover.publication", PublicationSettings.class, Map.of()))
                .isEqualTo(new PublicationSettings(
                        Duration.ofSeconds(30), Duration.ofMillis(500), Duration.ofSeconds(30)));
        assertThat(dns(Map.of()))
                .isEqualTo(new DnsSettings(
                        Optional.empty(),
                        53,
                        Optional.empty(),
                        DnsSettings.Algorithm.HMAC_SHA256,
                        Optional.empty(),
                        Optional.empty(),
                        Duration.ofSeconds(2)));
        assertThat(dns(Map.of()).toServer()).isEmpty();
        assertThat(bind("holdfast.failover.kubernetes", KubernetesPublicationSettings.class, Map.of()))
                .isEqualTo(new KubernetesPublicationSettings(false, Duration.ofSeconds(2)));
    }

    @Test
    void bindsAllProperties() {
        assertThat(bind(
                        "holdfast.failover.publication",
                        PublicationSettings.class,
                        Map.of(
                                "holdfast.failover.publication.resync-interval", "1m",
                                "holdfast.failover.publication.retry-delay", "1s",
                                "holdfast.failover.publication.max-retry-delay", "2s")))
                .isEqualTo(
                        new PublicationSettings(Duration.ofMinutes(1), Duration.ofSeconds(1), Duration.ofSeconds(2)));
        assertThat(bind(
                        "holdfast.failover.kubernetes",
                        KubernetesPublicationSettings.class,
                        Map.of(
                                "holdfast.failover.kubernetes.enabled", "true",
                                "holdfast.failover.kubernetes.timeout", "4s")))
                .isEqualTo(new KubernetesPublicationSettings(true, Duration.ofSeconds(4)));
        assertThat(dns(Map.of(
                        DNS + ".server", "ns.example.org",
                        DNS + ".port", "5353",
                        DNS + ".key-name", "holdfast",
                        DNS + ".algorithm", "hmac-sha512",
                        DNS + ".secret", "c2VjcmV0",
                        DNS + ".timeout", "3s")))
                .isEqualTo(new DnsSettings(
                        Optional.of("ns.example.org"),
                        5353,
                        Optional.of("holdfast"),
                        DnsSettings.Algorithm.HMAC_SHA512,
                        Optional.of("c2VjcmV0"),
                        Optional.empty(),
                        Duration.ofSeconds(3)));
    }

    @Test
    void readsSecretFromFileAndOmitsItFromToString(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("secret"), "c2VjcmV0\n");

        DnsSettings inFile =
                dns(Map.of(DNS + ".server", "ns", DNS + ".key-name", "k", DNS + ".secret-file", file.toString()));

        assertThat(inFile.toServer()).isPresent();
        assertThat(dns(Map.of(DNS + ".server", "ns", DNS + ".key-name", "k", DNS + ".secret", "c2VjcmV0"))
                        .toString())
                .doesNotContain("c2VjcmV0");
    }

    @ParameterizedTest
    @CsvSource({
        ", c2VjcmV0, , key-name",
        "k, , , secret",
        "k, c2VjcmV0, /etc/secret, secret",
    })
    void serverRequiresKeyNameAndExactlyOneSecret(String keyName, String secret, String file, String expectedProperty) {
        Map<String, String> properties = new HashMap<>();
        properties.put(DNS + ".server", "ns");
        putIfNotNull(properties, "key-name", keyName);
        putIfNotNull(properties, "secret", secret);
        putIfNotNull(properties, "secret-file", file);

        assertThatThrownBy(() -> dns(properties))
                .isInstanceOf(BindException.class)
                .rootCause()
                .hasMessageContaining(DNS + "." + expectedProperty);
    }

    @Test
    void invalidOrUnreadableSecretFailsStartup() {
        DnsSettings notBase64 = dns(Map.of(DNS + ".server", "ns", DNS + ".key-name", "k", DNS + ".secret", "?"));
        DnsSettings noFile =
                dns(Map.of(DNS + ".server", "ns", DNS + ".key-name", "k", DNS + ".secret-file", "/nowhere/secret"));

        assertThatThrownBy(notBase64::toServer).hasMessageContaining("not Base64");
        assertThatThrownBy(noFile::toServer).hasMessageContaining(DNS + ".secret-file");
    }

    private static void putIfNotNull(Map<String, String> properties, String name, String value) {
        if (value != null) {
            properties.put(DNS + "." + name, value);
        }
    }

    private static DnsSettings dns(Map<String, String> properties) {
        return bind(DNS, DnsSettings.class, properties);
    }

    private static <T> T bind(String prefix, Class<T> type, Map<String, String> properties) {
        return new Binder(new MapConfigurationPropertySource(properties)).bindOrCreate(prefix, type);
    }
}
