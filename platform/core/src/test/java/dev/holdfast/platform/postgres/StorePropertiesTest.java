package dev.holdfast.platform.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class StorePropertiesTest {

    @Test
    void bindsPropertyNamesAndDefaults() {
        assertThat(bind(Map.of())).isEqualTo(new StoreProperties(Duration.ofSeconds(5), List.of()));
        assertThat(bind(Map.of("holdfast.store.observer-ttl", "2s")))
                .isEqualTo(new StoreProperties(Duration.ofSeconds(2), List.of()));
    }

    private static StoreProperties bind(Map<String, String> settings) {
        return new Binder(new MapConfigurationPropertySource(settings))
                .bindOrCreate("holdfast.store", StoreProperties.class);
    }
}
