package dev.holdfast.region.declaration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.problem.FieldError;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeSpec;
import dev.holdfast.model.topology.Redundancy;
import dev.holdfast.model.topology.Region;
import dev.holdfast.model.topology.SpareSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SpareValidatorTest {

    private static final ClusterId SHOP = new ClusterId("shop");

    private static final Region EU =
            new Region(new RegionId("eu"), "Europe", List.of(new ZoneId("a")), Map.of(), new Revision(1));

    private static final String NODES = """
            'nodes': [{'id': 'shop-1', 'region': 'eu', 'zone': 'a', 'address': '10.0.0.1:80'},
                      {'id': 'shop-2', 'region': 'eu', 'zone': 'a', 'address': '10.0.0.2:80'},
                      {'id': 'shop-3', 'region': 'eu', 'zone': 'a', 'address': '10.0.0.3:80', 'spare': true}]""";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'spares': {'required': 3}                                 | spares.required",
                "'type': 'HTTP'                                            | nodes[2].spare",
                "'type': 'WEBHOOK', 'webhook': {'fence': 'http://a', 'promote': 'http://a'}   | nodes[2].spare",
                "'type': 'POSTGRESQL'                                      | nodes[2].spare"
            })
    void reportsInvalidField(String settings, String field) {
        assertThat(check("{" + settings + ", " + NODES + "}"))
                .extracting(FieldError::field)
                .contains(field);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'spares': {}",
                "'spares': {'required': 1, 'stabilization': '5m'}, 'routes': [{'host': 'shop.example.com'}]"
            })
    void acceptsValidDeclaration(String settings) {
        assertThat(check("{" + settings + ", " + NODES + "}")).isEmpty();
    }

    @Test
    void appliesDefaults() {
        ClusterSpec declared = declaration("{'spares': {}, " + NODES + "}");

        assertThat(declared.redundancy()).isEqualTo(Redundancy.N_PLUS_ONE);
        assertThat(((HttpClusterSpec) declared).spares()).contains(SpareSettings.DEFAULT);
        assertThat(SpareSettings.DEFAULT.stabilization()).isEqualTo(Duration.ofMinutes(1));
        assertThat(declared.nodes()).extracting(NodeSpec::spare).containsExactly(false, false, true);
    }

    @Test
    void rejectsSpareThatLeavesTooFewRegularNodes() {
        ClusterSpec declared = declaration("{'spares': {'required': 2}, " + NODES + "}");
        List<Node> nodes = declared.nodes().stream()
                .map(node -> NodeMapper.fromDeclaration(node.id().orElseThrow(), SHOP, node, Optional.empty()))
                .toList();
        ClusterState.ClusterSnapshot clusterSnapshot = ClusterState.ClusterSnapshot.of(
                new Cluster(SHOP, declared.withIdAndNodes(Optional.empty(), List.of()), new Revision(1)),
                nodes,
                List.of(),
                Optional.empty());
        NodeSpec spare = declared.nodes().getLast();

        Violations violations = new Violations();
        SpareValidator.check(new NodeId("shop-1"), spare, clusterSnapshot, violations);
        assertThat(violations.all()).extracting(FieldError::field).containsExactly("spare");

        Violations none = new Violations();
        SpareValidator.check(new NodeId("shop-4"), spare, clusterSnapshot, none);
        assertThat(none.all()).isEmpty();
    }

    @Test
    void countsDiscoveredPodsAsRegularNodes() {
        ClusterSpec declared = declaration("""
                {'routes': [{'pathPrefix': '/'}], 'spares': {'required': 2},
                 'nodes': [{'id': 'shop-9', 'region': 'eu', 'zone': 'a', 'address': '10.0.0.9:80', 'spare': true}]}""");
        ExistingResources alone = ExistingResources.of(List.of(EU), List.of(), List.of());
        Violations violations = new Violations();
        ClusterValidator.check(SHOP, declared, alone, violations);
        assertThat(violations.all()).extracting(FieldError::field).containsExactly("spares.required");

        Violations none = new Violations();
        ClusterValidator.check(
                SHOP, declared, alone.withDynamicNodes(Set.of(new NodeId("pod-1"), new NodeId("pod-2"))), none);
        assertThat(none.all()).isEmpty();
    }

    private static List<FieldError> check(String document) {
        Violations violations = new Violations();
        ClusterValidator.check(
                SHOP, declaration(document), ExistingResources.of(List.of(EU), List.of(), List.of()), violations);
        return violations.all();
    }

    private static ClusterSpec declaration(String document) {
        return HoldfastJson.jsonMapper().readValue(document.replace('\'', '"'), ClusterSpec.class);
    }
}
