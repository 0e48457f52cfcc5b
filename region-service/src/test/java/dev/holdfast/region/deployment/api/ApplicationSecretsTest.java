package dev.holdfast.region.deployment.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.region.declaration.Violations;
import dev.holdfast.region.deployment.model.Release;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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

    @ParameterizedTest
    @CsvSource({"\"hunter2, \"***, release.chart.values[database]", "=hunter2, =***, release.chart.archive.url"})
    void rejectsAMaskInsideAValue(String secret, String mask, String field) {
        ApplicationSecrets.resolve(parse(CHART.replace(secret, mask)), List.of(parse(CHART)), violations);

        assertThatThrownBy(violations::throwIfAny).hasMessageContaining(field);
    }

    @Test
    void restoresAnEarlierVersionFromItsOwnDeployment() {
        Release first = parse(CHART);
        Release second = parse(CHART.replace("\"1\"", "\"2\"").replace("hunter2", "changed"));

        assertThat(ApplicationSecrets.resolve(first.withMaskedSecrets(), List.of(second, first), violations))
                .isEqualTo(first);
    }

    private static Release parse(String json) {
        return HoldfastJson.jsonMapper().readValue(json, Release.class);
    }
}
