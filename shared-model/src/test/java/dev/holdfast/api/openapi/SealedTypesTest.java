package dev.holdfast.api.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Pattern;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Follows a sealed type from the output of springdoc to the document, the field reference and the chart's schema. */
class SealedTypesTest {

    /** A pool of either kind. */
    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type", defaultImpl = Web.class)
    @JsonSubTypes({@JsonSubTypes.Type(value = Web.class, name = "WEB"), @JsonSubTypes.Type(Database.class)})
    sealed interface PoolSpec permits Routed, Database {}

    sealed interface Routed extends PoolSpec permits Web {}

    /**
     * A pool of web servers.
     *
     * @param hosts host names
     * @param timeout request timeout
     */
    record Web(
            List<@Pattern(regexp = "a|b") String> hosts,
            Optional<@DurationMin(millis = 10) @DurationMax(hours = 1) Duration> timeout)
            implements Routed {}

    /**
     * A pool of databases.
     *
     * @param port listener port
     */
    @JsonTypeName("DATABASE")
    record Database(Optional<@Max(65_535) Integer> port) implements PoolSpec {}

    private static final String SERVICE = """
            {"paths": {"/pool": {
               "put": {"operationId": "putPool", "summary": "Put", "tags": ["Pools"],
                 "requestBody": {"content": {"application/json": {
                   "schema": {"oneOf": [{"$ref": "REF.Database"}, {"$ref": "REF.Web"}]}}}}},
               "patch": {"operationId": "updatePool", "summary": "Update", "tags": ["Pools"],
                 "requestBody": {"content": {"application/merge-patch+json": {"schema": {"$ref": "REF.PoolSpec"}}}}}}},
             "components": {"schemas": {
               "dev.holdfast.api.problem.Problem": {},
               "FIXTURES.PoolSpec": {"discriminator": {"propertyName": "type"},
                 "properties": {"type": {"type": "string"}}, "required": ["type"]},
               "FIXTURES.Web": {"allOf": [{"$ref": "REF.PoolSpec"}, {"type": "object", "properties": {
                 "hosts": {"type": "array", "items": {"type": "string"}},
                 "timeout": {"type": "string", "example": "500ms"}}}]},
               "FIXTURES.Database": {"required": ["port"], "allOf": [{"$ref": "REF.PoolSpec"},
                 {"type": "object", "properties": {"port": {"type": "integer"}}}]}}}}""".replace("REF", ComponentSchemas.PREFIX + "FIXTURES")
            .replace("FIXTURES", SealedTypesTest.class.getName());

    private static JsonNode api;

    @BeforeAll
    static void writeDocument(@TempDir Path docs) throws IOException {
        Path sources = Files.createDirectory(docs.resolve("openapi"));
        Files.writeString(sources.resolve("base.yaml"), "tags: [{name: Pools}]");
        Files.writeString(sources.resolve("parameters.yaml"), "{}");
        Files.writeString(
                sources.resolve("examples.yaml"),
                "operations: {putPool: {body: {hosts: [a]}}, updatePool: {body: {type: DATABASE}}}");
        new OpenApiDocument(docs).write("one", SERVICE);
        api = OpenApiDocument.YAML.readTree(docs.resolve("openapi.yaml"));
    }

    @Test
    void definesAlternativesWithADiscriminatorMapping() {
        assertThat(api.at("/components/schemas/PoolSpec")).isEqualTo(yaml("""
                description: A pool of either kind.
                oneOf: [{$ref: "#/components/schemas/Web"}, {$ref: "#/components/schemas/Database"}]
                discriminator:
                  propertyName: type
                  mapping: {WEB: "#/components/schemas/Web", DATABASE: "#/components/schemas/Database"}
                x-default-type: WEB"""));
        assertThat(api.at("/components/schemas/Database")).isEqualTo(yaml("""
                description: A pool of databases.
                type: object
                required: [type, port]
                properties:
                  type: {type: string, enum: [DATABASE], default: DATABASE, description: Selects this type.}
                  port: {type: integer, maximum: 65535, description: Listener port.}"""));
        assertThat(api.at("/components/schemas/Web/properties/hosts/items/pattern")
                        .asString())
                .isEqualTo("^(?:a|b)$");
    }

    @Test
    void refersToTheParentAndNamesTheDefaultTypeInExamples() {
        assertThat(api.at("/paths/~1pool/put/requestBody/content/application~1json"))
                .isEqualTo(yaml("""
                schema: {$ref: "#/components/schemas/PoolSpec"}
                example: {type: WEB, hosts: [a]}"""));
        assertThat(api.at("/paths/~1pool/patch/requestBody").findValue("example"))
                .isEqualTo(yaml("type: DATABASE"));
    }

    @Test
    void patchesEachAlternativeAndRequiresOnlyItsDiscriminator() {
        assertThat(api.at("/components/schemas/PoolPatch/discriminator/mapping/DATABASE")
                        .asString())
                .isEqualTo("#/components/schemas/DatabasePatch");
        JsonNode patch = api.at("/components/schemas/DatabasePatch");
        assertThat(patch.path("required")).isEqualTo(yaml("[type]"));
        assertThat(patch.at("/properties/type")).isEqualTo(api.at("/components/schemas/Database/properties/type"));
        assertThat(patch.at("/properties/port/type")).isEqualTo(yaml("[integer, 'null']"));
    }

    @Test
    void chartSelectsTheDefaultTypeIfNoneIsSet() {
        ChartSchema chart = new ChartSchema(api);

        assertThat(chart.convert(api.at("/components/schemas/PoolSpec"))).isEqualTo(yaml("""
                description: A pool of either kind.
                type: object
                properties: {type: {enum: [WEB, DATABASE]}}
                allOf:
                - if: {properties: {type: {const: WEB}}}
                  then: {$ref: "#/definitions/api/definitions/Web"}
                - if: {properties: {type: {const: DATABASE}}, required: [type]}
                  then: {$ref: "#/definitions/api/definitions/Database"}"""));
        assertThat(chart.convert(api.at("/components/schemas/Web")).has("required"))
                .isFalse();
        assertThat(chart.convert(api.at("/components/schemas/Database")).path("required"))
                .isEqualTo(yaml("[port]"));
    }

    @Test
    void referenceListsAlternativesAndRanges() {
        assertThat(FieldReference.render(api))
                .contains("| `PUT /pool` | [PoolSpec](#poolspec) |")
                .contains("| `WEB` (default) | [Web](#web) |\n| `DATABASE` | [Database](#database) |")
                .contains("| `timeout` | duration, 10ms to 1h | Request timeout. |")
                .contains("| `port` | integer, at most 65535, required | Listener port. |")
                .doesNotContain("Patch");
    }

    private static JsonNode yaml(String text) {
        return OpenApiDocument.YAML.readTree(text);
    }
}
