package dev.holdfast.gateway.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.gateway.routing.Locality;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.ZoneId;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class LocalitySettingsTest {

    @Test
    void hasNoLocalityUnlessConfigured() {
        assertThat(bind(Map.of()).locality()).isEmpty();
        assertThat(bind(Map.of("holdfast.gateway.region", "eu", "holdfast.gateway.zone", "a"))
                        .locality())
                .contains(new Locality(new RegionId("eu"), new ZoneId("a")));
    }

    @Test
    void rejectsIncompleteLocalityAndInvalidNames() {
        assertThatThrownBy(() -> bind(Map.of("holdfast.gateway.zone", "a")))
                .rootCause()
                .hasMessageContaining("holdfast.gateway.region");
        assertThatThrownBy(() -> bind(Map.of("holdfast.gateway.region", "Eu!", "holdfast.gateway.zone", "a")))
                .rootCause()
                .hasMessageContaining("region id");
    }

    private static LocalitySettings bind(Map<String, String> properties) {
        return new Binder(new MapConfigurationPropertySource(properties))
                .bindOrCreate("holdfast.gateway", LocalitySettings.class);
    }
}
