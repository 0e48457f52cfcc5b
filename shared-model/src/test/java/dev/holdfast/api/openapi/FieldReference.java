package dev.holdfast.api.openapi;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Renders the schemas of the OpenAPI document as {@code docs/reference/fields.md}. */
final class FieldReference {

    private static final String INTRODUCTION = """
            # Field reference

            This page lists the fields of every request and response of the [REST API](api.md). The same fields appear in the
            manifests of `holdfast apply` and in the chart's values. A request field is optional unless it is marked as required.
            [Clusters](clusters.md) explains how the settings of a cluster work together.

            <!-- Generated from the Javadoc of the records; see api.md#the-openapi-document. -->

            """;

    private FieldReference() {}

    static String render(JsonNode api) {
        StringBuilder page = new StringBuilder(INTRODUCTION).append("| Request | Body |\n|---|---|\n");
        api.path("paths")
                .forEachEntry((path, item) -> item.forEachEntry((method, operation) -> {
                    JsonNode body = operation.at("/requestBody/content/application~1json/schema");
                    if (body.has("$ref")) {
                        page.append(row("`" + method.toUpperCase(Locale.ROOT) + " " + path + "`", type(body)));
                    }
                }));
        JsonNode schemas = api.at("/components/schemas");
        Set<String> requests = Schemas.usedByRequests(api, "application/json");
        Set<String> responses = new TreeSet<>(schemas.propertyNames());
        responses.removeAll(requests);
        responses.removeAll(Schemas.usedByRequests(api, RequestSchemas.MERGE_PATCH));
        responses.removeIf(name -> name.matches("Page[A-Z].*"));
        page.append("\n## Declarations and requests\n");
        requests.forEach(name -> page.append(section(name, schemas.required(name), true)));
        page.append("\n## Responses\n");
        responses.forEach(name -> page.append(section(name, schemas.required(name), false)));
        return page.toString();
    }

    private static String section(String name, JsonNode schema, boolean isRequest) {
        StringBuilder text = new StringBuilder("\n### " + name + "\n\n");
        if (!schema.path("description").asString("").isEmpty()) {
            text.append(schema.path("description").asString()).append("\n\n");
        }
        if (schema.has("discriminator")) {
            text.append(row("`" + schema.at("/discriminator/propertyName").asString() + "`", "Fields"));
            text.append("|---|---|\n");
            String defaultType = schema.path(ComponentSchemas.DEFAULT_TYPE).asString("");
            schema.at("/discriminator/mapping")
                    .forEachEntry((id, reference) -> text.append(row(
                            "`" + id + "`" + (id.equals(defaultType) ? " (default)" : ""),
                            link(reference.asString()))));
        } else if (schema.has("properties")) {
            text.append("| Field | Type | Description |\n|---|---|---|\n");
            schema.path("properties").forEachEntry((field, property) -> {
                boolean required = isRequest && Schemas.isRequired(schema, field) && !Schemas.isDiscriminator(property);
                text.append(row(
                        "`" + field + "`",
                        type(property) + range(property) + (required ? ", required" : ""),
                        property.path("description").asString() + builtInValues(property)));
            });
        } else {
            text.append("Type: ").append(type(schema)).append(".\n");
        }
        return text.toString();
    }

    private static String type(JsonNode schema) {
        if (schema.has("$ref")) {
            return link(schema.path("$ref").asString());
        }
        if (schema.has("oneOf")) {
            return schema.path("oneOf").valueStream().map(FieldReference::type).collect(Collectors.joining(" or "));
        }
        if (schema.has("enum")) {
            return values(schema.path("enum"));
        }
        String type = Schemas.typeOf(schema);
        return switch (type) {
            case "" -> "any";
            case "array" -> "list of " + type(schema.path("items"));
            case "object" ->
                schema.has("properties")
                        ? "object with `"
                                + String.join("`, `", schema.path("properties").propertyNames()) + "`"
                        : "map of " + type(schema.path("additionalProperties"));
            case "string" ->
                Schemas.isDuration(schema) ? "duration" : schema.path("format").asString(type);
            default -> type;
        };
    }

    private static String builtInValues(JsonNode schema) {
        JsonNode values = schema.path(ServiceDocument.BUILT_IN_VALUES);
        return values.isEmpty() ? "" : " Built-in values: " + values(values) + ".";
    }

    private static String values(JsonNode array) {
        return array.valueStream().map(value -> "`" + value.asString() + "`").collect(Collectors.joining(", "));
    }

    private static String range(JsonNode schema) {
        return range(schema, "minimum", "maximum", "")
                + range(schema, Constraints.MIN_DURATION, Constraints.MAX_DURATION, "")
                + range(schema, "minItems", "maxItems", " items")
                + range(schema, "minProperties", "maxProperties", " entries")
                + range(schema, "minLength", "maxLength", " characters");
    }

    private static String range(JsonNode schema, String minKeyword, String maxKeyword, String unit) {
        String min = schema.path(minKeyword).asString("");
        String max = schema.path(maxKeyword).asString("");
        if (max.isEmpty()) {
            return min.isEmpty() ? "" : min.equals("1") && !unit.isEmpty() ? ", not empty" : ", at least " + min + unit;
        }
        return (min.isEmpty() ? ", at most " : ", " + min + " to ") + max + unit;
    }

    private static String link(String reference) {
        String name = Schemas.nameOf(reference);
        return "[" + name + "](#" + name.toLowerCase(Locale.ROOT) + ")";
    }

    private static String row(String... cells) {
        List<String> escaped = new ArrayList<>();
        for (String cell : cells) {
            escaped.add(cell.replace("|", "\\|"));
        }
        return "| " + String.join(" | ", escaped) + " |\n";
    }
}
