package dev.holdfast.gateway.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.openapi.OpenApiDocument;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.http.MediaType;
import tools.jackson.databind.JsonNode;

@Tag("integration")
class ControlPortTest {

    private static final FakeUpstream REGION =
            FakeUpstream.withHandler(exchange -> FakeUpstream.json(exchange, 200, "{}"));

    private static ControlPlaneFixture plane;

    @BeforeAll
    static void start() {
        plane = ControlPlaneFixture.start(
                new InMemoryClusterStateStore(InstantSource.system()),
                new FakeNodeActivity(),
                "--holdfast.services.region=" + REGION.address(),
                "--holdfast.services.health=" + FakeUpstream.unusedAddress());
    }

    @AfterAll
    static void stop() {
        plane.close();
        REGION.close();
    }

    @Test
    void matchesOpenApiDocument() throws Exception {
        OpenApiDocument.assertMatches("gateway-service", text("/v3/api-docs/gateway-service"));
    }

    @Test
    void servesHealthProbesWithoutToken() {
        for (String path :
                new String[] {"/actuator/health", "/actuator/health/liveness", "/actuator/health/readiness"}) {
            plane.anonymousClient()
                    .get()
                    .uri(path)
                    .exchange()
                    .expectStatus()
                    .isOk()
                    .expectBody()
                    .jsonPath("$.status")
                    .isEqualTo("UP");
        }
    }

    @Test
    void requiresReadScopeForMetrics() {
        plane.anonymousClient()
                .get()
                .uri("/actuator/prometheus")
                .exchange()
                .expectStatus()
                .isUnauthorized();
        plane.clientWithScope("read")
                .get()
                .uri("/actuator/prometheus")
                .exchange()
                .expectStatus()
                .isOk();
    }

    @Test
    void returnsProblemWhenTokenIsMissing() {
        plane.anonymousClient()
                .get()
                .uri("/api/v1/status")
                .exchange()
                .expectStatus()
                .isUnauthorized()
                .expectHeader()
                .contentType(MediaType.APPLICATION_PROBLEM_JSON)
                .expectHeader()
                .valueEquals("WWW-Authenticate", "Bearer")
                .expectBody()
                .jsonPath("$.code")
                .isEqualTo("unauthenticated")
                .jsonPath("$.type")
                .isEqualTo("urn:holdfast:problem:unauthenticated")
                .jsonPath("$.traceId")
                .isNotEmpty();
    }

    @Test
    void respondsToHeadWithoutStartingStream() {
        plane.clientWithScope("read")
                .head()
                .uri("/api/v1/status/stream")
                .exchange()
                .expectStatus()
                .isOk()
                .expectHeader()
                .contentTypeCompatibleWith(MediaType.TEXT_EVENT_STREAM)
                .expectBody()
                .isEmpty();
    }

    @Test
    void describesAllServicesWithoutContactingThem() {
        plane.anonymousClient()
                .mutate()
                .codecs(codecs -> codecs.defaultCodecs().maxInMemorySize(1 << 20))
                .build()
                .get()
                .uri("/v3/api-docs")
                .exchange()
                .expectStatus()
                .isOk()
                .expectBody()
                .jsonPath("$.paths['/api/v1/observers'].get")
                .exists()
                .jsonPath("$.paths['/api/v1/regions'].get.operationId")
                .isEqualTo("listRegions")
                .jsonPath("$.paths['/api/v1/operations']")
                .exists()
                .jsonPath("$.paths['/api/v1/status'].get")
                .exists()
                .jsonPath("$.paths['/api/v1/gateway/nodes/{id}'].get")
                .exists()
                .jsonPath("$.components.schemas.StatusViewNodeStatus.properties.address.type")
                .isEqualTo("string")
                .jsonPath("$.components.securitySchemes.bearer.scheme")
                .isEqualTo("bearer");
        assertThat(REGION.requests()).isEmpty();
    }

    @Test
    void servesBundledSwaggerUi() {
        plane.anonymousClient()
                .get()
                .uri("/swagger-ui.html")
                .exchange()
                .expectStatus()
                .is3xxRedirection();
        for (String path : List.of(
                "/swagger-ui/index.html", "/swagger-ui/swagger-ui-bundle.js", "/swagger-ui/swagger-initializer.js")) {
            String body = text(path);
            assertThat(body).as(path).isNotEmpty();
        }
        assertThat(text("/swagger-ui/swagger-initializer.js")).contains("/v3/api-docs/gateway-service/swagger-config");
        plane.anonymousClient()
                .get()
                .uri("/v3/api-docs/gateway-service/swagger-config")
                .exchange()
                .expectBody()
                .jsonPath("$.url")
                .isEqualTo("/v3/api-docs/swagger-ui");
    }

    @Test
    void swaggerUiOpensWithTenOperationsThatTheDocumentForClientsListsOnce() {
        JsonNode document = HoldfastJson.jsonMapper().readTree(text("/v3/api-docs/swagger-ui"));
        JsonNode forClients = HoldfastJson.jsonMapper().readTree(text("/v3/api-docs"));

        assertThat(document.at("/tags/0/name").asString()).isEqualTo("Getting started");
        assertThat(document.path("paths").findParents("operationId"))
                .filteredOn(operation -> operation.path("tags").toString().contains("Getting started"))
                .extracting(operation -> operation.path("operationId").asString())
                .containsExactly(
                        "getSystemStatus",
                        "getDiagnosis",
                        "listClusters",
                        "putCluster",
                        "getFailoverReadiness",
                        "startSwitchover",
                        "listFailovers",
                        "takeBackup",
                        "getOperation",
                        "startRestore");
        assertThat(document.path("paths").propertyNames())
                .hasSameElementsAs(forClients.path("paths").propertyNames());
        assertThat(forClients.path("paths").findParents("operationId"))
                .allSatisfy(
                        operation -> assertThat(operation.path("tags").size()).isOne());
    }

    @Test
    void servesSelfContainedConsole() {
        plane.anonymousClient()
                .get()
                .uri("/")
                .accept(MediaType.TEXT_HTML)
                .exchange()
                .expectStatus()
                .isOk()
                .expectHeader()
                .contentTypeCompatibleWith(MediaType.TEXT_HTML)
                .expectHeader()
                .value(
                        "Content-Security-Policy",
                        policy -> assertThat(policy)
                                .contains("default-src 'none'", "script-src 'self'", "frame-ancestors 'none'")
                                .doesNotContain("unsafe"))
                .expectHeader()
                .valueEquals("X-Content-Type-Options", "nosniff")
                .expectHeader()
                .valueEquals("Referrer-Policy", "no-referrer");
        String page = text("/");
        assertThat(page).contains("<title>Holdfast</title>").doesNotContain("http://", "https://");
        assertThat(page).doesNotContainPattern("<script(?![^>]* src=)").doesNotContain(" style=", " onclick=");
    }

    @Test
    void servesConsoleWithoutTokenAndNeverInsertsMarkup() throws IOException {
        Path root = Path.of("src/main/resources/control-plane");
        try (Stream<Path> files = Files.walk(root.resolve("console"))) {
            assertThat(files.filter(Files::isRegularFile))
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(text("/" + root.relativize(file)))
                            .doesNotContain("innerHTML", "insertAdjacentHTML", "unsafeHTML", "eval("));
        }
    }

    @Test
    void servesConsoleLibrariesWithoutToken() {
        List<String> libraries = Pattern.compile("/webjars/[^\"]+")
                .matcher(text("/") + text("/console/libraries.js"))
                .results()
                .map(MatchResult::group)
                .toList();

        assertThat(libraries).isNotEmpty();
        for (String library : libraries) {
            plane.anonymousClient()
                    .get()
                    .uri(library)
                    .exchange()
                    .expectStatus()
                    .isOk()
                    .expectHeader()
                    .contentTypeCompatibleWith(library.endsWith(".css") ? "text/css" : "text/javascript");
        }
    }

    private static String text(String path) {
        return String.valueOf(plane.anonymousClient()
                .mutate()
                .codecs(codecs -> codecs.defaultCodecs().maxInMemorySize(2 << 20))
                .build()
                .get()
                .uri(path)
                .exchange()
                .expectStatus()
                .isOk()
                .expectBody(String.class)
                .returnResult()
                .getResponseBody());
    }
}
