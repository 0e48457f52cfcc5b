package dev.holdfast.api.openapi;

import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Derives the declarations in the chart's schema from the OpenAPI document, so that Helm rejects what the API would. */
final class ChartSchema {

    private static final List<String> KEYWORDS = List.of(
            "description", "type", "enum", "minimum", "maximum", "minItems", "maxItems", "maxLength", "maxProperties");

    private final JsonNode api;
    private final ObjectNode definitions = JsonNodeFactory.instance.objectNode();

    ChartSchema(JsonNode api) {
        this.api = api;
    }

    /** Returns the contents of {@code /definitions/api/definitions}. Lowercase names are for the handwritten part. */
    static ObjectNode definitionsOf(JsonNode api) {
        ChartSchema chart = new ChartSchema(api);
        chart.definitions.putObject("region").setAll(chart.convert(chart.body("regions")));
        chart.definitions.putObject("cluster").setAll(chart.convert(chart.body("clusters")));
        chart.definitions.putObject("drPlan").setAll(chart.convert(chart.body("dr-plans")));
        chart.definitions.putObject("alertRule").setAll(chart.convert(chart.body("alert-rules")));
        chart.definitions.set(
                "alertRuleId", chart.convert(chart.put("alert-rules").requiredAt("/parameters/0/schema")));
        // The chart declares these fields of the PostgreSQL clusters that it runs from other values.
        ObjectNode postgresql = chart.convert(api.requiredAt("/components/schemas/PostgresClusterSpec"));
        postgresql.withObjectProperty("properties").remove(List.of("type", "id", "check", "hba", "nodes"));
        chart.definitions.set("postgresql", postgresql);
        // The API converts these to strings, which are all that generated clients need.
        for (JsonNode cluster : List.of(postgresql, chart.definitions.required("PostgresClusterSpec"))) {
            cluster.withObject("/properties/parameters/additionalProperties")
                    .putArray("type")
                    .add("string")
                    .add("number")
                    .add("boolean");
        }
        return chart.definitions;
    }

    private JsonNode put(String collection) {
        return api.required("paths").required("/api/v1/" + collection + "/{id}").required("put");
    }

    private JsonNode body(String collection) {
        return put(collection).requiredAt("/requestBody/content/application~1json/schema");
    }

    /** Converts a schema to JSON Schema draft 7, and defines those that it refers to. */
    ObjectNode convert(JsonNode source) {
        ObjectNode schema = ((ObjectNode) source).deepCopy().retain(KEYWORDS);
        if (source.has("$ref")) {
            return schema.put("$ref", define(source.path("$ref").asString()));
        }
        String pattern = patternOf(source);
        // Helm uses RE2, which has neither lookaround nor the Unicode escapes of ECMA-262.
        if (!pattern.isEmpty() && !pattern.matches(".*(\\(\\?<?[=!]|\\\\u).*")) {
            schema.put("pattern", pattern);
        }
        for (String keyword : List.of("items", "additionalProperties")) {
            if (source.path(keyword).isObject()) {
                schema.set(keyword, convert(source.path(keyword)));
            }
        }
        if (source.has("properties")) {
            ObjectNode properties = schema.put("additionalProperties", false).putObject("properties");
            source.path("properties").forEachEntry((name, property) -> {
                properties.set(name, convert(property));
                // The parent decides whether a discriminator is required.
                if (Schemas.isRequired(source, name) && !Schemas.isDiscriminator(property)) {
                    schema.withArrayProperty("required").add(name);
                }
            });
        }
        if (source.has("discriminator")) {
            addAlternatives(
                    schema,
                    source.path("discriminator"),
                    source.path(ComponentSchemas.DEFAULT_TYPE).asString(""));
        } else {
            source.path("oneOf")
                    .forEach(alternative -> schema.withArrayProperty("oneOf").add(convert(alternative)));
        }
        return schema;
    }

    private static String patternOf(JsonNode schema) {
        if (Schemas.isDuration(schema)) {
            return "^(?:[0-9]+(ns|us|ms|s|m|h|d)|P.+)$";
        }
        boolean isAddress = schema.path("example").asString("").equals("10.0.0.7:8080");
        return schema.path("pattern").asString(isAddress ? "^[^/ ]+:[0-9]{1,5}$" : "");
    }

    /** Selects an alternative with {@code if}. With {@code oneOf}, Helm would report the errors of every alternative. */
    private void addAlternatives(ObjectNode schema, JsonNode discriminator, String defaultType) {
        String property = discriminator.required("propertyName").asString();
        ArrayNode ids = schema.put("type", "object")
                .putObject("properties")
                .putObject(property)
                .putArray("enum");
        ArrayNode cases = schema.putArray("allOf");
        for (Map.Entry<String, JsonNode> entry :
                discriminator.required("mapping").properties()) {
            String reference = entry.getValue().asString();
            ids.add(entry.getKey());
            ObjectNode selection = cases.addObject();
            ObjectNode condition = selection.putObject("if");
            condition.putObject("properties").putObject(property).put("const", entry.getKey());
            if (!entry.getKey().equals(defaultType)) {
                condition.putArray("required").add(property);
            }
            selection.putObject("then").put("$ref", define(reference));
        }
        if (defaultType.isEmpty()) {
            schema.putArray("required").add(property);
        }
    }

    /** Adds an API schema, and returns its reference within the chart's schema. */
    private String define(String reference) {
        String name = Schemas.nameOf(reference);
        if (!definitions.has(name)) {
            definitions.putObject(name).setAll(convert(api.requiredAt(reference.substring(1))));
        }
        return "#/definitions/api/definitions/" + name;
    }
}
