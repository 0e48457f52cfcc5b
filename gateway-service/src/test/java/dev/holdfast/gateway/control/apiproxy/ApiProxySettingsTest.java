package dev.holdfast.gateway.control.apiproxy;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.util.unit.DataSize;

class ApiProxySettingsTest {

    @Test
    void usesDefaults() {
        assertThat(bind(Map.of()))
                .isEqualTo(new ApiProxySettings(
                        Duration.ofSeconds(30), Duration.ofSeconds(2), Duration.ofSeconds(5), DataSize.ofMegabytes(2)));
    }

    @Test
    void bindsPropertyNames() {
        assertThat(bind(Map.of(
                        "holdfast.gateway.api-proxy.request-timeout", "1s",
                        "holdfast.gateway.api-proxy.per-try-timeout", "2ms",
                        "holdfast.gateway.api-proxy.avoid-failed-for", "3s",
                        "holdfast.gateway.api-proxy.max-body", "4KB")))
                .isEqualTo(new ApiProxySettings(
                        Duration.ofSeconds(1), Duration.ofMillis(2), Duration.ofSeconds(3), DataSize.ofKilobytes(4)));
    }

    private static ApiProxySettings bind(Map<String, String> properties) {
        return new Binder(new MapConfigurationPropertySource(properties))
                .bindOrCreate("holdfast.gateway.api-proxy", ApiProxySettings.class);
    }
}
