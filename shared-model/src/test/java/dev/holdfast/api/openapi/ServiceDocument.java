package dev.holdfast.api.openapi;

import static dev.holdfast.api.openapi.OpenApiDocument.YAML;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.model.journal.EventType;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Adds Javadoc and the contents of {@code docs/openapi} to the generated document of one service. Single use. */
final class ServiceDocument {

    /** The values of a string to which features and newer versions add others. Generators mishandle an {@code anyOf}. */
    static final String BUILT_IN_VALUES = "x-extensible-enum";

    private static final Set<String> SHARED_PARAMETERS =
            Set.of("If-Match", "If-None-Match", "Idempotency-Key", "dryRun");

    private static final List<String> EVENT_TYPES = EnumSet.complementOf(EnumSet.of(EventType.UNKNOWN)).stream()
            .map(EventType::name)
            .toList();
    private static final List<String> PROBLEM_CODES =
            Arrays.stream(ProblemCode.values()).map(ProblemCode::code).toList();

    private final ObjectNode document;
    private final List<String> tags;
    private final JsonNode parameters;
    private final JsonNode examples;
    private final Set<String> errors = new TreeSet<>();

    ServiceDocument(Path sources, String json) {
        document = new ComponentSchemas(json, errors).complete();
        tags = YAML.readTree(sources.resolve("base.yaml")).path("tags").findValuesAsString("name");
        parameters = YAML.readTree(sources.resolve("parameters.yaml"));
        examples = YAML.readTree(sources.resolve("examples.yaml"));
    }

    /** Returns the completed document, or fails with a list of everything that is missing. */
    JsonNode describe() {
        listBuiltInValues(document.at("/components/schemas/JournalEventView/properties/type"), EVENT_TYPES);
        listBuiltInValues(document.at("/components/schemas/Problem/properties/code"), PROBLEM_CODES);
        document.path("paths")
                .forEachEntry((path, item) -> item.forEachEntry(
                        (method, operation) -> describeOperation(path, method, (ObjectNode) operation)));
        assertThat(errors).as("errors in the sources of docs/openapi.yaml").isEmpty();
        // Parsed numbers have the narrowest type, and compare equal to those of the committed file.
        return JsonMapper.shared().readTree(document.toString());
    }

    private static void listBuiltInValues(JsonNode schema, List<String> values) {
        if (schema instanceof ObjectNode object) {
            values.forEach(object.putArray(BUILT_IN_VALUES)::add);
        }
    }

    private void describeOperation(String path, String method, ObjectNode operation) {
        String id = operation.path("operationId").asString();
        JsonNode example = examples.path("operations").path(id);
        require(operation.has("summary"), id + " lacks a summary");
        require(tags.contains(operation.at("/tags/0").asString("")), "base.yaml lacks the tag of " + id);
        // A controller that declares an error gives it a description of its own, and no schema.
        List<String> ownErrors = operation.path("responses").properties().stream()
                .filter(response -> response.getValue().findValues("$ref").isEmpty())
                .map(Map.Entry::getKey)
                .toList();
        Responses.complete(document, path, method, operation);
        operation.path("responses").forEachEntry((status, response) -> {
            if (!status.startsWith("2") && !ownErrors.contains(status)) {
                String name = status.equals("default") ? "Problem" : "Problem" + status;
                moveToComponent("/components/responses/" + name, (ObjectNode) response);
            }
        });
        operation.path("parameters").forEach(parameter -> describeParameter(path, (ObjectNode) parameter, example));
        // A file upload has no example.
        if (operation.path("requestBody") instanceof ObjectNode body
                && !body.path("content").has("application/gzip")) {
            require(example.has("body"), "examples.yaml lacks a body for " + id);
            describeBody(body, example);
        }
    }

    private void describeParameter(String path, ObjectNode parameter, JsonNode example) {
        String name = parameter.path("name").asString();
        String location = parameter.path("in").asString();
        List<String> segments = List.of(path.split("/", -1));
        String key = location.equals("path") ? segments.get(segments.indexOf("{" + name + "}") - 1) : name;

        if (path.startsWith("/api/v1/journal") && name.equals("type")) {
            listBuiltInValues(parameter.at("/schema/items"), EVENT_TYPES);
        }
        // Swagger UI would send the example of the parameter's type as a filter or cursor.
        parameter.findParents("example").forEach(parent -> ((ObjectNode) parent).remove("example"));
        parameters.path(location).path(key).forEachEntry(parameter::putIfAbsent);
        example.path(location).optional(name).ifPresent(value -> parameter.set("example", value));
        require(parameter.has("description"), "parameters.yaml lacks " + location + "." + key);
        if (SHARED_PARAMETERS.contains(name)) {
            moveToComponent("/components/parameters/" + name, parameter);
        }
    }

    private void describeBody(ObjectNode body, JsonNode example) {
        // Some generators send the first media type, but encode the body as JSON.
        Map<String, JsonNode> contents = new TreeMap<>(
                Comparator.comparing((String type) -> !type.endsWith("json")).thenComparing(Comparator.naturalOrder()));
        body.path("content").forEachEntry(contents::put);
        body.putObject("content").setAll(contents);
        contents.forEach((type, content) -> {
            ObjectNode schema = content.withObjectProperty("schema");
            ((ObjectNode) content)
                    .set("example", withDiscriminator(example.path("body"), Schemas.resolve(document, schema)));
            if (type.equals(RequestSchemas.MERGE_PATCH)) {
                schema.put(
                        "$ref",
                        RequestSchemas.definePatch(document, schema.path("$ref").asString()));
            }
        });
        if (example.has("setup")) {
            String requests = example.path("setup")
                    .valueStream()
                    .map(name ->
                            examples.path("setup").required(name.asString()).asString())
                    .collect(Collectors.joining("\n"));
            body.put("description", "On the quickstart, send these requests once first:\n\n```\n" + requests + "\n```");
        }
    }

    /** Names the type in an example that relies on the default, because the document requires it. */
    private static JsonNode withDiscriminator(JsonNode example, JsonNode schema) {
        if (!(example instanceof ObjectNode fields) || !schema.has(ComponentSchemas.DEFAULT_TYPE)) {
            return example;
        }
        return fields.objectNode()
                .set(schema.at("/discriminator/propertyName").asString(), schema.get(ComponentSchemas.DEFAULT_TYPE))
                .setAll(fields);
    }

    private void moveToComponent(String pointer, ObjectNode definition) {
        ObjectNode component = document.withObject(pointer);
        require(component.isEmpty() || component.equals(definition), pointer + " has conflicting definitions");
        component.setAll(definition);
        definition.removeAll().put("$ref", "#" + pointer);
    }

    private void require(boolean condition, String error) {
        if (!condition) {
            errors.add(error);
        }
    }
}
