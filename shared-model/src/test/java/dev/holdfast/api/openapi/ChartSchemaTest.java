package dev.holdfast.api.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Derives the declarations in the chart's schema from the OpenAPI document, so that Helm rejects what the API would. */
class ChartSchemaTest {

    private static final Path FILE = Path.of("../helm/holdfast/values.schema.json");
    private static final JsonMapper JSON = new JsonMapper();
    private static final List<String> CONSTRAINTS =
            List.of("type", "enum", "required", "minimum", "maximum", "minItems", "maxItems", "maxLength");

    /** Patterns for durations and addresses, which the API document identifies only by their example. */
    private static final Map<String, String> PATTERNS =
            Map.of("500ms", "[0-9]+(ns|us|ms|s|m|h|d)|P.+", "10.0.0.7:8080", "[^/ ]+:[0-9]{1,5}");

    private final JsonNode api = OpenApiDocument.YAML.readTree(Path.of("../docs/openapi.yaml"));
    private final ObjectNode definitions = JSON.createObjectNode();

    @Test
    void matchesTheDeclarationsOfTheApi() throws IOException {
        define("#/components/schemas/RegionSpec");
        define("#/components/schemas/ClusterSpec");
        define("#/components/schemas/AlertRuleSpec");
        definitions.set("AlertRuleId", convert(api.requiredAt("/components/schemas/AlertRuleView/properties/id")));
        JsonNode schema = JSON.readTree(FILE);
        if (Boolean.getBoolean("holdfast.docs.write")) {
            schema.withObject("/definitions/api").set("definitions", definitions);
            Files.writeString(FILE, schema.toPrettyString() + "\n");
        }

        assertThat(schema.at("/definitions/api/definitions").equals(definitions))
                .as(
                        "%s is current; regenerate it with: ./mvnw test -pl shared-model -Dtest=ChartSchemaTest -Dholdfast.docs.write",
                        FILE)
                .isTrue();
    }

    /** Adds an API schema and those that it refers to, and returns its reference within the chart's schema. */
    private String define(String reference) {
        String name = reference.substring(reference.lastIndexOf('/') + 1);
        if (!definitions.has(name)) {
            definitions.putObject(name).setAll(convert(api.requiredAt(reference.substring(1))));
        }
        return "#/definitions/api/definitions/" + name;
    }

    private ObjectNode convert(JsonNode source) {
        if (source.has("$ref")) {
            return JSON.createObjectNode()
                    .put("$ref", define(source.path("$ref").asString()));
        }
        ObjectNode schema = ((ObjectNode) source).deepCopy().retain(CONSTRAINTS);
        // Bean Validation matches the whole value. Helm uses RE2, which has no lookaround.
        String pattern = source.path("pattern")
                .asString(PATTERNS.getOrDefault(source.path("example").asString(""), ""));
        if (!pattern.isEmpty() && !pattern.matches(".*\\(\\?<?[=!].*")) {
            schema.put("pattern", "^(?:" + pattern + ")$");
        }
        for (String keyword : List.of("items", "additionalProperties")) {
            if (source.path(keyword).isObject()) {
                schema.set(keyword, convert(source.path(keyword)));
            }
        }
        if (source.has("properties")) {
            ObjectNode properties = schema.put("additionalProperties", false).putObject("properties");
            source.path("properties").forEachEntry((name, property) -> properties.set(name, convert(property)));
        }
        return schema;
    }
}
