package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.resource.ResourceKind;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** The command reads responses as trees, so only this test notices when the API renames a field that a table shows. */
class ResourceKindTest {

    private static final JsonNode API = new YAMLMapper().readTree(Path.of("../docs/openapi.yaml"));

    private static JsonNode resolve(JsonNode schema) {
        JsonNode reference = schema.path("$ref");
        return reference.isString() ? API.at(reference.asString().substring(1)) : schema;
    }

    private static JsonNode property(JsonNode schema, String path) {
        JsonNode current = schema;
        for (String name : path.split("/", -1)) {
            // A column must apply to the default type of a cluster, which is the first.
            current = current.has("oneOf") ? resolve(current.at("/oneOf/0")) : current;
            // In a list, the name selects an element.
            current = resolve(
                    current.has("items")
                            ? current.path("items")
                            : current.path("properties").path(name));
        }
        return current;
    }

    private static JsonNode operation(String method, String path) {
        return API.path("paths").path("/api/v1/" + path).path(method);
    }

    private static JsonNode bodySchema(JsonNode message) {
        return resolve(
                message.path("content").valueStream().findFirst().orElseThrow().path("schema"));
    }

    private static JsonNode itemSchema(ResourceKind kind) {
        String path = kind == ResourceKind.BACKUP ? "clusters/{id}/backups" : kind.plural();
        JsonNode response = bodySchema(operation("get", path).at("/responses/200"));
        JsonNode array = switch (kind) {
            case OBSERVER -> response;
            case BACKUP -> property(response, "backups");
            default -> property(response, "items");
        };
        return resolve(array.path("items"));
    }

    @ParameterizedTest
    @EnumSource
    void columnsAreFieldsOfTheApi(ResourceKind kind) {
        assertThat(kind.columns())
                .filteredOn(column -> property(itemSchema(kind), column.path()).isMissingNode())
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "BACKUP")
    void filtersAreQueryParametersOfTheApi(ResourceKind kind) {
        List<String> parameters = operation("get", kind.plural())
                .path("parameters")
                .valueStream()
                .map(parameter -> Json.text(resolve(parameter), "name"))
                .toList();

        assertThat(parameters).containsAll(kind.filters());
    }

    @Test
    void declaredKindsReturnTheBodyOfPutAsTheirSpec() {
        assertThat(ResourceKind.values())
                .filteredOn(kind -> kind.type() == ResourceKind.Type.DECLARED)
                .isNotEmpty()
                .allSatisfy(kind -> {
                    JsonNode request = operation("put", kind.plural() + "/{id}").path("requestBody");
                    assertThat(itemSchema(kind).path("properties").propertyNames())
                            .containsExactlyInAnyOrder("id", "version", "spec", "status");
                    assertThat(property(itemSchema(kind), "spec")).isEqualTo(bodySchema(request));
                    assertThat(property(itemSchema(kind), "status/conditions/READY"))
                            .isEqualTo(API.requiredAt("/components/schemas/Condition"));
                });
    }
}
