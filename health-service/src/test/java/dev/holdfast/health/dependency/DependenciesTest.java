package dev.holdfast.health.dependency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.ClusterSettings;
import dev.holdfast.model.topology.HealthCheck;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DependenciesTest {

    private static final Duration DATABASE = HealthCheck.POSTGRESQL.detection();

    @Test
    void whatDependsOnNothingIsLeftOut() {
        assertThat(notices(Map.of("orders", "{}", "shop", "{'dependsOn': ['orders']}")))
                .containsOnlyKeys("shop");
    }

    @Test
    void aVerdictIsWaitedForAsLongAsItMayTakeToArrive() {
        Map<String, Duration> notices = notices(Map.of(
                "orders", "{'type': 'POSTGRESQL'}",
                "shop", "{'dependsOn': ['orders'], 'timeout': '300ms'}",
                "page", "{'dependsOn': ['shop', 'orders']}",
                "lost", "{'dependsOn': ['gone']}"));
        Duration shop = DATABASE.plusMillis(1_000 + 300);
        assertThat(notices).containsEntry("shop", shop).containsEntry("lost", Duration.ZERO);
        // The shop itself is found down when its notice is over, which begins with its first failed check.
        assertThat(notices).containsEntry("page", shop.plusMillis(1_000 + 1_000 + 500));
    }

    @Test
    void noticesHaveALimitWhateverIsDeclared() {
        assertThat(notices(Map.of(
                                "slow", "{'interval': '1h'}",
                                "shop", "{'dependsOn': ['slow']}",
                                "chicken", "{'dependsOn': ['egg']}",
                                "egg", "{'dependsOn': ['chicken']}"))
                        .values())
                .hasSize(3)
                .containsOnly(Dependencies.LONGEST_NOTICE);
    }

    private static Map<String, Duration> notices(Map<String, String> checks) {
        Map<ClusterId, ClusterState.Members> clusters = new HashMap<>();
        checks.forEach((name, check) -> {
            ClusterSettings settings = ClusterSettings.DEFAULT
                    .change()
                    .check(HoldfastJson.jsonMapper().readValue(check.replace('\'', '"'), HealthCheck.class))
                    .build();
            ClusterId id = new ClusterId(name);
            Cluster cluster = new Cluster(id, settings, Revision.NONE);
            clusters.put(id, new ClusterState.Members(cluster, List.of(), Map.of(), Optional.empty()));
        });
        Map<String, Duration> notices = new HashMap<>();
        Dependencies.of(new ClusterState(Revision.NONE, List.of(), clusters))
                .forEach((id, dependence) -> notices.put(
                        id.value(), Objects.requireNonNull(dependence).notice()));
        return notices;
    }
}
