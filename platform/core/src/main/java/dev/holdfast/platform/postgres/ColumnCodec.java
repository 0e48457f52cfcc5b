package dev.holdfast.platform.postgres;

import dev.holdfast.api.json.DocumentRewriter;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.secret.Secret;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.util.RawValue;

/**
 * Serializes values to columns and back. Unknown JSON fields are ignored, because older services must read what newer
 * services write during an upgrade.
 */
final class ColumnCodec {

    private static final JsonMapper MASKING = HoldfastJson.tolerantMapper();

    private static final JsonMapper JSON = HoldfastJson.writingSecrets(MASKING, Secret::storedForm);

    private static final DocumentRewriter REWRITER = new DocumentRewriter(JSON);

    private static final TypeReference<Map<String, String>> LABELS = new TypeReference<>() {};

    private static final TypeReference<Map<String, Object>> VALUES = new TypeReference<>() {};

    private ColumnCodec() {}

    /** Writes the details of a journal event, which are neither encrypted nor filtered for their readers. */
    static String writeMasked(Object document) {
        return MASKING.writeValueAsString(document);
    }

    /** Includes secrets, and fails on a mask. A column whose document can contain a secret must be encrypted. */
    static String write(Object document) {
        return JSON.writeValueAsString(document);
    }

    /** Returns the document that replaces {@code stored}, with the fields that only a later version knows. */
    static <T> String rewrite(Optional<String> stored, T document, Class<T> type) {
        return stored.map(json -> REWRITER.rewrite(json, document, type)).orElseGet(() -> write(document));
    }

    /** Returns a node that is written as exactly this JSON text. */
    static JsonNode raw(String json) {
        return JSON.getNodeFactory().rawValueNode(new RawValue(json));
    }

    static Map<String, String> readLabels(String json) {
        return JSON.readValue(json, LABELS);
    }

    static Map<String, Object> readValues(String json) {
        return JSON.readValue(json, VALUES);
    }

    static <T> T read(String json, Class<T> type) {
        return JSON.readValue(json, type);
    }

    /** Truncates to microseconds. PostgreSQL would round, which could move a timestamp into the future. */
    static Instant truncateToMicros(Instant given) {
        return given.truncatedTo(ChronoUnit.MICROS);
    }
}
