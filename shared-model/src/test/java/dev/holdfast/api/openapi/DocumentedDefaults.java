package dev.holdfast.api.openapi;

import dev.holdfast.api.json.HoldfastJson;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Compares the sentence "Defaults to `value`." in a field's description with the default that its record applies. */
final class DocumentedDefaults {

    private static final JsonMapper JSON = HoldfastJson.jsonMapper();
    private static final Pattern SENTENCE = Pattern.compile("Defaults to `([^`]+)`\\.");

    private DocumentedDefaults() {}

    /** Returns an error for each wrong default. Skips lists, and defaults that are applied outside the record. */
    static List<String> findWrong(Class<?> type, JsonNode schema) {
        ObjectNode empty = JSON.createObjectNode();
        schema.path("properties").forEachEntry((name, property) -> {
            if (Schemas.isDiscriminator(property)) {
                empty.set(name, property.get("default"));
            }
        });
        JsonNode defaults;
        try {
            defaults = normalize(type, empty);
        } catch (DatabindException _) {
            return List.of(); // The record cannot be created without its required fields.
        }
        List<String> errors = new ArrayList<>();
        schema.path("properties").forEachEntry((name, property) -> {
            Matcher sentence = SENTENCE.matcher(property.path("description").asString(""));
            JsonNode actual = defaults.path(name);
            if (actual.isValueNode() && sentence.find()) {
                JsonNode documented =
                        actual.isString() ? empty.stringNode(sentence.group(1)) : JSON.readTree(sentence.group(1));
                if (!normalize(type, empty.deepCopy().set(name, documented))
                        .path(name)
                        .equals(actual)) {
                    errors.add(type.getName() + " defaults " + name + " to " + actual + ", not " + documented);
                }
            }
        });
        return List.copyOf(errors);
    }

    private static JsonNode normalize(Class<?> type, JsonNode fields) {
        return JSON.valueToTree(JSON.treeToValue(fields, type));
    }
}
