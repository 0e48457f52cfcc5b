package dev.holdfast.api.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Checks the properties of {@code docs/openapi.yaml} on which generated clients and validators depend. */
class CommittedDocumentTest {

    private static final JsonNode API = OpenApiDocument.YAML.readTree(Path.of("../docs/openapi.yaml"));
    private static final JsonNode SCHEMAS = API.requiredAt("/components/schemas");

    private static final Pattern FIELD_LINK = Pattern.compile("fields\\.md#(\\w+)");

    /** Inline flags, atomic groups, Java's own escapes, classes other than general categories, and intersections. */
    private static final String JAVA_ONLY_SYNTAX =
            "\\(\\?[a-zA-Z>-]|\\\\x\\{|\\\\[AEGHQRVXZhz]|\\\\[pP](?!\\{[A-Z][a-z]?})|&&";

    @Test
    void derivedFilesAreCurrent() throws IOException {
        for (Map.Entry<Path, String> file : DerivedFiles.render().entrySet()) {
            assertThat(Files.readString(file.getKey()).equals(file.getValue()))
                    .as("%s is current; regenerate it with: %s", file.getKey(), OpenApiDocument.REGENERATE)
                    .isTrue();
        }
    }

    @Test
    void chartSchemaDefinesWhatItRefersTo() {
        JsonNode chart = JsonMapper.shared().readTree(DerivedFiles.CHART_SCHEMA);

        assertThat(chart.findValuesAsString("$ref"))
                .isNotEmpty()
                .allMatch(reference -> chart.at(reference.substring(1)).isObject());
    }

    @Test
    void selectsTheTypeOfAClusterWithADiscriminator() {
        for (String name : List.of("ClusterSpec", "ClusterPatch")) {
            JsonNode mapping = SCHEMAS.requiredAt("/" + name + "/discriminator/mapping");
            assertThat(mapping.propertyNames()).containsExactlyInAnyOrder("HTTP", "POSTGRESQL", "WEBHOOK");
            assertThat(SCHEMAS.requiredAt("/" + name + "/oneOf").findValues("$ref"))
                    .containsExactlyElementsOf(mapping);
        }
        assertThat(SCHEMAS.at("/ClusterView/properties/spec/$ref").asString("")).endsWith("/ClusterSpec");
        assertThat(API.findValues("allOf")).isEmpty();
    }

    @Test
    void linksToTheFieldReferenceHaveATarget() throws IOException {
        Set<String> anchors = SCHEMAS.propertyNames().stream()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
        try (Stream<Path> files = Files.walk(Path.of("../docs"))) {
            for (Path page :
                    files.filter(file -> file.toString().endsWith(".md")).toList()) {
                assertThat(FIELD_LINK.matcher(Files.readString(page)).results().map(link -> link.group(1)))
                        .as("links in %s", page)
                        .isSubsetOf(anchors);
            }
        }
    }

    @Test
    void listsJsonFirst() {
        assertThat(API.path("paths").findValues("content"))
                .filteredOn(content -> content.size() > 1)
                .isNotEmpty()
                .allSatisfy(content ->
                        assertThat(content.propertyNames()).first().asString().endsWith("json"));
    }

    @Test
    void mergePatchesRequireOnlyTheDiscriminatorAndAcceptNullElsewhere() {
        Set<String> patches = Schemas.usedByRequests(API, RequestSchemas.MERGE_PATCH);
        patches.removeIf(name -> !name.endsWith("Patch"));

        assertThat(API.path("paths").findValues(RequestSchemas.MERGE_PATCH))
                .hasSizeGreaterThanOrEqualTo(3)
                .allSatisfy(body -> assertThat(patches)
                        .contains(Schemas.nameOf(body.at("/schema/$ref").asString())));
        for (String name : patches) {
            JsonNode patch = SCHEMAS.required(name);
            patch.path("properties").forEachEntry((field, schema) -> {
                if (Schemas.isRequired(patch, field)) {
                    assertThat(schema.path("enum"))
                            .as("values of required %s.%s", name, field)
                            .hasSize(1);
                } else {
                    assertThat(isNullable(schema) && !schema.has("default"))
                            .as("%s.%s is nullable and has no default", name, field)
                            .isTrue();
                }
            });
        }
    }

    /** A Java client would otherwise send an empty list, which replaces the default steps of a canary. */
    @Test
    void optionalCollectionsAreNullableOnlyInRequests() {
        assertThat(isNullable(SCHEMAS.requiredAt("/Strategy/properties/steps"))).isTrue();
        assertThat(isNullable(SCHEMAS.requiredAt("/RegionSpec/properties/labels")))
                .isTrue();
        assertThat(isNullable(SCHEMAS.requiredAt("/RegionSpec/properties/zones")))
                .isFalse();
        assertThat(isNullable(SCHEMAS.requiredAt("/PageRegionView/properties/items")))
                .isFalse();
    }

    @Test
    void patternsAreAnchoredAndFollowEcma262() {
        assertThat(Set.copyOf(API.findValuesAsString("pattern")))
                .isNotEmpty()
                .allSatisfy(pattern ->
                        assertThat(pattern).startsWith("^").endsWith("$").doesNotContainPattern(JAVA_ONLY_SYNTAX));
    }

    @ParameterizedTest
    @CsvSource({
        "getCluster, 200, ETag",
        "putRegion, 201, ETag",
        "updateNode, 200, ETag",
        "getSpareStatus, 200, ETag",
        "getApplicationScale, 200, ETag",
        "createSilence, 201, ETag Location",
        "startDeployment, 202, ETag Location",
        "listClusters, 200, ''"
    })
    void declaresResponseHeaders(String operation, String status, String headers) {
        assertThat(String.join(
                        " ",
                        responses(operation).required(status).path("headers").propertyNames()))
                .isEqualTo(headers);
    }

    @Test
    void describesEveryErrorAsAProblem() {
        assertThat(responses("getSpareStatus").propertyNames()).contains("409");
        for (JsonNode responses : API.path("paths").findValues("responses")) {
            assertThat(responses.propertyNames()).contains("401", "default");
            responses.forEachEntry((status, response) -> assertThat(Schemas.resolve(API, response)
                            .findValuesAsString("$ref")
                            .contains(ComponentSchemas.PREFIX + "Problem"))
                    .as("response %s has a problem: %s", status, response)
                    .isEqualTo(!status.startsWith("2")));
        }
    }

    @Test
    void returnsRunbooksAsFiles() {
        assertThat(responses("getDrPlanRunbook")
                        .at("/200/content/text~1markdown/schema/format")
                        .asString(""))
                .isEqualTo("binary");
    }

    /** Generators make up names for inline unions and objects, and clients would expose those of controllers. */
    @Test
    void namesSchemasAfterWhatTheyDescribe() {
        assertThat(SCHEMAS.propertyNames())
                .contains("PageAlertRuleView", "RouteRule")
                .noneMatch(name -> name.matches(".*(Controller|\\W).*"));
        assertThat(API.findValues("anyOf")).isEmpty();
    }

    private static JsonNode responses(String operationId) {
        return API.path("paths").findParents("operationId").stream()
                .filter(operation -> operation.path("operationId").asString().equals(operationId))
                .findFirst()
                .orElseThrow()
                .required("responses");
    }

    private static boolean isNullable(JsonNode schema) {
        return List.of(
                        schema.at("/type/1").asString(""),
                        schema.at("/oneOf/1/type").asString(""))
                .contains("null");
    }
}
