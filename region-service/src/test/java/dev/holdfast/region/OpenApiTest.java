package dev.holdfast.region;

import static org.assertj.core.api.Assertions.assertThat;

import com.jayway.jsonpath.DocumentContext;
import com.jayway.jsonpath.JsonPath;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.openapi.OpenApiDocument;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class OpenApiTest extends ApiTest {

    @Test
    void matchesOpenApiDocument() throws Exception {
        OpenApiDocument.assertMatches(
                "region-service", get("/v3/api-docs").getResponse().getContentAsString());
    }

    @Test
    void documentsWriteParametersAndErrors() {
        String put = "$.paths['/api/v1/clusters/{id}'].put";
        JsonNode document = HoldfastJson.yamlMapper().readTree(Path.of("..", "docs", "openapi.yaml"));

        DocumentContext api = JsonPath.parse(document.toString());
        assertThat(api.read(put + ".summary", String.class)).isEqualTo("Create or replace a cluster");
        assertThat(get("/v3/api-docs"))
                .hasStatusOk()
                .bodyJson()
                .extractingPath(put + ".parameters[*].name")
                .asArray()
                .containsExactlyInAnyOrder(
                        "id",
                        "force",
                        "reason",
                        "confirm",
                        "owner",
                        "takeOwnership",
                        "If-Match",
                        "If-None-Match",
                        "Idempotency-Key",
                        "dryRun");
        assertThat(api.read(put + ".responses.422.$ref", String.class)).isEqualTo("#/components/responses/Problem422");
        assertThat(api.read(
                        "$.components.responses.Problem422.content['application/problem+json'].schema.$ref",
                        String.class))
                .isEqualTo("#/components/schemas/Problem");
        assertThat(api.read(
                        put + ".requestBody.content['application/yaml'].example.synchronization.path", String.class))
                .isEqualTo("/health");
        assertThat(api.read("$.paths['/api/v1/journal/stream'].get.summary", String.class))
                .isNotBlank();

        JsonNode schemas = document.at("/components/schemas");
        assertThat(schemas.at("/Problem/properties").propertyNames()).contains("errors");
        assertThat(schemas.at("/ClusterStatus/properties/primary/$ref").asString())
                .isEqualTo("#/components/schemas/PrimaryView");
        assertThat(schemas.at("/NodeSpec/properties").propertyNames()).contains("agent", "priority", "nofailover");
        assertThat(schemas.at("/NodeSpec/properties/agent/type").asString()).isEqualTo("string");
        assertThat(schemas.at("/ClusterSpec").toString()).contains("PostgresClusterSpec");
    }
}
