package dev.holdfast.api.openapi;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The files that are generated from {@code docs/openapi.yaml}: the field reference and part of the chart's schema. */
final class DerivedFiles {

    private static final Path FIELD_REFERENCE = Path.of("../docs/reference/fields.md");
    static final Path CHART_SCHEMA = Path.of("../helm/holdfast/values.schema.json");

    private DerivedFiles() {}

    /** Returns the contents that each file must have. */
    static Map<Path, String> render() {
        JsonNode api = OpenApiDocument.YAML.readTree(Path.of("../docs/openapi.yaml"));
        JsonNode chart = JsonMapper.shared().readTree(CHART_SCHEMA);
        chart.withObject("/definitions/api").set("definitions", ChartSchema.definitionsOf(api));
        return Map.of(FIELD_REFERENCE, FieldReference.render(api), CHART_SCHEMA, chart.toPrettyString() + "\n");
    }

    static void write() throws IOException {
        for (Map.Entry<Path, String> file : render().entrySet()) {
            Files.writeString(file.getKey(), file.getValue());
        }
    }
}
