package dev.holdfast.region.declaration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.problem.FieldError;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeSpec;
import dev.holdfast.model.topology.Region;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DeclarationValidationTest {

    private static final ClusterId SHOP = new ClusterId("shop");

    private static final ClusterId CART = new ClusterId("cart");

    private static final Region EU = new Region(
            new RegionId("eu"), "Europe", List.of(new ZoneId("a"), new ZoneId("b")), Map.of(), new Revision(1));

    private static final String NODE = "\"region\": \"eu\", \"zone\": \"a\"";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{'id': 'cart'}                                                      | id",
                "{'check': {'interval': '1s', 'timeout': '1001ms'}}                  | check.timeout",
                "{'balancing': {'hashKey': {'header': 'X-User'}}}                    | balancing.hashKey",
                "{'balancing': {'hashBalanceFactor': 150}}                           | balancing.hashBalanceFactor",
                "{'balancing': {'policy': 'CONSISTENT_HASH', 'hashKey': {'header': 'a', 'cookie': 'b'}}} | balancing.hashKey.cookie",
                "{'balancing': {'policy': 'CONSISTENT_HASH', 'preferZone': true}}    | balancing.preferZone",
                "{'balancing': {'policy': 'CONSISTENT_HASH', 'stickyCookie': {'name': 'a'}}} | balancing.stickyCookie",
                "{'balancing': {'regions': {'policy': 'PRIORITY'}}}                  | balancing.regions.order",
                "{'balancing': {'regions': {'policy': 'LOCAL', 'order': ['mars']}}}    | balancing.regions.order",
                "{'balancing': {'regions': {'policy': 'GEOGRAPHIC'}}}                | balancing.regions.clients",
                "{'balancing': {'regions': {'clients': {'10.0.0.0/8': 'eu'}}}}       | balancing.regions.clients",
                "{'balancing': {'regions': {'policy': 'GEOGRAPHIC', 'clients': {'fd00::/8': 'mars'}}}} | balancing.regions.clients",
                "{'routes': [{'nodes': {' ': 'v2'}}]}                                | routes[0].nodes[ ]",
                "{'check': {'expectedStatus': '300-200'}}                            | check.expectedStatus",
                "{'check': {'path': '/%zz'}}                                         | check.path",
                "{'check': {'path': '/a#b'}}                                         | check.path",
                "{'retries': {'perTryTimeout': '31s'}}                               | retries.perTryTimeout",
                "{'limits': {'nodeRequests': 11, 'clusterRequests': 10}}             | limits.nodeRequests",
                "{'routes': [{'priority': 'LOW'}]}                                   | routes[0].priority",
                "{'routes': [{'rateLimit': {'requests': 1, 'per': '1m', 'burst': 61}}]} | routes[0].rateLimit.burst",
                "{'ejection': {'slowAfter': '31s'}}                                  | ejection.slowAfter",
                "{'ejection': {'maxEjectionTime': '9s'}}                             | ejection.baseEjectionTime",
                "{'synchronization': {'path': '/a^b'}}                               | synchronization.path",
                "{'restart': {'url': 'http://['}}                                    | restart.url",
                "{'restart': {'url': 'http://me:secret@deployer/{node}'}}            | restart.url",
                "{'restart': {'url': 'http://deployer/{node}?token=secret'}}         | restart.url",
                "{'routes': [{'pathPrefix': '/a'}, {'pathPrefix': '/a/'}]}           | routes[1]",
                "{'routes': [{'pathPrefix': '/%73hop'}]}                             | routes[0].pathPrefix"
            })
    void reportsInvalidField(String declaration, String field) {
        assertThat(check(declaration)).extracting(FieldError::field).containsExactly(field);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "{'check': {'interval': '1s', 'timeout': '1s', 'expectedStatus': '204'}}",
                "{'routes': [{'pathPrefix': '/a'}, {'pathPrefix': '/b'}, {'host': 'x.org', 'pathPrefix': '/a'}]}",
                "{'balancing': {'preferZone': true, 'slowStart': '30s', 'stickyCookie': {'name': 'a'}}}",
                "{'routes': [{'pathPrefix': '/new', 'nodes': {'version': 'v2'}}]}",
                "{'routes': [{'pathPrefix': '/caf%C3%A9/100%25/a%20b'}]}",
                "{'restart': {'url': 'http://{node}.example.org/restart'}}"
            })
    void acceptsValidDeclaration(String declaration) {
        assertThat(check(declaration)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "/, /",
        "/shop/, /shop/",
        "/%73hop, /shop",
        "/%2Fshop%5c%2f, /shop/",
        "/a%3Bb%24, /a;b$",
        "/caf%c3%a9, /caf%C3%A9",
        "/100%, /100%25",
        "/%2573hop, /%2573hop",
        "/%2a%2A, /%2A%2A"
    })
    void normalizesPathPrefix(String written, String normal) {
        assertThat(RoutePathNormalizer.normalize(written)).isEqualTo(normal);
        assertThat(RoutePathNormalizer.normalize(normal)).isEqualTo(normal);
    }

    @Test
    void rejectsNodeSelectorAndTierInClusterWithPrimary() {
        assertThat(check("""
                        {'type': 'WEBHOOK', 'webhook': {'fence': 'http://a', 'promote': 'http://a'}, 'routes': [{'nodes': {'version': 'v2'}}],
                         'nodes': [{'id': 'n', 'address': '10.0.0.1:80', 'tier': 1, %s}]}""".formatted(NODE.replace('"', '\''))))
                .extracting(FieldError::field)
                .contains("routes[0].nodes", "nodes[0].tier");
    }

    @Test
    void acceptsDocumentedExample() throws IOException {
        String document = Files.readString(Path.of("..", "docs", "reference/clusters.md"));
        int begin = document.indexOf("```yaml") + "```yaml\n".length();
        String example =
                document.substring(begin, document.indexOf("```", begin)).replace("region: local", "region: eu");
        ClusterSpec declared = HoldfastJson.yamlMapper().readValue(example, ClusterSpec.class);
        Violations violations = new Violations();
        ClusterValidator.check(SHOP, declared, ExistingResources.of(List.of(EU), List.of(), List.of()), violations);
        assertThat(violations.all()).isEmpty();
    }

    @Test
    void toleratesMissingRequiredFields() {
        assertThat(check("{'synchronization': {}, 'restart': {}, 'routes': [null], 'nodes': [null, {'id': 'n'}]}"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "[:::::]:80, false",
        "[1:2:3:4:5:6:7:8:9]:80, false",
        "[12345::]:80, false",
        "[1::2::3]:80, false",
        "[::]:80, true",
        "[fd00::7]:80, true",
        "[::ffff:10.0.0.7]:80, true",
        "fd00.example.com:80, true"
    })
    void validatesIpv6Literals(String address, boolean valid) {
        String nodes = "{'nodes': [{'id': 'x', 'address': '%s', %s}]}".formatted(address, NODE.replace('"', '\''));
        assertThat(check(nodes))
                .extracting(FieldError::field)
                .isEqualTo(valid ? List.of() : List.of("nodes[0].address"));
    }

    @Test
    void detectsDuplicateAddressesIgnoringCase() {
        assertThat(check("{'nodes': [{'id': 'x', 'address': 'Host:80', %s}, {'id': 'y', 'address': 'hOST:80', %s}]}"
                        .formatted(NODE.replace('"', '\''), NODE.replace('"', '\''))))
                .containsExactly(new FieldError("nodes[1].address", "duplicates nodes[0].address"));
    }

    @Test
    void invalidFieldsTakePrecedenceOverConflicts() {
        Violations violations = new Violations();
        violations.addConflict(ProblemCode.ROUTE_TAKEN, "routes[0]", "taken");
        assertThatThrownBy(violations::throwIfAny)
                .isInstanceOfSatisfying(
                        ProblemException.class, e -> assertThat(e.code()).isEqualTo(ProblemCode.ROUTE_TAKEN));
        violations.add("check", "broken");
        assertThatThrownBy(violations::throwIfAny).isInstanceOfSatisfying(ProblemException.class, e -> {
            assertThat(e.code()).isEqualTo(ProblemCode.VALIDATION_FAILED);
            assertThat(e.errors()).extracting(FieldError::field).containsExactly("check", "routes[0]");
        });
    }

    @Test
    void limitsReportedViolations() {
        Violations violations = new Violations();
        for (int i = 0; i < 20_000; i++) {
            violations.add("nodes[" + i + "].id", "is required");
        }
        assertThatThrownBy(violations::throwIfAny)
                .hasMessageStartingWith("20000 fields")
                .isInstanceOfSatisfying(
                        ProblemException.class, e -> assertThat(e.errors()).hasSize(100));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\u0000", "a\nb", "\u001b[31m", "\u202e", "\u2066", "\ud800", "\u2028", "\u0085"})
    void rejectsNonPrintableText(String text) {
        Violations violations = new Violations();
        TextValidator.check("name", text, violations);
        assertThat(violations.all()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Zürich", "日本", "👩‍👩‍👧", "<script>", "a'b\"c\\d", "שלום"})
    void acceptsPrintableUnicodeText(String text) {
        Violations violations = new Violations();
        TextValidator.check("name", text, violations);
        assertThat(violations.all()).isEmpty();
    }

    @Test
    void planListsAddedChangedAndRemovedNodes() {
        Cluster present =
                new Cluster(SHOP, declaration("{}").withIdAndNodes(Optional.empty(), List.of()), new Revision(4));
        Node unchanged = node("n1", "10.0.0.1:80");
        Node moved = node("n2", "10.0.0.2:80");
        Node removed = node("n3", "10.0.0.3:80");
        ClusterChangePlan plan = ClusterChangePlan.of(
                SHOP,
                declaration("""
                        {'nodes': [{'id': 'n1', 'address': '10.0.0.1:80', %1$s}, {'id': 'n2', 'address': '10.0.0.9:80', %1$s},
                         {'id': 'n4', 'address': '10.0.0.4:80', %1$s}]}""".formatted(NODE.replace('"', '\''))),
                Optional.of(ClusterState.ClusterSnapshot.of(
                        present, List.of(unchanged, moved, removed), List.of(), Optional.empty())),
                Set.of());
        assertThat(plan.added()).extracting(Node::id).containsExactly(new NodeId("n4"));
        assertThat(plan.removed()).containsExactly(removed);
        assertThat(plan.changed())
                .extracting(ClusterChangePlan.NodeChange::before)
                .containsExactly(moved);
        assertThat(plan.changed().getFirst().after().synchronizedIn()).isEmpty();
        assertThat(plan.isNoOp()).isFalse();
    }

    @Test
    void servingNodesStaySynchronizedWhenHookIsAdded() {
        Cluster present =
                new Cluster(SHOP, declaration("{}").withIdAndNodes(Optional.empty(), List.of()), new Revision(4));
        Node serves = node("n1", "10.0.0.1:80");
        Node servesAndChanges = node("n2", "10.0.0.2:80");
        Node isDown = node("n3", "10.0.0.3:80");
        Node joins = node("n4", "10.0.0.4:80").withSynchronizedIn(Optional.empty());
        ClusterState.ClusterSnapshot clusterSnapshot = ClusterState.ClusterSnapshot.of(
                present,
                List.of(serves, servesAndChanges, isDown, joins),
                List.of(
                        health(serves, HealthStatus.HEALTHY),
                        health(servesAndChanges, HealthStatus.HEALTHY),
                        health(isDown, HealthStatus.UNHEALTHY),
                        health(joins, HealthStatus.HEALTHY)),
                Optional.empty());
        String nodes = """
                'nodes': [{'id': 'n1', 'address': '10.0.0.1:80', %1$s}, {'id': 'n2', 'address': '10.0.0.2:80', 'weight': 7, %1$s},
                 {'id': 'n3', 'address': '10.0.0.3:80', %1$s}, {'id': 'n4', 'address': '10.0.0.4:80', %1$s}]""".formatted(NODE.replace('"', '\''));

        ClusterChangePlan plan = ClusterChangePlan.of(
                SHOP,
                declaration("{'synchronization': {'path': '/sync'}, " + nodes + "}"),
                Optional.of(clusterSnapshot),
                Set.of());
        ClusterChangePlan withoutHook =
                ClusterChangePlan.of(SHOP, declaration("{" + nodes + "}"), Optional.of(clusterSnapshot), Set.of());

        assertThat(plan.assumedSynchronized()).containsExactly(serves.withSynchronizedIn(Optional.of(5L)));
        assertThat(plan.changed())
                .singleElement()
                .satisfies(change -> assertThat(change.after().synchronizedIn()).contains(5L));
        assertThat(withoutHook.assumedSynchronized()).isEmpty();
        assertThat(withoutHook.changed().getFirst().after().synchronizedIn()).contains(1L);
    }

    @Test
    void leavingMaintenanceResetsSynchronization() {
        Node serving = node("n1", "10.0.0.1:80");
        Node inMaintenance = serving.transitionTo(AdminState.MAINTENANCE);
        assertThat(inMaintenance.synchronizedIn()).isPresent();
        assertThat(inMaintenance.transitionTo(AdminState.MAINTENANCE)).isEqualTo(inMaintenance);
        assertThat(inMaintenance.transitionTo(AdminState.DRAINING).synchronizedIn())
                .isEmpty();
        assertThat(inMaintenance.transitionTo(AdminState.ENABLED).synchronizedIn())
                .isEmpty();
    }

    @Test
    void diffReportsChangesByFieldPath() {
        Map<String, Object> changes = DocumentDiff.between(
                Map.of("a", 1, "b", Map.of("c", "x", "d", List.of(1)), "gone", true),
                Map.of("a", 2, "b", Map.of("c", "x", "d", List.of(2)), "new", "y"));
        assertThat(changes)
                .isEqualTo(Map.of(
                        "a", Map.of("from", 1, "to", 2),
                        "b.d", Map.of("from", List.of(1), "to", List.of(2)),
                        "gone", Map.of("from", true),
                        "new", Map.of("to", "y")));
        assertThat(DocumentDiff.describe(changes)).isEqualTo("a 1 → 2, b.d changed, gone removed, new set to y");
    }

    private static Node node(String id, String address) {
        NodeSpec declaration =
                HoldfastJson.jsonMapper().readValue("{\"address\": \"" + address + "\", " + NODE + "}", NodeSpec.class);
        return NodeMapper.fromDeclaration(new NodeId(id), SHOP, declaration, Optional.empty())
                .withSynchronizedIn(Optional.of(1L))
                .withVersion(new Revision(3));
    }

    /** Returns a verdict for incarnation 5. */
    private static NodeHealth health(Node node, HealthStatus status) {
        return new NodeHealth(
                node.id(), status, Optional.of(status), 5, Instant.EPOCH, "2 of 3 agree", new Revision(3), false);
    }

    private static List<FieldError> check(String declaration) {
        Violations violations = new Violations();
        ExistingResources existingResources = ExistingResources.of(
                List.of(EU),
                List.of(new Cluster(
                        CART, declaration("{}").withIdAndNodes(Optional.empty(), List.of()), new Revision(2))),
                List.of());
        ClusterValidator.checkRouteSettings(declaration(declaration), violations);
        ClusterValidator.check(SHOP, declaration(declaration), existingResources, violations);
        return violations.all();
    }

    private static ClusterSpec declaration(String json) {
        return HoldfastJson.jsonMapper().readValue(json.replace('\'', '"'), ClusterSpec.class);
    }
}
