package dev.holdfast.region.declaration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.problem.FieldError;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.publication.Publication;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.NodeSpec;
import dev.holdfast.model.topology.Region;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PublicationValidatorTest {

    private static final ClusterId ORDERS = new ClusterId("orders");

    private static final String NODES = """
            'nodes': [{'id': 'pg-1', 'region': 'eu', 'zone': 'a', 'address': '10.0.0.1:5432', 'agent': '10.0.0.1:8008'},
                      {'id': 'pg-2', 'region': 'eu', 'zone': 'a', 'address': '[fd00::2]:5432', 'agent': 'host:8008'}]""";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'dns': {'zone': 'example.org'}                                                     | publish.dns",
                "'dns': {'zone': 'example.org', 'primary': 'rw.example.com'}                | publish.dns.primary",
                "'dns': {'zone': 'example.org', 'primary': 'example.org'}                   | publish.dns.primary",
                "'dns': {'zone': 'example.org', 'standbys': 'anexample.org'}               | publish.dns.standbys",
                "'dns': {'zone': 'example.org', 'primary': 'x._holdfast.example.org'}       | publish.dns.primary",
                "'dns': {'zone': 'example.org', 'primary': 'A.example.org', 'standbys': 'a.example.org.'} | publish.dns.standbys",
                "'dns': {'zone': 'example.org', 'primary': 'rw.example.org', 'ttl': '1500ms'} | publish.dns.ttl",
                "'dns': {'zone': 'example.org', 'primary': 'ledger.example.org'}                    | publish.dns",
                "'kubernetes': {'namespace': 'db'}                                           | publish.kubernetes",
                "'kubernetes': {'namespace': 'db', 'standbys': 'ledger'}                     | publish.kubernetes",
                "'kubernetes': {'namespace': 'db', 'primary': 'x', 'standbys': 'x'} | publish.kubernetes.standbys"
            })
    void reportsInvalidField(String publish, String field) {
        assertThat(check("{'type': 'POSTGRESQL', 'publish': {" + publish + "}, " + NODES + "}"))
                .extracting(FieldError::field)
                .containsExactly(field);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "'dns': {'zone': 'example.org', 'primary': 'orders.example.org', 'standbys': 'ro.orders.example.org'}",
                "'kubernetes': {'namespace': 'web', 'primary': 'ledger'}"
            })
    void acceptsValidDeclaration(String publish) {
        assertThat(check("{'type': 'POSTGRESQL', 'publish': {" + publish + "}, " + NODES + "}"))
                .isEmpty();
    }

    @Test
    void clusterWithoutPrimaryPublishesOnlyNodesName() {
        assertThat(check("{'publish': {'dns': {'zone': 'example.org', 'nodes': 'shop.example.org'}}}"))
                .isEmpty();
        assertThat(check("{'publish': {'dns': {'zone': 'example.org', 'primary': 'shop.example.org'}}}"))
                .extracting(FieldError::field)
                .containsExactly("publish.dns");
        assertThat(check("{'publish': {'kubernetes': {'namespace': 'db', 'primary': 'shop'}}}"))
                .extracting(FieldError::field)
                .containsExactly("publish.kubernetes");
        assertThat(check("{'type': 'POSTGRESQL', 'publish': {'dns': {'zone': 'example.org', 'primary': 'x.example.org',"
                        + " 'nodes': 'y.example.org'}}, " + NODES + "}"))
                .extracting(FieldError::field)
                .containsExactly("publish.dns.nodes");
    }

    @Test
    void publishedNodeRequiresIpAddress() {
        String publish = "{'type': 'POSTGRESQL', 'publish': {'kubernetes': {'namespace': 'db', 'primary': 'x'}}, ";
        String node = "{'region': 'eu', 'zone': 'a', 'address': 'pg-9:5432'}";
        Violations alone = new Violations();

        PublicationValidator.check(
                HoldfastJson.jsonMapper().readValue(node.replace('\'', '"'), NodeSpec.class),
                cluster("orders", publish + NODES + "}"),
                alone);

        assertThat(check(publish + NODES.replace("10.0.0.1:5432", "pg-1:5432") + "}"))
                .extracting(FieldError::field)
                .containsExactly("nodes[0].address");
        assertThat(alone.all()).extracting(FieldError::field).containsExactly("address");
    }

    @Test
    void reportsConflictForNameOfAnotherCluster() {
        Violations violations = violations(declaration(
                "{'type': 'POSTGRESQL', 'publish': {'dns': {'zone': 'example.org', 'primary': 'LEDGER.example.org'}}, "
                        + NODES + "}"));

        Assertions.assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(violations::throwIfAny)
                .satisfies(problem -> assertThat(problem.code()).isEqualTo(ProblemCode.PUBLISHED_NAME_TAKEN))
                .withMessageContaining("ledger.example.org. is already published for cluster ledger");
    }

    @Test
    void appliesDefaultsAndRoundTripsThroughJson() {
        ClusterSpec declared = declaration("{'type': 'POSTGRESQL', 'publish': {"
                + "'dns': {'zone': 'Example.org', 'primary': 'Orders.example.org'},"
                + "'kubernetes': {'namespace': 'db', 'primary': 'orders'}}}");
        Publication publish = declared.publish().orElseThrow();

        assertThat(publish.dns().orElseThrow().ttl()).isEqualTo(Duration.ofSeconds(5));
        assertThat(publish.dns().orElseThrow().primary().orElseThrow()).hasToString("orders.example.org.");
        assertThat(publish.kubernetes().orElseThrow().port()).isEqualTo(5432);
        assertThat(declaration(HoldfastJson.jsonMapper().writeValueAsString(declared)))
                .isEqualTo(declared);
    }

    private static List<FieldError> check(String declaration) {
        return violations(declaration(declaration)).all();
    }

    private static Violations violations(ClusterSpec declared) {
        Violations violations = new Violations();
        Region eu = new Region(new RegionId("eu"), "Europe", List.of(new ZoneId("a")), Map.of(), new Revision(1));
        String ledger = "{'type': 'POSTGRESQL', 'publish': {"
                + "'dns': {'zone': 'example.org', 'primary': 'ledger.example.org'},"
                + "'kubernetes': {'namespace': 'db', 'primary': 'ledger'}}}";
        ExistingResources existingResources =
                ExistingResources.of(List.of(eu), List.of(cluster("ledger", ledger)), List.of());
        ClusterValidator.check(ORDERS, declared, existingResources, violations);
        return violations;
    }

    private static Cluster cluster(String id, String declaration) {
        return new Cluster(
                new ClusterId(id),
                declaration(declaration).withIdAndNodes(Optional.empty(), List.of()),
                new Revision(2));
    }

    private static ClusterSpec declaration(String json) {
        return HoldfastJson.jsonMapper().readValue(json.replace('\'', '"'), ClusterSpec.class);
    }
}
