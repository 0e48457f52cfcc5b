package dev.holdfast.api.openapi;

import static dev.holdfast.api.openapi.OpenApiDocument.YAML;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.testing.reference.Javadoc;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Adds Javadoc and the contents of {@code docs/openapi} to the generated document of one service. Single use. */
final class ServiceDocument {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private static final String MERGE_PATCH = "application/merge-patch+json";

    private static final Set<String> SHARED_PARAMETERS =
            Set.of("If-Match", "If-None-Match", "Idempotency-Key", "dryRun");

    private static final List<String> EVENT_TYPES = EnumSet.complementOf(EnumSet.of(EventType.UNKNOWN)).stream()
            .map(EventType::name)
            .toList();
    private static final List<String> PROBLEM_CODES =
            Arrays.stream(ProblemCode.values()).map(ProblemCode::code).toList();

    private final ObjectNode document;
    private final List<String> tags;
    private final Map<String, Class<?>> types = new TreeMap<>();
    private final JsonNode parameters;
    private final JsonNode examples;
    private final Set<String> errors = new TreeSet<>();

    ServiceDocument(Path sources, String json) {
        for (String name : JSON.readTree(json).at("/components/schemas").propertyNames()) {
            String shortName = SchemaTypes.shortenNames(name);
            assertThat(types.put(shortName, SchemaTypes.typeOf(name)))
                    .as("another type whose schema is named %s; rename one of them", shortName)
                    .isNull();
        }
        document = (ObjectNode) JSON.readTree(SchemaTypes.shortenNames(json));
        tags = YAML.readTree(sources.resolve("base.yaml")).path("tags").findValuesAsString("name");
        parameters = YAML.readTree(sources.resolve("parameters.yaml"));
        examples = YAML.readTree(sources.resolve("examples.yaml"));
    }

    /** Returns the completed document, or fails with a list of everything that is missing. */
    JsonNode describe() {
        Javadoc.read(types.values()).forEach(this::describeType);
        listBuiltInValues(document.at("/components/schemas/JournalEventView/properties/type"), EVENT_TYPES);
        listBuiltInValues(document.at("/components/schemas/Problem/properties/code"), PROBLEM_CODES);
        document.path("paths")
                .forEachEntry(
                        (path, item) -> item.forEach(operation -> describeOperation(path, (ObjectNode) operation)));
        assertThat(errors).as("errors in the sources of docs/openapi.yaml").isEmpty();
        return document;
    }

    /** Turns a string schema, if present, into an open enum: features and newer versions add values. */
    private static void listBuiltInValues(JsonNode schema, List<String> values) {
        if (schema instanceof ObjectNode object) {
            ArrayNode alternatives = object.putArray("anyOf");
            values.forEach(alternatives.addObject().put("title", "Built-in").putArray("enum")::add);
            alternatives.addObject().put("title", "Other").put("type", "string");
        }
    }

    /** Describes the schemas of a type. A generic type has one for each of its uses. */
    private void describeType(Class<?> type, Javadoc javadoc) {
        types.forEach((name, described) -> {
            if (described == type) {
                document.at("/components/schemas/" + name + "/properties").forEachEntry((property, schema) -> {
                    String description = SchemaTypes.componentOf(type, property)
                            .map(component -> javadoc.param(component.getName()))
                            .orElse("");
                    require(!description.isEmpty(), type.getName() + " lacks a @param for " + property);
                    ((ObjectNode) schema).put("description", description);
                });
            }
        });
    }

    private void describeOperation(String path, ObjectNode operation) {
        String id = operation.path("operationId").asString();
        JsonNode example = examples.path("operations").path(id);
        require(operation.has("summary"), id + " lacks a summary");
        require(tags.contains(operation.at("/tags/0").asString("")), "base.yaml lacks the tag of " + id);
        operation.path("parameters").forEach(parameter -> describeParameter(path, (ObjectNode) parameter, example));
        // A file upload has no example.
        if (operation.path("requestBody") instanceof ObjectNode body
                && !body.path("content").has("application/gzip")) {
            require(example.has("body"), "examples.yaml lacks a body for " + id);
            describeBody(body, example);
        }
        Map<String, JsonNode> responses = new TreeMap<>();
        operation.path("responses").forEachEntry(responses::put);
        responses.forEach((status, response) -> {
            if (response.findValuesAsString("$ref").contains("#/components/schemas/Problem")) {
                moveToComponent("/components/responses/Problem" + status, (ObjectNode) response);
            }
        });
        operation.putObject("responses").setAll(responses);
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
        JsonNode value = example.path("body");
        if (body.path("content").path(MERGE_PATCH).path("schema") instanceof ObjectNode schema) {
            schema.put("$ref", definePatch(schema.path("$ref").asString()));
        }
        body.path("content")
                .forEachEntry((type, content) -> ((ObjectNode) content)
                        .set(
                                "example",
                                type.endsWith("yaml") ? body.stringNode(YAML.writeValueAsString(value)) : value));
        if (example.has("setup")) {
            String requests = example.path("setup")
                    .valueStream()
                    .map(name ->
                            examples.path("setup").required(name.asString()).asString())
                    .collect(Collectors.joining("\n"));
            body.put("description", "On the quickstart, send these requests once first:\n\n```\n" + requests + "\n```");
        }
    }

    /**
     * Adds the schema of a merge patch (RFC 7396) of a component, and returns its reference. Nothing is required and
     * everything is nullable. Otherwise, generated clients send an empty array for each array that was not set.
     */
    private String definePatch(String reference) {
        String pointer = reference.substring(1).replaceFirst("(Declaration)?$", "Patch");
        if (document.at(pointer).isMissingNode()) {
            ObjectNode patch = document.withObject(pointer);
            patch.setAll(
                    (ObjectNode) document.requiredAt(reference.substring(1)).deepCopy());
            patch.remove("required");
            patch.path("properties").forEach(property -> makePatchable((ObjectNode) property));
        }
        return "#" + pointer;
    }

    /** A patch replaces an array whole, so its items keep their schema. */
    private void makePatchable(ObjectNode schema) {
        schema.remove("default");
        if (schema.has("$ref")) {
            ArrayNode alternatives = schema.putArray("oneOf");
            alternatives
                    .addObject()
                    .put("$ref", definePatch(schema.remove("$ref").asString()));
            alternatives.addObject().put("type", "null");
            return;
        }
        String type = schema.required("type").asString();
        schema.putArray("type").add(type).add("null");
        if (schema.path("enum") instanceof ArrayNode values) {
            values.addNull();
        }
        if (schema.path("additionalProperties") instanceof ObjectNode values) {
            makePatchable(values);
        }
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
