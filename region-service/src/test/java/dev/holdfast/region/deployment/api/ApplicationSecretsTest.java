package dev.holdfast.region.deployment.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.region.declaration.Violations;
import dev.holdfast.region.deployment.model.Release;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ApplicationSecretsTest {

    private static final String ARTIFACT = """
            {"version": "1", "environment": {"TOKEN": "hunter2"},
             "artifact": {"url": "https://ada:hunter2@files.example:8443/shop?signature=hunter2", "sha256": "a"}}""";
    private static final String CHART = """
            {"version": "1", "chart": {"values": {"database": {"password": "hunter2"}},
             "archive": {"url": "https://files.example/shop?signature=hunter2", "sha256": "a"}}}""";

    private final Violations violations = new Violations();

    @ParameterizedTest
    @ValueSource(strings = {ARTIFACT, CHART})
    void restoresAMaskedReleaseFromTheLatestOne(String json) {
        Release release = parse(json);
        String masked = HoldfastJson.jsonMapper().writeValueAsString(release.withMaskedSecrets());

        assertThat(masked + release + release.artifact() + release.chart()).doesNotContain("hunter2");
        assertThat(ApplicationSecrets.resolve(parse(masked), Optional.of(release), violations))
                .isEqualTo(release);
        violations.throwIfAny();
    }

    @Test
    void doesNotSendStoredCredentialsToAnotherServer() {
        Release moved =
                parse(ARTIFACT.replace("files.example", "other.example")).withMaskedSecrets();

        ApplicationSecrets.resolve(moved, Optional.of(parse(ARTIFACT)), violations);

        assertThatThrownBy(violations::throwIfAny).hasMessageContaining("release.artifact.url");
    }

    private static Release parse(String json) {
        return HoldfastJson.jsonMapper().readValue(json, Release.class);
    }
}
