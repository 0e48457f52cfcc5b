package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Uses {@code docs/openapi.yaml} with the tools that users apply to it. After each change by a generated client, the
 * resource must have the spec that a handwritten request with only the same fields produces in a dry run.
 */
@Tag("system")
@ExtendWith(DefaultQuickstart.class)
class GeneratedClientsIT {

    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_SINGLE_QUOTES, JsonReadFeature.ALLOW_UNQUOTED_PROPERTY_NAMES)
            .build();

    /** The empty cluster to which the node and the application belong. */
    private static final String OWNER = "/api/v1/clusters/client-owner";

    /**
     * A declarable resource.
     *
     * @param change a merge patch that the test applies to the spec that it has read, and sends with {@code PUT}
     * @param patches the bodies of {@code PATCH} requests
     */
    private record Resource(String collection, String id, String spec, String change, List<String> patches) {

        String template() {
            return "/api/v1/" + collection + "/{id}";
        }

        String path() {
            return template().replace("{id}", id);
        }
    }

    private static final List<Resource> RESOURCES = List.of(
            new Resource(
                    "regions",
                    "client",
                    "{zones: ['a', 'b'], labels: {provider: 'own'}}",
                    "{displayName: 'Changed'}",
                    List.of("{labels: {rack: 'r7'}}", "{labels: null}")),
            new Resource(
                    "clusters",
                    "client",
                    """
                    {routes: [{host: 'client.example.com', cors: {allowedOrigins: ['https://example.com']},
                               filters: ['PrefixPath=/v1', {name: 'StripPrefix', args: {parts: '1'}}]}],
                     check: {path: '/health', authorization: 'Bearer secret'},
                     nodes: [{id: 'client-1', region: 'local', zone: 'a', address: '127.0.0.1:1'}]}""",
                    "{drainTimeout: '45s'}",
                    List.of("{balancing: {policy: 'LEAST_REQUEST'}}", "{drainTimeout: null}")),
            new Resource(
                    "nodes",
                    "client-2",
                    "{cluster: 'client-owner', region: 'local', zone: 'a', address: '127.0.0.1:2', labels: {rack: 'r7'}}",
                    "{tier: 1}",
                    List.of("{weight: 5}")),
            new Resource(
                    "hosts",
                    "client",
                    "{region: 'local', zone: 'a', agent: '127.0.0.1:3'}",
                    "{capacity: 5}",
                    List.of()),
            new Resource(
                    "applications",
                    "client-owner",
                    "{regions: {local: {nodes: 1}}, rollout: {strategy: {type: 'CANARY'}}}",
                    "{stopTimeout: '45s'}",
                    List.of()),
            new Resource(
                    "safety-rules",
                    "client",
                    "{controls: ['local/sample'], masterSwitch: 'ON'}",
                    "{waitPeriod: '1s'}",
                    List.of()),
            new Resource("dr-plans", "client", """
                    {objectives: {rto: '5m', rpo: '0s'},
                     steps: [{id: 'promote', switchover: {cluster: 'db'}}, {id: 'settle', wait: '10s'}]}""", "{description: 'Changed'}", List.of()),
            new Resource(
                    "alert-rules", "REPLICATION_LAG", "{threshold: 268435456}", "{pendingPeriod: '7m'}", List.of()));

    @Test
    void passesRedoclyLint() throws IOException, InterruptedException {
        Shell shell = new Shell(Map.of("REDOCLY_TELEMETRY", "off", "REDOCLY_SUPPRESS_UPDATE_NOTICE", "true"));
        shell.require("command -v redocly", GeneratedClient.INSTALL);

        shell.run("redocly lint --config docs/openapi/redocly.yaml docs/openapi.yaml");
    }

    @ParameterizedTest
    @EnumSource
    void managesEveryDeclarableResource(
            GeneratedClient.Language language, RunningQuickstart quickstart, @TempDir Path directory)
            throws IOException, InterruptedException {
        ControlApi api = quickstart.control();
        try (GeneratedClient client = GeneratedClient.start(language, directory, api)) {
            Session session = new Session(client, api, ApiOperation.allOf(api.get("/v3/api-docs")));
            assertThat(RESOURCES)
                    .map(Resource::template)
                    .containsExactlyInAnyOrderElementsOf(session.declarableTemplates());

            session.readCollections();
            for (Resource resource : RESOURCES) {
                session.rewriteExisting(resource);
            }
            api.put(OWNER, "{}");
            try {
                for (Resource resource : RESOURCES) {
                    session.manage(resource);
                }
            } finally {
                api.deleteConfirmed(OWNER);
            }
        }
    }

    private record Session(GeneratedClient client, ControlApi api, List<ApiOperation> operations) {

        List<String> declarableTemplates() {
            return operations.stream()
                    .filter(operation -> operation.method().equals("PUT")
                            && operation.template().endsWith("/{id}"))
                    .map(ApiOperation::template)
                    .toList();
        }

        /** Reads what needs no ID. The default quickstart has no store cluster. */
        void readCollections() throws IOException {
            for (ApiOperation operation : operations) {
                if (operation.method().equals("GET")
                        && operation.definition().at("/responses/200/content").has("application/json")
                        && operation.parameters().stream()
                                .noneMatch(
                                        parameter -> parameter.path("required").asBoolean(false))
                        && !operation.template().equals("/api/v1/store")) {
                    assertThat(client.call(operation, Map.of()).body().isContainer())
                            .as(operation.id())
                            .isTrue();
                }
            }
        }

        /** Reads the resources of the quickstart, which include a PostgreSQL cluster, and puts them back in a dry run. */
        void rewriteExisting(Resource kind) throws IOException, InterruptedException {
            for (JsonNode existing :
                    api.get("/api/v1/" + kind.collection() + "?limit=5").path("items")) {
                Map<String, ?> parameters = Map.of("id", existing.path("id").asString(), "dryRun", true);
                JsonNode spec = client.call(require("GET", kind.template()), parameters)
                        .body()
                        .path("spec");

                assertThat(client.call(require("PUT", kind.template()), parameters, spec)
                                .body()
                                .path("spec"))
                        .isEqualTo(spec);
                assertThat(dryRun(
                                kind.template()
                                        .replace("{id}", existing.path("id").asString()),
                                spec))
                        .isEqualTo(existing.path("spec"));
            }
        }

        void manage(Resource resource) throws IOException, InterruptedException {
            Map<String, String> parameters = new HashMap<>(Map.of("id", resource.id(), "confirm", resource.id()));
            ApiOperation put = require("PUT", resource.template());

            JsonNode expected = dryRun(resource.path(), JSON.readTree(resource.spec()));
            client.call(put, parameters, JSON.readTree(resource.spec()));
            assertStored(resource, expected);

            GeneratedClient.Response read = client.call(require("GET", resource.template()), parameters);
            assertThat(read.etag()).as("ETag of %s", resource.path()).isNotEmpty();
            parameters.put("ifMatch", read.etag());
            expected = expectChange(resource, expected, resource.change());
            client.call(put, parameters, merge(read.body().path("spec"), JSON.readTree(resource.change())));
            assertStored(resource, expected);
            parameters.remove("ifMatch");

            assertThat(find("PATCH", resource.template()).isEmpty())
                    .as("%s has no PATCH", resource.path())
                    .isEqualTo(resource.patches().isEmpty());
            for (String patch : resource.patches()) {
                expected = expectChange(resource, expected, patch);
                client.call(require("PATCH", resource.template()), parameters, JSON.readTree(patch));
                assertStored(resource, expected);
            }

            Optional<ApiOperation> runbook = find("GET", resource.template() + "/runbook");
            if (runbook.isPresent()) {
                assertThat(client.call(runbook.get(), parameters).body().asString())
                        .startsWith("# ");
            }

            Optional<ApiOperation> delete = find("DELETE", resource.template());
            if (delete.isPresent()) {
                client.call(delete.get(), parameters);
                assertThatIOException()
                        .isThrownBy(() -> api.get(resource.path()))
                        .withMessageContaining("returned 404");
            } else {
                // An alert rule is built in, and an empty spec restores its defaults.
                expected = dryRun(resource.path(), JSON.createObjectNode());
                client.call(put, parameters, JSON.createObjectNode());
                assertStored(resource, expected);
            }
        }

        private JsonNode expectChange(Resource resource, JsonNode spec, String patch)
                throws IOException, InterruptedException {
            JsonNode changed = dryRun(resource.path(), merge(spec, JSON.readTree(patch)));
            assertThat(changed).as("%s after %s", resource.path(), patch).isNotEqualTo(spec);
            return changed;
        }

        private JsonNode dryRun(String path, JsonNode spec) throws IOException, InterruptedException {
            return api.put(path + "?dryRun=true", spec.toString()).required("spec");
        }

        private void assertStored(Resource resource, JsonNode spec) throws IOException, InterruptedException {
            assertThat(api.get(resource.path()).path("spec"))
                    .as(resource.path())
                    .isEqualTo(spec);
        }

        private ApiOperation require(String method, String template) {
            return find(method, template).orElseThrow();
        }

        private Optional<ApiOperation> find(String method, String template) {
            return operations.stream()
                    .filter(operation -> operation.method().equals(method)
                            && operation.template().equals(template))
                    .findFirst();
        }
    }

    /** Applies a JSON merge patch (RFC 7396). */
    private static JsonNode merge(JsonNode target, JsonNode patch) {
        if (!patch.isObject()) {
            return patch;
        }
        ObjectNode result = target instanceof ObjectNode object ? object.deepCopy() : JSON.createObjectNode();
        patch.forEachEntry((name, value) -> {
            if (value.isNull()) {
                result.remove(name);
            } else {
                result.set(name, merge(result.path(name), value));
            }
        });
        return result;
    }
}
