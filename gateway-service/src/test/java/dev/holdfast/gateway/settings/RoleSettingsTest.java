package dev.holdfast.gateway.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.gateway.settings.RoleSettings.Role;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class RoleSettingsTest {

    @Test
    void defaultsToRegional() {
        assertThat(bind(Map.of())).isEqualTo(new RoleSettings(Role.REGIONAL, ""));
        assertThat(bind(Map.of("holdfast.gateway.role", "GLOBAL", "holdfast.gateway.regional-gateways", "gateways")))
                .isEqualTo(new RoleSettings(Role.GLOBAL, "gateways"));
    }

    @ParameterizedTest
    @CsvSource({"GLOBAL, ''", "REGIONAL, gateways", "GLOBAL, Gate ways"})
    void rejectsInvalidRegionalGatewaysForRole(String role, String gateways) {
        assertThatThrownBy(() ->
                        bind(Map.of("holdfast.gateway.role", role, "holdfast.gateway.regional-gateways", gateways)))
                .rootCause()
                .isInstanceOf(IllegalArgumentException.class);
    }

    private static RoleSettings bind(Map<String, String> properties) {
        return new Binder(new MapConfigurationPropertySource(properties))
                .bindOrCreate("holdfast.gateway", RoleSettings.class);
    }
}
