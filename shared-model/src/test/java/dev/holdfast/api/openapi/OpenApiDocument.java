package dev.holdfast.api.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;
import tools.jackson.dataformat.yaml.YAMLWriteFeature;

/**
 * Checks and regenerates {@code docs/openapi.yaml}. No module can load all services, so a test in each service replaces
 * that service's paths and components in the committed document and expects no change.
 */
public final class OpenApiDocument {

    /** Leaves strings quoted, because YAML 1.1 parsers read the enum values ON, OFF and NO as booleans. */
    static final YAMLMapper YAML = YAMLMapper.builder()
            .disable(YAMLWriteFeature.WRITE_DOC_START_MARKER, YAMLWriteFeature.SPLIT_LINES)
            .build();

    private static final String OWNER = "x-service";

    /** Builds one module at a time, because all of them write the same file. */
    static final String REGENERATE = "./mvnw test -T1 -Dtest='*#matchesOpenApiDocument'"
            + " -Dsurefire.failIfNoSpecifiedTests=false -Dholdfast.docs.write";

    private final Path file;
    private final Path sources;

    OpenApiDocument(Path docs) {
        this.file = docs.resolve("openapi.yaml");
        this.sources = docs.resolve("openapi");
    }

    /**
     * Checks one service's part of the document, or writes it and the {@link DerivedFiles} if
     * {@code holdfast.docs.write} is set.
     *
     * @param json the document that springdoc generates in that service
     * @throws AssertionError if the part is out of date, or lacks a description or example
     */
    public static void assertMatches(String service, String json) throws IOException {
        OpenApiDocument document = new OpenApiDocument(Path.of("..", "docs"));
        if (Boolean.getBoolean("holdfast.docs.write")) {
            document.write(service, json);
            DerivedFiles.write();
        } else {
            document.check(service, json);
        }
    }

    void write(String service, String json) throws IOException {
        Files.writeString(file, "# Generated; see reference/api.md.\n" + YAML.writeValueAsString(merge(service, json)));
    }

    void check(String service, String json) {
        JsonNode merged = merge(service, json);
        assertThat(differences("", YAML.readTree(file), merged))
                .as("docs/openapi.yaml differs from %s; regenerate it with: %s", service, REGENERATE)
                .isEmpty();
        List<String> operationIds = merged.path("paths").findValuesAsString("operationId");
        assertThat(operationIds).doesNotHaveDuplicates();
        assertThat(YAML.readTree(sources.resolve("examples.yaml"))
                        .path("operations")
                        .propertyNames())
                .as("operations in examples.yaml")
                .isSubsetOf(operationIds);
    }

    private JsonNode merge(String service, String json) {
        JsonNode generated = new ServiceDocument(sources, json).describe();
        JsonNode committed = Files.exists(file) ? YAML.readTree(file) : YAML.createObjectNode();
        ObjectNode merged = (ObjectNode) YAML.readTree(sources.resolve("base.yaml"));

        Map<String, JsonNode> paths = new TreeMap<>();
        committed.path("paths").forEachEntry(paths::put);
        paths.values().removeIf(item -> item.path(OWNER).asString().equals(service));
        generated.path("paths").forEachEntry((path, item) -> paths.put(path, ((ObjectNode) item).put(OWNER, service)));
        merged.putObject("paths").setAll(paths);

        Map<String, JsonNode> components = new TreeMap<>();
        collectReferences(merged, generated, committed, components);
        components.forEach(
                (pointer, component) -> merged.withObject(pointer).setAll((ObjectNode) component.deepCopy()));
        // Only the whole document shows which schemas a request uses.
        RequestSchemas.allowNullCollections(merged);
        describeEnumSetsAsLists(merged.at("/components/schemas"));
        return merged;
    }

    /** For a set of inline enum values, openapi-generator 7.27.0 writes a native Java client that does not compile. */
    private static void describeEnumSetsAsLists(JsonNode schemas) {
        schemas.findParents("uniqueItems").stream()
                .filter(array -> array.path("items").has("enum"))
                .forEach(array -> array.asObject().remove("uniqueItems"));
    }

    private static void collectReferences(
            JsonNode node, JsonNode generated, JsonNode committed, Map<String, JsonNode> components) {
        for (String reference : node.findValuesAsString("$ref")) {
            String pointer = reference.substring(1);
            if (pointer.startsWith("/components/headers/")) {
                continue; // base.yaml defines them.
            }
            JsonNode component = generated.at(pointer).asOptional().orElseGet(() -> committed.requiredAt(pointer));
            if (components.put(pointer, component) == null) {
                collectReferences(component, generated, committed, components);
            }
        }
    }

    private static List<String> differences(String location, JsonNode committed, JsonNode generated) {
        if (!committed.isObject() || !generated.isObject()) {
            return committed.equals(generated) ? List.of() : List.of(location);
        }
        Set<String> names = new TreeSet<>(committed.propertyNames());
        names.addAll(generated.propertyNames());
        return names.stream()
                .flatMap(
                        name -> differences(location + "/" + name, committed.path(name), generated.path(name)).stream())
                .toList();
    }
}
