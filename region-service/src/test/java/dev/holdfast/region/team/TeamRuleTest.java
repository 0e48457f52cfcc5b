package dev.holdfast.region.team;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.HoldfastJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Compares the rules for teams with the API and with the documentation. */
class TeamRuleTest {

    private static final JsonNode API = HoldfastJson.yamlMapper().readTree(Path.of("../docs/openapi.yaml"));
    private static final Path INERT_FIELDS = Path.of("src/test/resources/fields-without-team-rule.txt");

    /** TeamAccessIT shows that a team can change nothing else. */
    private static final Pattern TEAM_PATHS = Pattern.compile(
            "/api/v1/(clusters|nodes|applications|deployments|operations|restores|alerts|silences|snapshots)(/.*)?");

    private final Set<String> fields = new TreeSet<>();

    TeamRuleTest() {
        API.path("paths").forEachEntry((path, operations) -> {
            if (TEAM_PATHS.matcher(path).matches()) {
                List<String> root = path.equals("/api/v1/nodes/{id}") ? List.of("nodes") : List.of();
                Stream.of("put", "post")
                        .flatMap(method -> operations
                                .at("/" + method + "/requestBody/content")
                                .valueStream())
                        .forEach(content -> collect(content.path("schema"), root));
            }
        });
    }

    @Test
    void everyFieldHasARuleOrIsKnownToNeedNone() throws IOException {
        assertThat(fields.stream().filter(field -> ruleOf(field).isEmpty()))
                .as("add a field to TeamRule if it makes Holdfast connect, log in, read a file or run a command,"
                        + " and otherwise to " + INERT_FIELDS)
                .containsExactlyInAnyOrderElementsOf(Files.readAllLines(INERT_FIELDS));
    }

    @Test
    void everyRuleNamesExistingFieldsAndIsDocumented() throws IOException {
        String guide = Files.readString(Path.of("../docs/guides/teams.md"));
        for (String pattern : Stream.of(TeamRule.values())
                .flatMap(rule -> rule.fields().stream())
                .toList()) {
            assertThat(fields)
                    .anyMatch(field -> field.matches(pattern.replace(".", "\\.").replace("*", "[^.]+")), pattern);
            assertThat(guide).contains("`" + pattern + "`");
        }
    }

    private static Optional<TeamRule> ruleOf(String field) {
        return TeamRule.of(List.of(field.split("\\.", -1)));
    }

    /** Omits constants, times, and numbers other than ports. */
    private void collect(JsonNode schema, List<String> path) {
        if (schema.has("$ref")) {
            collect(API.at(schema.path("$ref").asString().substring(1)), path);
            return;
        }
        Stream.of("oneOf", "allOf", "anyOf")
                .flatMap(keyword -> schema.path(keyword).valueStream())
                .forEach(variant -> collect(variant, path));
        schema.path("properties").forEachEntry((name, child) -> collect(child, append(path, name)));
        if (schema.has("items")) {
            collect(schema.path("items"), path);
        }
        if (schema.path("additionalProperties").isObject()) {
            collect(schema.path("additionalProperties"), append(path, "*"));
        }
        String field = String.join(".", path);
        boolean isRelevant = switch (schema.path("type").asString("")) {
            case "string" -> !path.isEmpty() && !schema.has("enum") && !isTime(schema);
            case "boolean" -> true;
            case "integer" -> schema.path("maximum").asInt(0) == 65_535;
            default -> false;
        };
        if (isRelevant) {
            fields.add(field);
        }
    }

    private static boolean isTime(JsonNode schema) {
        return schema.path("format").asString("").equals("date-time")
                || schema.path("example").asString("").equals("500ms");
    }

    private static List<String> append(List<String> path, String name) {
        return Stream.concat(path.stream(), Stream.of(name)).toList();
    }
}
