package dev.holdfast.endtoend;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Derives requests from the OpenAPI document by replacing one value of a valid example, at any depth of its schema.
 */
final class HostileRequests {

    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final int MAX_DEPTH = 8;

    private static final List<String> STRINGS = List.of(
            "",
            " ",
            "0",
            "-1",
            "a",
            "A B",
            "*",
            "***",
            ".",
            "a/b",
            "%",
            "%s",
            "{x}",
            "${x}",
            "'",
            "\"",
            "a\nb",
            "a\0b",
            "é",
            "\uD83D\uDE00",
            "x".repeat(64),
            "x".repeat(3000),
            "0s",
            "-1s",
            "1ns",
            "99999999d",
            "PT9999999999999H",
            "9".repeat(30),
            "9223372036854775807",
            "0000-01-01T00:00:00Z",
            "+999999999-12-31T23:59:59Z",
            "FFFFFFFF/FFFFFFFF",
            "http://",
            "[::1]:0",
            ":",
            "0 0 31 2 *",
            "db",
            "sample",
            "local",
            "db-1",
            "node-1",
            "00000000-0000-0000-0000-000000000000");
    private static final List<String> NUMBERS = List.of(
            "0", "-1", "1", "2147483647", "-2147483648", "9223372036854775807", "99999999999999999999", "0.5", "1e300");

    /**
     * @param invalid whether the request violates the schema. The others have a boundary value that may be acceptable,
     *     and are dry runs unless they only read
     */
    record Request(ApiOperation operation, String target, Optional<String> body, String contentType, boolean invalid) {}

    private final SplittableRandom random;
    private final List<ApiOperation> operations;

    HostileRequests(List<ApiOperation> operations, long seed) {
        this.operations = operations;
        this.random = new SplittableRandom(seed);
    }

    /** Returns empty if the drawn operation has nothing that can be changed in the requested way. */
    Optional<Request> next(boolean invalid) {
        ApiOperation operation = pick(operations);
        List<JsonNode> parameters = operation.parameters().stream()
                .filter(parameter -> !parameter.path("in").asString().equals("header"))
                .toList();
        Optional<Map.Entry<String, JsonNode>> content =
                operation.definition().at("/requestBody/content").properties().stream()
                        .filter(entry -> entry.getKey().contains("json"))
                        .findFirst();
        Map<String, String> query = new TreeMap<>();
        if (!invalid && !operation.method().equals("GET")) {
            if (parameters.stream().noneMatch(parameter -> nameOf(parameter).equals("dryRun"))) {
                return Optional.empty();
            }
            parameters = parameters.stream()
                    .filter(parameter -> !nameOf(parameter).equals("dryRun"))
                    .toList();
            query.put("dryRun", "true");
        }
        Map<String, String> path = new HashMap<>();
        parameters.stream()
                .filter(HostileRequests::isInPath)
                .forEach(parameter -> path.put(
                        nameOf(parameter), parameter.path("example").asString("00000000-0000-0000-0000-000000000001")));
        Optional<JsonNode> body = content.map(entry -> entry.getValue().path("example"));
        if (content.isPresent() && random.nextInt(5) > 0) {
            body = Optional.of(
                    mutate(operation, content.get().getValue().path("schema"), body.orElseThrow(), invalid, 0));
        } else {
            if (parameters.isEmpty()) {
                return Optional.empty();
            }
            JsonNode parameter = pick(parameters);
            String value = pick(STRINGS);
            if (invalid && !violates(operation.resolve(parameter.path("schema")), value)) {
                return Optional.empty();
            }
            (isInPath(parameter) ? path : query).put(nameOf(parameter), value);
        }
        return Optional.of(new Request(
                operation,
                target(operation, path, query),
                body.map(JsonNode::toString),
                content.map(Map.Entry::getKey).orElse("application/json"),
                invalid));
    }

    private JsonNode mutate(ApiOperation operation, JsonNode reference, JsonNode example, boolean invalid, int depth) {
        JsonNode schema = selectAlternative(operation, operation.resolve(reference), example);
        String type = (schema.path("type").isArray() ? schema.at("/type/0") : schema.path("type")).asString("");
        boolean descend = depth < MAX_DEPTH && random.nextInt(10) > 0;
        if (descend && type.equals("array")) {
            ArrayNode array = example instanceof ArrayNode given && !given.isEmpty()
                    ? given.deepCopy()
                    : JSON.createArrayNode().addNull();
            array.set(0, mutate(operation, schema.path("items"), array.get(0), invalid, depth + 1));
            return array;
        }
        ObjectNode object = example instanceof ObjectNode given ? given.deepCopy() : JSON.createObjectNode();
        if (descend && !schema.path("properties").isEmpty()) {
            String name = pick(List.copyOf(schema.path("properties").propertyNames()));
            return object.set(
                    name,
                    mutate(operation, schema.path("properties").path(name), object.path(name), invalid, depth + 1));
        }
        if (descend && schema.path("additionalProperties").has("type")) {
            return object.set(
                    pick(STRINGS),
                    mutate(operation, schema.path("additionalProperties"), JSON.nullNode(), invalid, depth + 1));
        }
        return invalid ? violation(schema, type, object) : boundaryValue(schema, type);
    }

    /** Returns the subtype that the example names if the schema has a discriminator, and otherwise the schema. */
    private static JsonNode selectAlternative(ApiOperation operation, JsonNode schema, JsonNode example) {
        String id = example.path(schema.at("/discriminator/propertyName").asString(""))
                .asString("");
        return schema.at("/discriminator/mapping")
                .optional(id)
                .map(reference ->
                        operation.document().requiredAt(reference.asString().substring(1)))
                .orElse(schema);
    }

    private JsonNode violation(JsonNode schema, String type, ObjectNode example) {
        String text = pick(STRINGS);
        if (type.equals("string") && violates(schema, text)) {
            return JSON.valueToTree(text);
        }
        if (schema.has("maximum") && random.nextBoolean()) {
            return JSON.valueToTree(schema.path("maximum").asLong() + 1);
        }
        if (schema.has("properties") && random.nextBoolean()) {
            return example.put("unknownField", 1);
        }
        return JSON.readTree(
                switch (type) {
                    case "object", "array" -> pick(List.of("7", "true"));
                    default -> pick(List.of("[[]]", "{\"a\": {}}"));
                });
    }

    private JsonNode boundaryValue(JsonNode schema, String type) {
        if (random.nextInt(6) == 0) {
            return JSON.nullNode();
        }
        if (schema.has("enum")) {
            return pick(schema.path("enum").valueStream().toList());
        }
        return switch (type) {
            case "string" -> JSON.valueToTree(pick(STRINGS));
            case "integer", "number" -> JSON.readTree(pick(NUMBERS));
            case "boolean" -> JSON.valueToTree(random.nextBoolean());
            case "array" -> JSON.createArrayNode();
            default -> JSON.createObjectNode();
        };
    }

    /** A blank value counts as absent, and Spring also reads 0 as a boolean. */
    private static boolean violates(JsonNode schema, String text) {
        if (text.isBlank()) {
            return false;
        }
        return switch (schema.path("type").asString("")) {
            case "integer" -> !text.matches("-?\\d{1,19}");
            case "boolean" -> !text.equals("0");
            case "string" ->
                schema.has("enum")
                        || (schema.has("pattern")
                                && !text.matches(schema.path("pattern").asString()));
            default -> false;
        };
    }

    private static String target(ApiOperation operation, Map<String, String> path, Map<String, String> query) {
        String target = operation.template();
        for (Map.Entry<String, String> parameter : path.entrySet()) {
            target = target.replace("{" + parameter.getKey() + "}", encode(parameter.getValue()));
        }
        return target
                + query.entrySet().stream()
                        .map(parameter -> parameter.getKey() + "=" + encode(parameter.getValue()))
                        .collect(Collectors.joining("&", "?", ""));
    }

    private static String encode(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private static String nameOf(JsonNode parameter) {
        return parameter.path("name").asString();
    }

    private static boolean isInPath(JsonNode parameter) {
        return parameter.path("in").asString().equals("path");
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
