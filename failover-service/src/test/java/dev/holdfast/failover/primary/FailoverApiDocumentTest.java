package dev.holdfast.failover.primary;

import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import dev.holdfast.api.openapi.OpenApiDocument;
import dev.holdfast.failover.GeneratedDocument;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Keeps {@code docs/failover-api.md} equal to what the service answers. The gateway's front door is tested against that list:
 * it has to lead all of these here.
 */
class FailoverApiDocumentTest extends FailoverApi {

    private static final GeneratedDocument DOCUMENT =
            new GeneratedDocument("failover-api.md", FailoverApiDocumentTest.class);

    @Test
    void matchesOpenApiDocument() throws Exception {
        OpenApiDocument.assertMatches(
                "failover-service",
                mvc.perform(get("/v3/api-docs")).andReturn().getResponse().getContentAsString());
    }

    @Test
    void theCommittedDocumentListsEveryRequest() throws Exception {
        String api = mvc.perform(get("/v3/api-docs")).andReturn().getResponse().getContentAsString();
        Map<String, String> lines = new TreeMap<>();
        JsonMapper.builder()
                .build()
                .readTree(api)
                .path("paths")
                .properties()
                .forEach(path -> path.getValue()
                        .properties()
                        .forEach(operation -> lines.put(
                                path.getKey() + " " + operation.getKey(),
                                line(operation.getKey(), path.getKey(), operation.getValue()))));
        DOCUMENT.assertShows("""
                # Requests to failover-service

                Generated from its API. Don't edit it; regenerate it with

                    %s

                All go through the gateway's control port, whose `/swagger-ui.html` has their members and answers. What they are
                good for is in [failover.md](failover.md) and [postgresql-operations.md](postgresql-operations.md).

                | Request | What it does |
                |---|---|
                """.formatted(DOCUMENT.regenerate()) + String.join("", lines.values()));
    }

    private static String line(String method, String path, JsonNode operation) {
        return "| `%s %s` | %s |\n"
                .formatted(
                        method.toUpperCase(Locale.ROOT),
                        path,
                        operation.path("summary").asString());
    }
}
