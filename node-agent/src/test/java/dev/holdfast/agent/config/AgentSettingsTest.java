package dev.holdfast.agent.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class AgentSettingsTest {

    @Test
    void appliesDefaults() {
        AgentSettings settings = bind(Map.of());

        assertThat(settings.stateDirectory()).isEqualTo(Path.of("data/agent"));
        assertThat(settings.interval()).isEqualTo(Duration.ofMillis(250));
        assertThat(settings.timings().retryInterval()).isEqualTo(Duration.ofSeconds(5));
        assertThat(settings.timings().isolationTimeout()).isEqualTo(Duration.ofSeconds(10));
        assertThat(settings.timings().confirmationTimeout()).isEqualTo(Duration.ofSeconds(2));
        assertThat(settings.replacedDataRetention()).isEqualTo(Duration.ofDays(1));
        assertThat(settings.replacedDataCopies()).isEqualTo(2);
        assertThat(settings.commandWait()).isEqualTo(Duration.ofSeconds(1));
        assertThat(settings.stopWithAgent()).isFalse();
        assertThat(settings.freezeTolerance()).isEqualTo(Duration.ofSeconds(1));
        assertThat(settings.postgres())
                .isEqualTo(new AgentSettings.Postgres(
                        Path.of("/var/lib/pg"),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        5432,
                        "*",
                        List.of("samenet"),
                        List.of(),
                        "holdfast",
                        Optional.of("secret"),
                        Optional.empty(),
                        true,
                        "prefer",
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        new AgentSettings.CommonNames(List.of(), List.of(), List.of()),
                        Map.of(),
                        Optional.empty(),
                        Optional.empty(),
                        Duration.ofSeconds(3),
                        Duration.ofMinutes(5),
                        Duration.ofSeconds(5),
                        Duration.ofSeconds(30),
                        Duration.ofDays(1),
                        Duration.ofSeconds(30)));
        assertThat(settings.toString()).doesNotContain("secret");
    }

    @Test
    void rejectsStateDirectoryInsideDataDirectory() {
        assertThatThrownBy(() -> bind(Map.of("holdfast.agent.state-directory", "/var/lib/pg/agent")))
                .isInstanceOf(BindException.class)
                .rootCause()
                .hasMessageContaining("state-directory");
    }

    @Test
    void rejectsConfirmationTimeoutAboveIsolationTimeout() {
        assertThatThrownBy(() -> bind(Map.of("holdfast.agent.confirmation-timeout", "11s")))
                .isInstanceOf(BindException.class)
                .rootCause()
                .hasMessageContaining("isolation-timeout");
    }

    @Test
    void rejectsCredentialsThatWouldLockOutTheOtherNodes() {
        Map.of("superuser-access", "false", "ssl-cert", "tls.crt", "password-file", "password")
                .forEach((name, value) -> assertThatThrownBy(
                                () -> bind(Map.of("holdfast.agent.postgres." + name, value)))
                        .rootCause()
                        .hasMessageContaining(name));
    }

    private static AgentSettings bind(Map<String, String> properties) {
        Map<String, String> all = new HashMap<>(Map.of(
                "holdfast.agent.cluster", "orders",
                "holdfast.agent.node", "db-1",
                "holdfast.agent.postgres.data-directory", "/var/lib/pg",
                "holdfast.agent.postgres.password", "secret"));
        all.putAll(properties);
        return new Binder(new MapConfigurationPropertySource(all)).bindOrCreate("holdfast.agent", AgentSettings.class);
    }
}
