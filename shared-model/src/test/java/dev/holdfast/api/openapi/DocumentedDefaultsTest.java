package dev.holdfast.api.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.traffic.Retries;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class DocumentedDefaultsTest {

    @Test
    void reportsOnlyDefaultsThatDifferFromTheRecord() {
        JsonNode schema = OpenApiDocument.YAML.readTree("""
                properties:
                  maxAttempts: {description: "Attempts. Defaults to `7`."}
                  hedge: {description: "Defaults to `true`."}
                  requestTimeout: {description: "Defaults to `30000ms`."}
                  perTryTimeout: {description: "Defaults to `1s`."}""");

        assertThat(DocumentedDefaults.findWrong(Retries.class, schema))
                .containsExactly(Retries.class.getName() + " defaults maxAttempts to 3, not 7");
    }
}
