package dev.holdfast.api.openapi;

import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/** Queries on the schemas of an OpenAPI document. */
final class Schemas {

    private Schemas() {}

    /** Returns the target of a {@code $ref}, or the node itself if it has none. */
    static JsonNode resolve(JsonNode document, JsonNode node) {
        return node.has("$ref")
                ? document.requiredAt(node.path("$ref").asString().substring(1))
                : node;
    }

    /** Returns the last segment of a reference. */
    static String nameOf(String reference) {
        return reference.substring(reference.lastIndexOf('/') + 1);
    }

    /** Returns the type other than {@code null}, or an empty string if the schema has none. */
    static String typeOf(JsonNode schema) {
        JsonNode type = schema.path("type");
        return (type.isArray() ? type.path(0) : type).asString("");
    }

    static boolean isRequired(JsonNode schema, String property) {
        return schema.path("required")
                .valueStream()
                .anyMatch(name -> name.asString().equals(property));
    }

    /** Returns whether a property is the discriminator in the schema of a subtype. */
    static boolean isDiscriminator(JsonNode property) {
        return property.path("enum").size() == 1 && property.has("default");
    }

    /** The document identifies a duration only by its example, because the format {@code duration} means ISO 8601. */
    static boolean isDuration(JsonNode schema) {
        return schema.path("example").asString("").equals("500ms");
    }

    /** Returns the sorted names of the schemas that request bodies of a media type use, directly or indirectly. */
    static Set<String> usedByRequests(JsonNode document, String mediaType) {
        Set<String> names = new TreeSet<>();
        for (JsonNode body : document.path("paths").findValues("requestBody")) {
            collect(document, body.path("content").path(mediaType), names);
        }
        return names;
    }

    private static void collect(JsonNode document, JsonNode node, Set<String> names) {
        for (String reference : node.findValuesAsString("$ref")) {
            if (names.add(nameOf(reference))) {
                collect(document, document.requiredAt(reference.substring(1)), names);
            }
        }
    }
}
