package dev.holdfast.region.declaration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.problem.FieldError;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.traffic.CacheSettings;
import dev.holdfast.model.traffic.MirrorSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrafficValidatorTest {

    private static ClusterSpec declaration(String json) {
        return HoldfastJson.jsonMapper().readValue(json.replace('\'', '"'), ClusterSpec.class);
    }

    private static Cluster cluster(String id, String json) {
        return new Cluster(
                new ClusterId(id), declaration(json).withIdAndNodes(Optional.empty(), List.of()), new Revision(1));
    }

    private static List<FieldError> check(String json) {
        Violations violations = new Violations();
        ExistingResources existingResources = ExistingResources.of(
                List.of(), List.of(cluster("next", "{}"), cluster("orders", "{'type': 'POSTGRESQL'}")), List.of());
        ClusterValidator.checkRouteSettings(declaration(json), violations);
        ClusterValidator.check(new ClusterId("shop"), declaration(json), existingResources, violations);
        return violations.all();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{'tls': {'verify': false}}                         | tls",
                "{'protocol': 'HTTPS', 'tls': {'ca': 'mine'}}       | tls.ca",
                "{'mirror': {'cluster': 'shop'}}                    | mirror.cluster",
                "{'mirror': {'cluster': 'nowhere'}}                 | mirror.cluster",
                "{'mirror': {'cluster': 'orders'}}                  | mirror.cluster"
            })
    void reportsInvalidField(String json, String field) {
        assertThat(check(json)).extracting(FieldError::field).contains(field);
    }

    @Test
    void appliesDefaults() {
        assertThat(((HttpClusterSpec) declaration("{}")).cache()).isEmpty();
        assertThat(((HttpClusterSpec) declaration("{'cache': {}}")).cache()).contains(CacheSettings.DEFAULT);
        assertThat(CacheSettings.DEFAULT.staleIfError()).isEqualTo(Duration.ofHours(1));
        assertThat(check("{'cache': {'staleIfError': '0s'}}")).isEmpty();
        assertThat(((HttpClusterSpec) declaration("{'mirror': {'cluster': 'next'}}")).mirror())
                .contains(new MirrorSettings(new ClusterId("next"), 100));
        assertThat(check("{'mirror': {'cluster': 'next', 'percent': 10}}")).isEmpty();
    }
}
