package dev.holdfast.region.declaration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.problem.FieldError;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSpec;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Validates declarations of cluster shop, given that page depends on cart and cart depends on shop. */
class DependencyValidatorTest {

    private static ClusterSpec declaration(String json) {
        return HoldfastJson.jsonMapper().readValue(json.replace('\'', '"'), ClusterSpec.class);
    }

    private static Cluster cluster(String id, String json) {
        return new Cluster(
                new ClusterId(id), declaration(json).withIdAndNodes(Optional.empty(), List.of()), new Revision(1));
    }

    private static List<FieldError> check(String json) {
        Violations violations = new Violations();
        List<Cluster> clusters = List.of(
                cluster("orders", "{'type': 'POSTGRESQL'}"),
                cluster("shop", "{'check': {'dependsOn': ['orders']}}"),
                cluster("cart", "{'check': {'dependsOn': ['shop', 'gone']}}"),
                cluster("page", "{'check': {'dependsOn': ['cart']}}"));
        DependencyValidator.check(
                new ClusterId("shop"),
                declaration(json),
                ExistingResources.of(List.of(), clusters, List.of()),
                violations);
        return violations.all();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{'check': {'dependsOn': ['shop']}}                     | check.dependsOn[0] | must not reference the cluster itself",
                "{'check': {'dependsOn': ['orders', 'gone']}}           | check.dependsOn[1] | cluster gone is not declared; declare it first",
                "{'check': {'dependsOn': ['cart']}}                     | check.dependsOn[0] | creates a dependency cycle",
                "{'check': {'dependsOn': ['page']}}                     | check.dependsOn[0] | creates a dependency cycle",
                "{'type': 'POSTGRESQL', 'check': {'dependsOn': ['orders']}} | check.dependsOn    | applies only to clusters without a primary"
            })
    void rejectsInvalidDependency(String json, String field, String message) {
        assertThat(check(json)).singleElement().satisfies(error -> {
            assertThat(error.field()).isEqualTo(field);
            assertThat(error.message()).contains(message);
        });
    }

    @Test
    void acceptsExistingDependency() {
        assertThat(check("{'check': {'dependsOn': ['orders']}}")).isEmpty();
        assertThat(check("{'check': {'dependsOn': [null]}}")).isEmpty();
        assertThat(declaration("{'check': {}}").check().dependsOn()).isEmpty();
        assertThat(HoldfastJson.jsonMapper()
                        .writeValueAsString(declaration("{}").check()))
                .as("an empty list is omitted, so that older versions can read the document")
                .doesNotContain("dependsOn");
    }
}
