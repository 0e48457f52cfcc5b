package dev.holdfast.api.openapi;

import dev.holdfast.api.problem.Problem;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Completes the responses of an operation according to the conventions of the API. */
final class Responses {

    private static final String JSON = "application/json";
    private static final String PROBLEM = ComponentSchemas.PREFIX + "Problem";

    /** The paths that return an {@code ETag} although their body has no {@code version}. */
    private static final String OTHER_VERSIONED_PATHS =
            "/api/v1/(failovers/(pause|resume)|routing-controls|store.*|.*/scale|.*/spares.*)";

    /** Media types that generated clients must not parse as JSON, and that they recognize by their format. */
    private static final Set<String> FILES = Set.of("text/markdown");

    private final JsonNode document;
    private final String path;
    private final String method;

    private Responses(JsonNode document, String path, String method) {
        this.document = document;
        this.path = path;
        this.method = method;
    }

    /** Adds missing responses, headers and problem schemas, and sorts the responses by status. */
    static void complete(JsonNode document, String path, String method, ObjectNode operation) {
        Map<String, JsonNode> responses = new TreeMap<>();
        operation.path("responses").forEachEntry(responses::put);
        if (responses.get("202") instanceof ObjectNode accepted
                && operation.path("parameters").findValuesAsString("name").contains("dryRun")) {
            responses.putIfAbsent("200", accepted.deepCopy().put("description", "The result of a dry run"));
        }
        // What belongs to one kind of cluster is a conflict for the others, even when it is only read.
        if (path.matches("/api/v1/(clusters/\\{id}/.+|nodes/\\{id}/heartbeat)")) {
            responses.putIfAbsent("409", problem("Conflict with the current state"));
        }
        responses.putIfAbsent("401", problem("No valid bearer token"));
        responses.put("default", problem("Any other error"));
        Responses conventions = new Responses(document, path, method);
        responses.forEach((status, response) -> {
            if (status.startsWith("2")) {
                conventions.completeSuccess(status, (ObjectNode) response);
            } else {
                addProblemSchema((ObjectNode) response);
            }
        });
        operation.putObject("responses").setAll(responses);
    }

    private static ObjectNode problem(String description) {
        return JsonNodeFactory.instance.objectNode().put("description", description);
    }

    private static void addProblemSchema(ObjectNode response) {
        response.putObject("content")
                .putObject(Problem.MEDIA_TYPE)
                .putObject("schema")
                .put("$ref", PROBLEM);
    }

    private void completeSuccess(String status, ObjectNode response) {
        if (!(response.path("content") instanceof ObjectNode content)) {
            return;
        }
        for (String mediaType : List.copyOf(content.propertyNames())) {
            String withoutCharset = mediaType.replaceFirst(";.*", "");
            if (FILES.contains(withoutCharset)) {
                content.remove(mediaType);
                content.putObject(withoutCharset)
                        .putObject("schema")
                        .put("type", "string")
                        .put("format", "binary");
            }
        }
        JsonNode version =
                Schemas.resolve(document, content.path(JSON).path("schema")).at("/properties/version");
        if (Schemas.typeOf(version).equals("integer") || path.matches(OTHER_VERSIONED_PATHS)) {
            addHeader(response, "ETag");
        }
        if (status.equals("202") || (status.equals("201") && method.equals("post"))) {
            addHeader(response, "Location");
        }
    }

    private static void addHeader(ObjectNode response, String name) {
        response.withObject("/headers/" + name).put("$ref", "#/components/headers/" + name);
    }
}
