package dev.holdfast.api.openapi;

import static dev.holdfast.api.openapi.OpenApiDocument.YAML;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.model.journal.EventType;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Adds the descriptions and examples in {@code docs/openapi} to the generated document of one service. Single use. */
final class ServiceDocument {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    /** The name of a type argument is appended to that of its generic type, with a capital first letter. */
    private static final Pattern QUALIFIED_NAME = Pattern.compile("[dD]ev\\.holdfast\\.[\\w.$]+");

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
    private final JsonNode properties;
    private final JsonNode parameters;
    private final JsonNode examples;
    private final Set<String> errors = new TreeSet<>();

    ServiceDocument(Path sources, String json) {
        assertThat(JSON.readTree(json).at("/components/schemas").propertyNames().stream()
                        .map(ServiceDocument::shortenNames))
                .as("schema names; rename one of the types or give it a @Schema name")
                .doesNotHaveDuplicates();
        document = (ObjectNode) JSON.readTree(shortenNames(json));
        tags = YAML.readTree(sources.resolve("base.yaml")).path("tags").findValuesAsString("name");
        properties = YAML.readTree(sources.resolve("properties.yaml"));
        parameters = YAML.readTree(sources.resolve("parameters.yaml"));
        examples = YAML.readTree(sources.resolve("examples.yaml"));
    }

    /** Returns the completed document, or fails with a list of everything that is missing. */
    JsonNode describe() {
        document.at("/components/schemas").forEachEntry(this::describeSchema);
        listBuiltInValues(document.at("/components/schemas/JournalEventView/properties/type"), EVENT_TYPES);
        listBuiltInValues(document.at("/components/schemas/Problem/properties/code"), PROBLEM_CODES);
        document.path("paths")
                .forEachEntry(
                        (path, item) -> item.forEach(operation -> describeOperation(path, (ObjectNode) operation)));
        assertThat(errors).as("errors in docs/openapi").isEmpty();
        return document;
    }

    /** Turns {@code dev.holdfast.api.replication.ReplicationView.Standby} into {@code ReplicationViewStandby}. */
    private static String shortenNames(String text) {
        return QUALIFIED_NAME
                .matcher(text)
                .replaceAll(name -> name.group().replaceAll("[dD]ev\\.([a-z]+\\.)+|[.$]", ""));
    }

    /** Turns a string schema, if present, into an open enum: features and newer versions add values. */
    private static void listBuiltInValues(JsonNode schema, List<String> values) {
        if (schema instanceof ObjectNode object) {
            ArrayNode alternatives = object.putArray("anyOf");
            values.forEach(alternatives.addObject().put("title", "Built-in").putArray("enum")::add);
            alternatives.addObject().put("title", "Other").put("type", "string");
        }
    }

    private void describeSchema(String name, JsonNode schema) {
        JsonNode descriptions = properties.path(name.matches("Page[A-Z].*") ? "Page" : name);
        schema.path("properties").forEachEntry((property, definition) -> {
            String description = descriptions.path(property).asString("");
            require(!description.isBlank(), "properties.yaml lacks " + name + "." + property);
            ((ObjectNode) definition).put("description", description);
        });
        for (String property : descriptions.propertyNames()) {
            require(schema.path("properties").has(property), "properties.yaml has obsolete " + name + "." + property);
        }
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
