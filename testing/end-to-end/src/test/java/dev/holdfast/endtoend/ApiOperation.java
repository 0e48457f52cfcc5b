package dev.holdfast.endtoend;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.JsonNode;

/**
 * An operation of the OpenAPI document that the gateway serves.
 *
 * @param service the service that handles it
 */
record ApiOperation(String method, String template, String service, JsonNode definition, JsonNode document) {

    static List<ApiOperation> allOf(JsonNode document) {
        List<ApiOperation> operations = new ArrayList<>();
        document.path("paths")
                .forEachEntry((template, item) -> item.forEachEntry((method, definition) -> {
                    if (definition.isObject()) {
                        operations.add(new ApiOperation(
                                method.toUpperCase(Locale.ROOT),
                                template,
                                item.path("x-service").asString(),
                                definition,
                                document));
                    }
                }));
        return operations;
    }

    String id() {
        return definition.path("operationId").asString();
    }

    List<JsonNode> parameters() {
        return definition.path("parameters").valueStream().map(this::resolve).toList();
    }

    JsonNode resolve(JsonNode node) {
        return node.has("$ref")
                ? document.requiredAt(node.path("$ref").asString().substring(1))
                : node;
    }
}
