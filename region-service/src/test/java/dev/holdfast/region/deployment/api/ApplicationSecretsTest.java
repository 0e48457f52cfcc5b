package dev.holdfast.region.deployment.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.region.declaration.Violations;
import dev.holdfast.region.deployment.model.Release;
import java.util.List;
import org.junit.jupiter.api.Test;

class ApplicationSecretsTest {

    private static final String ARTIFACT = """
            {"version": "1", "environment": {"TOKEN": "hunter2"},
             "artifact": {"url": "https://ada:hunter2@files.example:8443/shop?signature=hunter2", "sha256": "a"}}""";

    private final Violations violations = new Violations();

    @Test
    void restoresAMaskedReleaseFromTheLatestOne() {
        Release release = parse(ARTIFACT);
        String masked = HoldfastJson.jsonMapper().writeValueAsString(release.withMaskedSecrets());

        assertThat(masked + release + release.artifact()).doesNotContain("hunter2");
        assertThat(ApplicationSecrets.resolve(parse(masked), List.of(release), violations))
                .isEqualTo(release);
        violations.throwIfAny();
    }

    @Test
    void doesNotSendStoredCredentialsToAnotherServer() {
        Release moved =
                parse(ARTIFACT.replace("files.example", "other.example")).withMaskedSecrets();

        ApplicationSecrets.resolve(moved, List.of(parse(ARTIFACT)), violations);

        assertThatThrownBy(violations::throwIfAny).hasMessageContaining("release.artifact.url");
    }

    @Test
    void rejectsAMaskInsideAValue() {
        ApplicationSecrets.resolve(parse(ARTIFACT.replace("=hunter2", "=***")), List.of(parse(ARTIFACT)), violations);

        assertThatThrownBy(violations::throwIfAny).hasMessageContaining("release.artifact.url");
    }

    @Test
    void restoresAnEarlierVersionFromItsOwnDeployment() {
        Release first = parse(ARTIFACT);
        Release second = parse(ARTIFACT.replace("\"1\"", "\"2\"").replace("hunter2", "changed"));

        assertThat(ApplicationSecrets.resolve(first.withMaskedSecrets(), List.of(second, first), violations))
                .isEqualTo(first);
    }

    private static Release parse(String json) {
        return HoldfastJson.jsonMapper().readValue(json, Release.class);
    }
}
