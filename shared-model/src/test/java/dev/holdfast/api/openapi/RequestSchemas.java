package dev.holdfast.api.openapi;

import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Makes generated clients send only what the caller has set. Java clients initialize each array and map that is not
 * nullable, and send it empty.
 */
final class RequestSchemas {

    static final String MERGE_PATCH = "application/merge-patch+json";

    private RequestSchemas() {}

    /** Makes the optional arrays and maps of requests nullable, because an empty one would override the default. */
    static void allowNullCollections(JsonNode document) {
        for (String name : Schemas.usedByRequests(document, "application/json")) {
            JsonNode owner = document.requiredAt("/components/schemas/" + name);
            owner.path("properties").forEachEntry((property, schema) -> {
                if (Set.of("array", "object").contains(Schemas.typeOf(schema))
                        && !Schemas.isRequired(owner, property)) {
                    allowNull((ObjectNode) schema);
                }
            });
        }
    }

    /**
     * Adds the schema of a merge patch (RFC 7396) of a component, and returns its reference. Nothing is required and
     * everything is nullable, except for the discriminator of a sealed type.
     */
    static String definePatch(ObjectNode document, String reference) {
        String pointer = reference.substring(1).replaceFirst("(Declaration|Spec)?$", "Patch");
        JsonNode original = document.requiredAt(reference.substring(1));
        if (!original.has("properties") && !original.has("discriminator")) {
            return reference;
        }
        if (document.at(pointer).isMissingNode()) {
            ObjectNode patch = document.withObject(pointer).setAll((ObjectNode) original.deepCopy());
            patch.put("description", "A merge patch of `" + Schemas.nameOf(reference) + "`. `null` resets a field.");
            patch.remove("required");
            patch.path("properties").forEach(property -> makePatchable(document, (ObjectNode) property));
            if (patch.path("discriminator") instanceof ObjectNode discriminator) {
                patchAlternatives(document, patch.putArray("oneOf"), discriminator);
            }
        }
        return "#" + pointer;
    }

    private static void patchAlternatives(ObjectNode document, ArrayNode alternatives, ObjectNode discriminator) {
        String property = discriminator.required("propertyName").asString();
        ObjectNode mapping = discriminator.withObjectProperty("mapping");
        for (String id : List.copyOf(mapping.propertyNames())) {
            String reference = mapping.required(id).asString();
            JsonNode original = document.requiredAt(reference.substring(1));
            String patchReference = definePatch(document, reference);
            ObjectNode patch = document.withObject(patchReference.substring(1));
            patch.withObjectProperty("properties")
                    .set(property, original.path("properties").required(property));
            patch.putArray("required").add(property);
            mapping.put(id, patchReference);
            alternatives.addObject().put("$ref", patchReference);
        }
    }

    /** A patch replaces an array whole, so its items keep their schema. */
    private static void makePatchable(ObjectNode document, ObjectNode schema) {
        schema.remove("default");
        if (schema.has("$ref")) {
            ArrayNode alternatives = schema.putArray("oneOf");
            alternatives
                    .addObject()
                    .put("$ref", definePatch(document, schema.remove("$ref").asString()));
            alternatives.addObject().put("type", "null");
        } else if (schema.has("type")) {
            allowNull(schema);
            if (schema.path("additionalProperties") instanceof ObjectNode values) {
                makePatchable(document, values);
            }
        }
    }

    private static void allowNull(ObjectNode schema) {
        String type = Schemas.typeOf(schema);
        schema.putArray("type").add(type).add("null");
        if (schema.path("enum") instanceof ArrayNode values) {
            values.addNull();
        }
    }
}
