package dev.holdfast.platform.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.request;

import dev.holdfast.api.access.OnBehalfOf;
import dev.holdfast.api.access.Scope;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.platform.authentication.TokenDirectory;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpMethod;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Sends every operation of every process through the security filter chain, with a token of each scope. */
@SpringBootTest(
        properties = {"spring.application.name=scope-test", "spring.config.import=classpath:holdfast-defaults.yaml"})
@AutoConfigureMockMvc
@Tag("integration")
class ScopeAuthorizationTest {

    private static final Set<String> METHODS = Set.of("get", "put", "post", "patch", "delete");

    private static final List<String> NODE_AGENT = List.of(
            "GET /api/v1/agent/state",
            "POST /api/v1/agent/commands",
            "POST /api/v1/agent/checks",
            "POST /api/v1/agent/reload",
            "POST /api/v1/agent/log",
            "GET /api/v1/agent/clock",
            "PUT /api/v1/agent/clock",
            "PUT /api/v1/agent/archive",
            "DELETE /api/v1/agent/archive",
            "GET /api/v1/agent/commit-horizon",
            "POST /api/v1/agent/catalog",
            "POST /api/v1/agent/listing",
            "GET /api/v1/agent/jobs",
            "GET /api/v1/agent/jobs/x/preview",
            "PUT /api/v1/agent/jobs/x",
            "DELETE /api/v1/agent/jobs/x");

    private static final List<String> HOST_AGENT = List.of(
            "GET /api/v1/host/instances",
            "PUT /api/v1/host/instances/x",
            "DELETE /api/v1/host/instances/x",
            "POST /api/v1/host/instances/x/restart",
            "GET /api/v1/host/instances/x/output");

    private static final List<String> UNDOCUMENTED = List.of(
            "GET /api/v1/routing-feed",
            "GET /api/v1/routing-feed/gateways",
            "GET /actuator",
            "GET /actuator/info",
            "GET /actuator/prometheus");

    @Autowired
    private MockMvc mvc;

    @DynamicPropertySource
    static void tokens(DynamicPropertyRegistry registry) {
        for (Scope scope : Scope.values()) {
            String prefix = "holdfast.access.tokens[" + List.of(Scope.values()).indexOf(scope) + "].";
            registry.add(prefix + "name", scope::id);
            registry.add(prefix + "sha256", () -> TokenDirectory.sha256(scope.id()));
            registry.add(prefix + "scopes", scope::id);
        }
    }

    @ParameterizedTest
    @EnumSource
    void forbidsEverythingThatTheScopeDoesNotNeed(Scope scope) throws Exception {
        List<String> allowed = new ArrayList<>();
        for (String operation : operations()) {
            int status = send(scope, operation).getStatus();
            assertThat(status).as(operation).isIn(200, 403, 404);
            if (status != 403) {
                allowed.add(operation);
            }
        }
        assertThat(allowed).containsExactlyInAnyOrderElementsOf(expected(scope));
    }

    @ParameterizedTest
    @CsvSource({"POST /api/v1/%61gent/commands", "PUT /api/v1/%68ost/instances/x"})
    void percentEncodingDoesNotBypassAgentScopes(String operation) throws Exception {
        assertThat(send(Scope.ADMIN, operation).getStatus()).isEqualTo(403);
    }

    @ParameterizedTest
    @CsvSource({"GET /api/v1/routing-feed?gateway=a", "GET /api/v1/routing%2Dfeed"})
    void readersCannotGetTheSecretsOfRoutesFromTheFeed(String operation) throws Exception {
        assertThat(send(Scope.READ, operation).getStatus()).isEqualTo(403);
    }

    @ParameterizedTest
    @CsvSource({"GET /api/v1/nodes/x/log", "HEAD /api/v1/nodes/x/log", "GET /api/v1/nodes/x/%6Cog"})
    void onlyAdminsReadServerLogs(String operation) throws Exception {
        assertThat(send(Scope.OPERATE, operation).getStatus()).isEqualTo(403);
        assertThat(send(Scope.ADMIN, operation).getStatus()).isEqualTo(200);
    }

    @Test
    void onlyServicesActOnBehalfOfUsers() throws Exception {
        assertThat(send(Scope.SERVICE, "POST /api/v1/clusters/x/switchover").getContentAsString())
                .isEqualTo("alice via service");
        assertThat(send(Scope.AGENT, "POST /api/v1/clusters/x/switchover").getContentAsString())
                .isEqualTo("agent");
        assertThat(send(Scope.GATEWAY, "POST /api/v1/nodes/x/hints").getContentAsString())
                .isEqualTo("gateway");
    }

    @ParameterizedTest
    @CsvSource({"ADMIN, 200", "SERVICE, 200", "OPERATE, 403", "AGENT, 403"})
    void onlyAdminsAndServicesOverrideSafetyRules(Scope scope, int status) throws Exception {
        assertThat(send(scope, "POST /api/v1/clusters/x/switchover?force=true").getStatus())
                .isEqualTo(status);
    }

    private static List<String> expected(Scope scope) {
        List<String> forPeople = operations().stream()
                .filter(operation -> operation.startsWith("GET ")
                        || !(NODE_AGENT.contains(operation) || HOST_AGENT.contains(operation)))
                .toList();
        List<String> withoutAdmin = forPeople.stream()
                .filter(
                        operation -> !operation.matches(
                                "POST /api/v1/(restores|tokens|clusters/x/upgrades).*|.* /api/v1/(snapshots/control-plane|routing-feed|nodes/x/log)"))
                .toList();
        return switch (scope) {
            case READ ->
                withoutAdmin.stream()
                        .filter(operation -> operation.startsWith("GET "))
                        .toList();
            case OPERATE ->
                withoutAdmin.stream()
                        .filter(operation -> operation.matches(
                                "(GET|POST) .*|.*/(admin-state|heartbeat|master-switch|routing-controls.*|silences/x)"))
                        .toList();
            case ADMIN -> forPeople;
            case HEARTBEAT -> List.of("PUT /api/v1/nodes/x/heartbeat");
            case METRICS -> List.of("GET /actuator/prometheus");
            case SERVICE ->
                List.of(
                        "GET /api/v1/nodes/x",
                        "PUT /api/v1/nodes/x/admin-state",
                        "POST /api/v1/nodes/x/probe",
                        "GET /api/v1/clusters/x/replication",
                        "POST /api/v1/clusters/x/switchover",
                        "GET /api/v1/regions/x/health",
                        "PUT /api/v1/routing-controls/x",
                        "PUT /api/v1/routing-controls/x/x",
                        "POST /api/v1/regions/x/evacuations",
                        "GET /api/v1/evacuations/x",
                        "POST /api/v1/evacuations/x/abort",
                        "POST /api/v1/evacuations/x/failback",
                        "GET /api/v1/applications/x/regions/x/scale",
                        "PUT /api/v1/applications/x/regions/x/scale");
            case GATEWAY -> List.of("GET /api/v1/routing-feed", "POST /api/v1/nodes/x/hints");
            case AGENT ->
                List.of(
                        "GET /api/v1/clusters/x/primary",
                        "POST /api/v1/clusters/x/switchover",
                        "PUT /api/v1/clusters/x/nodes/x/zone");
            case GATEWAY_STATS ->
                List.of(
                        "GET /api/v1/gateway/nodes/x",
                        "GET /api/v1/gateway/clusters/x/nodes",
                        "GET /api/v1/gateway/traffic",
                        "GET /api/v1/gateway/outcomes");
            case NODE_CONTROL -> NODE_AGENT;
            case HOST_CONTROL -> HOST_AGENT;
        };
    }

    private static List<String> operations() {
        List<String> operations = new ArrayList<>();
        HoldfastJson.yamlMapper()
                .readTree(Path.of("..", "..", "docs", "openapi.yaml"))
                .path("paths")
                .forEachEntry((path, item) -> item.propertyNames().stream()
                        .filter(METHODS::contains)
                        .forEach(method -> operations.add(
                                method.toUpperCase(Locale.ROOT) + " " + path.replaceAll("\\{\\w+}", "x"))));
        List.of(NODE_AGENT, HOST_AGENT, UNDOCUMENTED).forEach(operations::addAll);
        return operations;
    }

    private MockHttpServletResponse send(Scope scope, String operation) throws Exception {
        int space = operation.indexOf(' ');
        HttpMethod method = HttpMethod.valueOf(operation.substring(0, space));
        return mvc.perform(request(method, URI.create(operation.substring(space + 1)))
                        .header("Authorization", "Bearer " + scope.id())
                        .header(OnBehalfOf.HEADER, "alice"))
                .andReturn()
                .getResponse();
    }

    @SpringBootConfiguration
    @EnableAutoConfiguration
    @Import(CallerController.class)
    static class Application {}

    @RestController
    static class CallerController {

        @RequestMapping("/api/v1/**")
        String caller(@RequestParam(defaultValue = "false") boolean force) {
            if (force) {
                SafetyOverride.requireAllowed(Optional.of("test"));
            }
            return Caller.current().name();
        }
    }
}
