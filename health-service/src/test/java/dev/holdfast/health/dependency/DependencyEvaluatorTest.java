package dev.holdfast.health.dependency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.HttpClusterSpec;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DependencyEvaluatorTest {

    private static final Duration DATABASE = HealthCheck.POSTGRESQL.maxDetectionTime();

    @Test
    void omitsClustersWithoutDependencies() {
        assertThat(gracePeriods(Map.of("orders", "{}", "shop", "{'dependsOn': ['orders']}")))
                .containsOnlyKeys("shop");
    }

    @Test
    void gracePeriodCoversDetectionAndPropagation() {
        Map<String, Duration> gracePeriods = gracePeriods(Map.of(
                "orders", "{'type': 'POSTGRESQL'}",
                "shop", "{'dependsOn': ['orders'], 'timeout': '300ms'}",
                "page", "{'dependsOn': ['shop', 'orders']}",
                "lost", "{'dependsOn': ['gone']}"));
        Duration shop = DATABASE.plusMillis(1_000 + 300);
        assertThat(gracePeriods).containsEntry("shop", shop).containsEntry("lost", Duration.ZERO);
        // The shop itself is detected as down after its grace period, which starts with its first failed check.
        assertThat(gracePeriods).containsEntry("page", shop.plusMillis(1_000 + 1_000 + 500));
    }

    @Test
    void capsGracePeriod() {
        assertThat(gracePeriods(Map.of(
                                "slow", "{'interval': '1h'}",
                                "shop", "{'dependsOn': ['slow']}",
                                "chicken", "{'dependsOn': ['egg']}",
                                "egg", "{'dependsOn': ['chicken']}"))
                        .values())
                .hasSize(3)
                .containsOnly(DependencyEvaluator.MAX_GRACE_PERIOD);
    }

    private static Map<String, Duration> gracePeriods(Map<String, String> checks) {
        Map<ClusterId, ClusterState.ClusterSnapshot> clusters = new HashMap<>();
        checks.forEach((name, check) -> {
            HttpClusterSpec settings = HttpClusterSpec.DEFAULT
                    .with()
                    .check(HoldfastJson.jsonMapper().readValue(check.replace('\'', '"'), HealthCheck.class))
                    .build();
            ClusterId id = new ClusterId(name);
            Cluster cluster = new Cluster(id, settings, Revision.NONE);
            clusters.put(id, new ClusterState.ClusterSnapshot(cluster, List.of(), Map.of(), Optional.empty()));
        });
        Map<String, Duration> gracePeriods = new HashMap<>();
        DependencyEvaluator.evaluate(new ClusterState(Revision.NONE, List.of(), clusters))
                .forEach((id, dependencyStatus) -> gracePeriods.put(
                        id.value(), Objects.requireNonNull(dependencyStatus).gracePeriod()));
        return gracePeriods;
    }
}
