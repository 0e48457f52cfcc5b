package dev.holdfast.agent.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.model.deployment.HostId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.context.properties.source.MutuallyExclusiveConfigurationPropertiesException;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.util.unit.DataSize;

class HostSettingsTest {

    @Test
    void appliesDefaults() {
        Binder binder = new Binder(new MapConfigurationPropertySource(Map.of("holdfast.agent.host", "host-1")));

        assertThat(binder.bindOrCreate("holdfast.agent", HostSettings.class))
                .isEqualTo(new HostSettings(
                        new HostId("host-1"),
                        Path.of("data/agent"),
                        Optional.empty(),
                        false,
                        DataSize.ofGigabytes(1),
                        Duration.ofMinutes(10)));
    }

    @Test
    void hostAndPostgresModesAreMutuallyExclusive() {
        MockEnvironment both = new MockEnvironment()
                .withProperty("holdfast.agent.host", "host-1")
                .withProperty("holdfast.agent.cluster", "orders");

        assertThatThrownBy(() -> new HostConfiguration(both))
                .isInstanceOf(MutuallyExclusiveConfigurationPropertiesException.class)
                .hasMessageContainingAll("holdfast.agent.host", "holdfast.agent.cluster");
    }
}
